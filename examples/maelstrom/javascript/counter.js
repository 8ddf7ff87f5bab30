#!/usr/bin/env node
// g-counter and pn-counter: the count is in lin-kv. Broken: does not repeat a cas that failed.
"use strict";

const { BROKEN, node } = require("./node");

node.on("add", async ({ delta }) => {
  for (;;) {
    const count = await node.read("lin-kv", "count", 0);
    if ((await node.cas("lin-kv", "count", count, count + delta)) || BROKEN) {
      return {};
    }
  }
});
node.on("read", async () => ({ value: await node.read("lin-kv", "count", 0) }));
node.run();
