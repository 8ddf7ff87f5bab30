#!/usr/bin/env python3
"""unique-ids: the node's name and a count, which a kill resets. Broken: only the count."""

import itertools

from node import BROKEN, Body, Node

counts = itertools.count()


def generate(request: Body) -> Body:
    count = next(counts)
    return {"id": count if BROKEN else f"{node.id}-{count}"}


node = Node()
node.on("generate", generate)
node.run()
