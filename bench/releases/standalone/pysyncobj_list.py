# SPDX-License-Identifier: Apache-2.0
"""A replicated list for PySyncObj. A node runs only while the script ticks it."""
from pysyncobj import FAIL_REASON, SyncObj, SyncObjConf, replicated

from reproduction import until


class Node(SyncObj):
    def __init__(self, address, addresses, **settings):
        super().__init__(address, [each for each in addresses if each != address],
                         SyncObjConf(autoTick=False, bindAddress=address, connectionRetryTime=0.5,
                                     **settings))
        self.items = []

    @replicated
    def add(self, item):
        self.items.append(item)


def run(nodes, condition):
    """Ticks the nodes until the condition is true, and returns its value."""
    def tick():
        for node in nodes:
            node.doTick()
        return condition()
    return until(tick)


def elect(nodes):
    return run(nodes, lambda: next((node for node in nodes if node._isLeader()), None))


def commit(nodes, node, item):
    """Adds the item through the node, and returns whether it reports success."""
    results = []
    node.add(item, callback=lambda _, error: results.append(error))
    return run(nodes, lambda: results) == [FAIL_REASON.SUCCESS]
