# SPDX-License-Identifier: Apache-2.0
"""A node does not start after a crash that leaves exactly 8 bytes free in its open segment."""
from libraft_cluster import Cluster
from reproduction import reproduce


def steps(fault):
    node, = Cluster(1)
    node.commit('a', size=8 * 2**20 - 48)  # the headers take 40 bytes
    if not fault:
        node.send('close')
        node.process.wait()
    node.restart()
    return node.outcome(1)


reproduce(steps, bug='SIG(SEGV|ABRT) in .*uvSegmentLoadAll.*', correct='applied a')
