# SPDX-License-Identifier: Apache-2.0
"""After one failed directory sync, a node creates no more segments."""
import errno

from libraft_cluster import Cluster
from reproduction import reproduce


def steps(fault):
    node, = Cluster(1)
    if fault:
        sync = node.inject(errno.EIO, 'fsync', '*/data')
    node.commit('a', size=5 * 2**20)  # each command takes a segment, and two are prepared
    if fault:
        sync.wait()
    node.commit('b', size=5 * 2**20)
    node.append('c', size=5 * 2**20)
    return node.outcome(3, is_stuck=node.logs('retry creating segment open-3', 3))


reproduce(steps, bug='applied ab', correct='applied abc')
