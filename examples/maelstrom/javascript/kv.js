#!/usr/bin/env node
// lin-kv: passes each request on to the service lin-kv. Broken: to seq-kv, which may be stale.
"use strict";

const { BROKEN, node } = require("./node");

for (const type of ["read", "write", "cas"]) {
  node.on(type, (request) => node.call(BROKEN ? "seq-kv" : "lin-kv", request));
}
node.run();
