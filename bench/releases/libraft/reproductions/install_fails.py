# SPDX-License-Identifier: Apache-2.0
"""A follower that once fails to save a received snapshot ignores all further ones."""
import errno

from libraft_cluster import Cluster
from reproduction import reproduce


def steps(fault):
    leader, _, late = cluster = Cluster()
    leader.commit('ab', late)
    cluster.leave_behind()
    if fault:
        late.inject(errno.EIO, 'link', 'data/snapshot-*')
    late.inbound.heal()
    return late.outcome(8, is_stuck=late.logs('already taking or installing snapshot', 4))


reproduce(steps, bug='applied ab', correct='applied abcdefgh')
