#!/usr/bin/env node
// unique-ids: the node's name and a count, which a kill resets. Broken: only the count.
"use strict";

const { BROKEN, node } = require("./node");

let count = 0;

node.on("generate", () => ({ id: BROKEN ? count++ : `${node.id}-${count++}` }));
node.run();
