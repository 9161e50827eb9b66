# SPDX-License-Identifier: Apache-2.0
"""A leader crashes if it cannot read the snapshot for a follower."""
import errno

from libraft_cluster import Cluster
from reproduction import reproduce


def steps(fault):
    leader, _, late = cluster = Cluster()
    leader.commit('ab', late)
    cluster.leave_behind()
    if fault:
        leader.inject(errno.EIO, 'read', '*/snapshot-*')
    late.inbound.heal()
    late.outcome(8, is_stuck=lambda: leader.process.ended)
    return leader.outcome(8)


reproduce(steps, bug='SIG(SEGV|ABRT) in .*legacyLoadSnapshotCb.*', correct='applied abcdefgh')
