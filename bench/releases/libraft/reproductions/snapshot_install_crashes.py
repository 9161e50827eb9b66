# SPDX-License-Identifier: Apache-2.0
"""A follower crashes if it receives a snapshot while a slow disk saves its own."""
from libraft_cluster import Cluster
from reproduction import reproduce, until


def steps(fault):
    leader, _, late = cluster = Cluster()
    leader.commit('ab', late)
    if fault:
        sync = late.inject('hold', 'fsync', '*(deleted)')  # the snapshot's temporary file
        late.send('snapshot')
        sync.wait()
    else:
        late.snapshot()
    cluster.leave_behind()
    received = late.logs('start persisting snapshot')
    late.inbound.heal()
    until(received)
    if fault:
        sync.release()
    return late.outcome(8)


reproduce(steps, bug='SIGSEGV in .*takeSnapshotCb.*', correct='applied abcdefgh')
