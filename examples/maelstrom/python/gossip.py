#!/usr/bin/env python3
"""broadcast and g-set: tells all peers each element, and the whole set again and again.

Broken: tells them only once, so a partition loses elements.
"""

import threading
import time

from node import BROKEN, Body, Node

elements: set[int] = set()


def tell(some: list[int]) -> None:
    for peer in node.peers:
        node.send(peer, {"type": "gossip", "elements": some})


def add(element: int) -> Body:
    elements.add(element)
    tell([element])
    return {}


def gossip(request: Body) -> Body:
    elements.update(request["elements"])
    return {}


def read(request: Body) -> Body:
    return {"messages": list(elements), "value": list(elements)}


def repeat() -> None:
    while True:
        time.sleep(0.3)
        tell(list(elements))


node = Node()
node.on("topology", lambda request: {})
node.on("broadcast", lambda request: add(request["message"]))
node.on("add", lambda request: add(request["element"]))
node.on("gossip", gossip)
node.on("read", read)
if not BROKEN:
    threading.Thread(target=repeat, daemon=True).start()
node.run()
