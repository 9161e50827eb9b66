# SPDX-License-Identifier: Apache-2.0
"""After a truncation fails, a restarted node applies the entries that it should have removed."""
import errno

from libraft_cluster import Cluster
from reproduction import reproduce, until


def steps(fault):
    old, new, other = cluster = Cluster()
    old.commit('ab', new, other)
    cluster.depose(uncommitted='XY')
    if fault:
        old.inject(errno.ENOSPC, 'pwrite', '*/tmp-0*')  # the shortened segment
    old.inbound.heal()
    new.commit('cd', old)
    until(lambda: new.status('replicated') == 'yes')
    old.restart()
    return old.outcome(4)


reproduce(steps, bug='applied abXY', correct='applied abcd')
