# SPDX-License-Identifier: Apache-2.0
"""A node that got a membership change behind another entry refuses changes as the leader."""
from libraft_cluster import Cluster
from reproduction import reproduce, until


def steps(fault):
    old, other, late = Cluster()
    old.commit('a', other, late)
    until(lambda: old.status('replicated') == 'yes')
    if fault:
        late.inbound.partition()
    old.commit('b')
    assert old.assign(other, 'standby') == 'accepted'
    late.inbound.heal()
    old.commit('c', other, late)
    old.restart()
    late.campaign()
    late.commit('d', old, other)  # so the change is certainly committed
    return late.assign(other, 'voter')


reproduce(steps, bug='a configuration change is already in progress', correct='accepted')
