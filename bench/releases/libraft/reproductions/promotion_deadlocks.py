# SPDX-License-Identifier: Apache-2.0
"""No leader is elected if a partition loses a promotion. The control's partition is later."""
from libraft_cluster import Cluster
from reproduction import reproduce, until


def steps(fault):
    leader, standby = cluster = Cluster(2, voters=1)
    leader.commit('a', standby)
    until(lambda: leader.status('replicated') == 'yes')
    if fault:
        standby.inbound.partition()
    assert leader.assign(standby, 'voter') == 'accepted'
    if not fault:
        leader.commit('b', standby)
        standby.inbound.partition()
    leader.step_down()
    standby.inbound.heal()
    standby.restart()  # not even this helps
    return cluster.elect()


reproduce(steps, bug='no leader .*: local server is not voting', correct='a leader is elected')
