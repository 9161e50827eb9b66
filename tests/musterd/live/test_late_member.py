# SPDX-License-Identifier: Apache-2.0
"""Members of a new cluster that come one by one.

  bootstrap: true  two of three found the cluster; the third comes when they have led for a while,
                   gets its vote by itself, and stands in when the leader dies
  bootstrap: all   nobody leads before all three are there; the log says for whom a member waits

"""
import os
import time

import pytest

from rolling import RollingCluster
from live_checks import TOOLS, check, judge, wait

pytestmark = [pytest.mark.ci, pytest.mark.virtual_time]

LEASE_TTL = 2


def kill_leader(cluster, what):
    leader = cluster.wait_for_leader()
    mark = time.monotonic()
    cluster.daemons[leader].kill()
    took = cluster.elected_since(mark, cluster.bound(), other_than=leader)
    check(took is not None, f'{what}: {leader} is killed, another leads after {took or 0:.2f} s')
    cluster.restart(leader)


def stop(cluster, tools, what):
    unfit = [e for e in cluster.events if e['event'] in ('voter_unfit', 'bootstrap_refused')]
    check(not unfit, f'{what}: nobody is left without a vote: {unfit[:1]}')
    codes = [d.stop() for d in cluster.daemons.values()]
    check(codes == [0, 0, 0], f'{what}: SIGTERM stops all of them in order: {codes}')
    judge(cluster, tools, what)


def founded_by_two(cluster, tools):
    what = 'bootstrap: true'
    cluster.restart('n1')
    cluster.restart('n2')
    check(cluster.wait_for_leader(), f'{what}: two of three have a leader')
    time.sleep(2 * LEASE_TTL)
    cluster.restart('n3')
    check(wait(lambda: cluster.said('voter_admitted', 'n3'), cluster.bound()),
          f'{what}: the third comes {2 * LEASE_TTL} s later, and gets its vote')
    time.sleep(LEASE_TTL)
    kill_leader(cluster, what)
    stop(cluster, tools, what)


def founded_by_all(cluster, tools):
    what = 'bootstrap: all'
    for daemon in cluster.daemons.values():
        daemon.set(bootstrap='all')
    cluster.restart('n1')
    cluster.restart('n2')
    time.sleep(2 * LEASE_TTL)
    waits = [e['text'] for e in cluster.events if e['event'] == 'newcomer_waits']
    check(waits and waits[-1].endswith(' waits for n3') and not cluster.leader(),
          f'{what}: two of three wait; their log names first {waits[0]}, then {waits[-1]}')
    cluster.restart('n3')
    check(cluster.wait_for_leader(), f'{what}: with the third there is a leader')
    time.sleep(LEASE_TTL)
    kill_leader(cluster, what)
    stop(cluster, tools, what)


def test_late_member(folder):
    for play in (founded_by_two, founded_by_all):
        own = os.path.join(folder, play.__name__)
        os.mkdir(own)
        cluster = RollingCluster(own, TOOLS, LEASE_TTL)
        try:
            play(cluster, TOOLS)
        finally:
            cluster.close()
