#!/usr/bin/env node
// txn-rw-register and txn-list-append: the whole database is one value in lin-kv.
// Broken: does not repeat a transaction whose cas failed.
"use strict";

const { BROKEN, node } = require("./node");

node.on("txn", async ({ txn }) => {
  for (;;) {
    const old = await node.read("lin-kv", "database", {});
    const next = { ...old };
    const done = [];
    for (const [f, key, value] of txn) {
      if (f === "w") {
        next[key] = value;
      } else if (f === "append") {
        next[key] = [...(next[key] ?? []), value];
      }
      done.push([f, key, f === "r" ? (next[key] ?? null) : value]);
    }
    if ((await node.cas("lin-kv", "database", old, next)) || BROKEN) {
      return { txn: done };
    }
  }
});
node.run();
