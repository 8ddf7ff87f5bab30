#!/usr/bin/env node
// broadcast and g-set: tells all peers each element, and the whole set again and again.
// Broken: tells them only once, so a partition loses elements.
"use strict";

const { BROKEN, node } = require("./node");

const known = new Set();

/** @param {number[]} elements */
function tell(elements) {
  node.peers.forEach((peer) => node.send(peer, { type: "gossip", elements }));
}

/** @param {number} element */
function add(element) {
  known.add(element);
  tell([element]);
  return {};
}

node.on("topology", () => ({}));
node.on("broadcast", ({ message }) => add(message));
node.on("add", ({ element }) => add(element));
node.on("gossip", ({ elements }) => {
  for (const element of elements) {
    known.add(element);
  }
  return {};
});
node.on("read", () => ({ messages: [...known], value: [...known] }));
if (!BROKEN) {
  setInterval(() => tell([...known]), 300);
}
node.run();
