# SPDX-License-Identifier: Apache-2.0
"""A deposed leader applies uncommitted entries if it gets a snapshot while it saves its own."""
from libraft_cluster import Cluster
from reproduction import reproduce, until


def steps(fault):
    old, new, other = cluster = Cluster()
    old.commit('ab', new, other)
    if fault:
        sync = old.inject('hold', 'fsync', '*(deleted)')  # the snapshot's temporary file
        old.send('snapshot')
        sync.wait()
    else:
        old.snapshot()
    cluster.depose(uncommitted='XY')
    new.commit('cdefgh')
    new.snapshot()
    received = old.logs('start persisting snapshot')
    old.inbound.heal()
    until(received)
    until(old.logs('recv append entries', 2))  # a heartbeat raises the commit index
    if fault and old.status('applied') == 'ab':
        sync.release()  # only in a fixed library, because of snapshot_install_crashes
    return old.outcome(4)


reproduce(steps, bug='applied abXY', correct='applied abcdefgh')
