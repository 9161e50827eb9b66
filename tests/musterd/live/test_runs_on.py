# SPDX-License-Identifier: Apache-2.0
"""Members whose `runs_on` differs, of this version and of the release that `tools/upgrade` gives.

n1 leads, and n2 is the subject.
"""
import contextlib
import os
import time

import pytest

from rolling import RollingCluster
from live_checks import TOOLS, check, wait

PATIENCE = 30
QUIET = 4  # ten heartbeats


@contextlib.contextmanager
def running(folder, places, musterds=()):
    """places: `runs_on` of n1, n2 and n3. musterds: the daemons of the first ones."""
    os.mkdir(folder)
    with contextlib.closing(RollingCluster(folder, {**TOOLS, 'target': 'x'}, 3)) as cluster:
        for daemon, musterd in zip(cluster.daemons.values(), musterds):
            daemon.musterd = musterd
        for daemon, place in zip(cluster.daemons.values(), places):
            configure(daemon, place)
            cluster.set_health(daemon.name)
            daemon.start()
        assert wait(cluster.leader, PATIENCE) and cluster.make_leader('n1', PATIENCE)
        yield cluster


def configure(daemon, place):
    daemon.set(recovery_actions=f'{{safe_mode: {{timeout: 5s, runs_on: {place}}}}}',
               **{'  default': f'[touch, {daemon.cluster.folder}/ran-on-{daemon.name}]'})


def machines(cluster):
    return [name for name in cluster.daemons
            if os.path.exists(os.path.join(cluster.folder, f'ran-on-{name}'))]


def logs(cluster, name, event, text):
    return check(wait(lambda: cluster.said(event, name, text=text), PATIENCE),
                 f'{name} logs {event}: {text}')


def skips_until_it_agrees(cluster):
    logs(cluster, 'n1', 'setting_differs', 'runs_on of safe_mode is leader here and subject at n2')
    cluster.set_health('n2', failed=3)
    logs(cluster, 'n1', 'action_skipped', 'the same `runs_on`')
    check(not machines(cluster), f'the action runs nowhere: {machines(cluster)}')
    configure(cluster.daemons['n1'], 'subject')
    check(cluster.restart('n1') and cluster.make_leader('n1', PATIENCE), 'n1 restarts, and leads')
    check(wait(lambda: machines(cluster), PATIENCE) == ['n2'], 'then it runs on its subject')


@pytest.mark.ci
@pytest.mark.virtual_time
def test_a_leader_without_it(folder):
    with running(f'{folder}/a', ('leader', 'subject', 'subject')) as cluster:
        skips_until_it_agrees(cluster)
        logs(cluster, 'n2', 'setting_differs', 'is subject here and not at n1')
        logs(cluster, 'n2', 'setting_agrees', 'runs_on')


def same_config_is_not_reported(folder, old, place):
    with running(folder, [place] * 3, (TOOLS['musterd'], old, TOOLS['musterd'])) as cluster:
        time.sleep(QUIET)
        check(cluster.restart('n2'), 'the old member restarts')
        time.sleep(QUIET)
        cluster.set_health('n2', failed=3)
        expected = ['n2' if place == 'subject' else 'n1']
        check(wait(lambda: machines(cluster), PATIENCE) == expected, f'it runs on the {place}')
        check(not any(cluster.said('setting_differs', name) for name in cluster.daemons),
              f'nobody warns if all have runs_on: {place}')


@pytest.mark.tooling
@pytest.mark.realtime
def test_beside_a_release(folder, options):
    old, new = options.old_musterd, TOOLS['musterd']
    for place in 'leader', 'subject':
        same_config_is_not_reported(f'{folder}/{place}', old, place)
    with running(f'{folder}/a', ('leader', 'subject', 'subject'), (new, old, old)) as cluster:
        skips_until_it_agrees(cluster)
