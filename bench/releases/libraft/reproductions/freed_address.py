# SPDX-License-Identifier: Apache-2.0
"""A leader uses a freed address if the members change while a slow disk loads a snapshot."""
from libraft_cluster import Cluster
from reproduction import reproduce, until


def steps(fault):
    # AddressSanitizer also stops the leader before it connects to whatever the memory holds.
    leader, _, late = cluster = Cluster(program='scripted-node-asan')
    leader.commit('ab', late)
    cluster.leave_behind()
    read = leader.inject('hold', 'read', '*/snapshot-*')
    late.inbound.heal()
    read.wait()
    if not fault:
        read.release()
        until(lambda: leader.status('replicated') == 'yes')
    assert leader.assign(late, 'standby') == 'accepted'
    read.release()
    late.outcome(8, is_stuck=lambda: leader.process.ended)
    return leader.outcome(8)


reproduce(steps, bug='heap-use-after-free in UvSend < legacyLoadSnapshotCb.*',
          correct='applied abcdefgh')
