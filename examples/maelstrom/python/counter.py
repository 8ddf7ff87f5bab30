#!/usr/bin/env python3
"""g-counter and pn-counter: the count is in lin-kv. Broken: does not repeat a cas that failed."""

from node import BROKEN, Body, Node


def add(request: Body) -> Body:
    while True:
        count = node.read("lin-kv", "count", 0)
        if node.cas("lin-kv", "count", count, count + request["delta"]) or BROKEN:
            return {}


node = Node()
node.on("add", add)
node.on("read", lambda request: {"value": node.read("lin-kv", "count", 0)})
node.run()
