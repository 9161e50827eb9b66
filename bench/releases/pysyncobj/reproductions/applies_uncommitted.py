# SPDX-License-Identifier: Apache-2.0
"""A leader that was paused while the others compacted their logs acknowledges a lost write."""
import os

from pysyncobj import FAIL_REASON

from pysyncobj_list import Node, commit, elect, run
from reproduction import reproduce, reserve_port


def steps(fault):
    addresses = [f'127.0.0.1:{reserve_port()}' for _ in range(3)]
    nodes = [Node(address, addresses, raftMinTimeout=2, raftMaxTimeout=3) for address in addresses]
    for node in nodes:
        node.padding = os.urandom(1_000_000)  # a snapshot takes several messages
    old = elect(nodes)
    assert commit(nodes, old, 'a')

    running = [node for node in nodes if not (fault and node is old)]
    leader = elect(running)
    if fault:
        run(running, lambda: not leader.isNodeConnected(old.selfNode))
    for item in 'bcde':
        assert commit(running, leader, item)
    leader.forceLogCompaction()
    run(running, lambda: leader.getStatus()['log_len'] == 2)

    results = []
    old.add('X', callback=lambda _, error: results.append(error))
    run(nodes, lambda: 'e' in old.items)
    assert commit(nodes, leader, 'f')
    run(nodes, lambda: all('f' in node.items for node in nodes))
    answer = 'acknowledged' if results == [FAIL_REASON.SUCCESS] else 'not acknowledged'
    return f'X was {answer}; {sum("X" in node.items for node in nodes)} nodes have it'


reproduce(steps, bug='X was acknowledged; 0 nodes have it',
          correct='X was acknowledged; 3 nodes have it|X was not acknowledged.*')
