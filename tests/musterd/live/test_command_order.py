# SPDX-License-Identifier: Apache-2.0
"""Neither an older command nor a stranger's ends SAFE_MODE in a cluster of real daemons."""
import contextlib
import os
import time

import pytest

from live_checks import TOOLS, wait
from rolling import RollingCluster

pytestmark = [pytest.mark.slow, pytest.mark.realtime]

LEASE_TTL = 2
PHASES = """
work_items: 4
phases: {NORMAL: {}, UPGRADE: {}, SAFE_MODE: {}}
initial_phase: NORMAL
transitions: {NORMAL: [UPGRADE, SAFE_MODE], UPGRADE: [NORMAL], SAFE_MODE: [NORMAL]}
"""


@pytest.fixture
def cluster(folder):
    with contextlib.closing(RollingCluster(folder, TOOLS, LEASE_TTL)) as cluster:
        cluster.set_health('n2')
        for daemon in cluster.daemons.values():
            with open(daemon.config, 'a', encoding='utf-8') as config:
                config.write(PHASES)
            daemon.start()
        assert wait(lambda: all(cluster.said('cluster_identity', n) for n in cluster.daemons), 30)
        assert cluster.wait_for_leader()
        yield cluster


def confirm(cluster, name, phase):
    code, text = cluster.ctl(name, 'phase', phase)
    assert code == 0, text


def phases(cluster, *names):
    return {cluster.recovery(name)['phase'] for name in names}


@pytest.mark.parametrize('snapshot', ['old', 'current'])
def test_older_phase_does_not_replace_safe_mode(cluster, snapshot):
    """n3 misses two commands. After a power failure, it and Redis are back first."""
    assert wait(lambda: len(cluster.master.ask('KEYS', '*:phase:*').split()) == 3)
    assert cluster.master.ask('SAVE') == 'OK'
    cluster.daemons['n3'].kill()
    confirm(cluster, 'n1', 'UPGRADE')
    confirm(cluster, 'n1', 'NORMAL')
    if snapshot == 'current':
        assert cluster.master.ask('SAVE') == 'OK'
    for process in cluster.daemons['n1'], cluster.daemons['n2'], cluster.master:
        process.kill()
    cluster.master.start()
    assert cluster.restart('n3')

    code, text = cluster.ctl('n3', 'phase', 'SAFE_MODE', '--wait', '2')
    assert phases(cluster, 'n3') == {'SAFE_MODE'}
    mark = time.monotonic()
    assert cluster.restart('n1') and cluster.restart('n2') and cluster.wait_for_leader()
    assert wait(lambda: phases(cluster, *cluster.daemons) == {'SAFE_MODE'})
    assert code == 2 and 'a majority of the voters' in text, text
    assert wait(lambda: cluster.said('orders_held', 'n3', mark))
    assert phases(cluster, *cluster.daemons) == {'SAFE_MODE'}

    confirm(cluster, 'n2', 'NORMAL')
    assert wait(lambda: phases(cluster, *cluster.daemons) == {'NORMAL'})


def test_stranger_with_a_blank_disk_gives_no_order_and_takes_no_job(cluster):
    """It has the name of a member that is down, and by mistake the same Redis."""
    def bill(name, seconds):
        return cluster.ctl(name, 'once', 'bill', '100d', '--wait', seconds, '--', 'echo', 'billed')

    confirm(cluster, 'n1', 'SAFE_MODE')
    assert cluster.make_leader('n1') and cluster.daemons['n3'].stop() == 0
    os.rename(f'{cluster.folder}/n3', f'{cluster.folder}/n3-of-production')
    assert cluster.restart('n3')
    assert wait(lambda: phases(cluster, 'n3') == {'SAFE_MODE'})

    ordered = cluster.ctl('n3', 'phase', 'NORMAL', '--wait', '2')
    claimed = bill('n3', '2')
    assert phases(cluster, 'n1', 'n2') == {'SAFE_MODE'}
    assert ordered[0] == 2 and 'has not proved' in ordered[1], ordered
    assert claimed[0] == 75 and 'billed' not in claimed[1], claimed
    assert cluster.daemons['n3'].stop() == 0
    assert bill('n1', '20') == (0, 'billed\n')
    assert phases(cluster, 'n1', 'n2') == {'SAFE_MODE'}
