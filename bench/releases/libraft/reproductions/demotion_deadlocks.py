# SPDX-License-Identifier: Apache-2.0
"""No leader is elected if one of two voters sends a demotion, and dies before it stores it."""
import resource

from libraft_cluster import Cluster
from reproduction import reproduce, until


def steps(fault):
    leader, follower = cluster = Cluster(2)
    leader.commit('a', follower)
    if fault:
        resource.prlimit(leader.process.pid, resource.RLIMIT_FSIZE, (0, 0))
    demotion = str(int(leader.status('last')) + 1)
    assert leader.assign(follower, 'standby') == 'accepted'
    until(lambda: follower.status('stored') == demotion)
    if not fault:
        until(lambda: leader.status('stored') == demotion)
    for node in cluster:
        node.restart()
    return f'logs end at {leader.status("last")} and {follower.status("last")}; {cluster.elect()}'


reproduce(steps, bug='logs end at 2 and 3; no leader .*', correct='.*; a leader is elected')
