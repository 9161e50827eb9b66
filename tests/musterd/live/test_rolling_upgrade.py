# SPDX-License-Identifier: Apache-2.0
"""Three daemons of the previous release are upgraded one by one, the leader last.

Votes, epochs, a cooldown and the history must survive, and the old recordings must replay, or name
their release. This runs under both authorities. `tools/upgrade` builds the release and calls it.
"""
import contextlib
import glob
import os
import sqlite3
import subprocess
import time

import pytest

from releases import LAST_RELEASE, assert_replays_or_names_release
from rolling import TIMES, RollingCluster
from live_checks import TOOLS, check, judge, wait

pytestmark = [pytest.mark.tooling, pytest.mark.realtime]


def history(cluster):
    rows = set()
    for path in glob.glob(os.path.join(cluster.folder, 'n?', 'history.db')):
        with contextlib.closing(sqlite3.connect(f'file:{path}?mode=ro', uri=True)) as db:
            rows |= {(path, *row) for row in db.execute(
                'SELECT kind, wall, intent, action, result, epoch FROM history'
                " WHERE kind != 'started'")}
    return rows


def upgrade(cluster, tools, authority):
    what = f'authority: {authority}'
    for daemon in cluster.daemons.values():
        daemon.musterd = tools['old']
        daemon.set(cooldowns='{safe_mode: 1h}')
        daemon.start()
    acted = wait(lambda: cluster.accepted() and any(r[1] == 'ended' for r in history(cluster)), 60)
    if not check(acted, f'{what}: the old daemons elect a leader, and it acts'):
        return
    before, effects, leader = history(cluster), cluster.accepted(), cluster.wait_for_leader()
    for name in sorted(cluster.daemons, key=lambda n: n == leader):
        mark = time.monotonic()
        check(cluster.restart(name, tools['musterd']), f'{what}: {name} joins with this version')
    check(wait(lambda: any(cluster.said('leader_elected', n, mark) for n in cluster.daemons), 40),
          f'{what}: an upgraded member leads')
    check(wait(lambda: [e for e in cluster.events if e['seen'] > mark
                        and e['event'] == 'action_skipped' and 'cooldown' in e['result']], 40)
          and cluster.accepted() == effects, f'{what}: the cooldown of the old leader holds')
    check(before <= history(cluster), f'{what}: all {len(before)} rows of history remain')
    epochs = [e['epoch'] for e in cluster.events if e['event'] == 'leader_elected']
    check(epochs == sorted(set(epochs)), f'{what}: epochs keep rising: {epochs}')
    check(not any(cluster.said('voter_unfit', n) for n in cluster.daemons),
          f'{what}: nobody loses its vote')
    for daemon in cluster.daemons.values():
        check(daemon.stop() == 0, f'{what}: {daemon.name} stops gracefully')
        *old, new = daemon.recordings
        for recording in old:
            assert_replays_or_names_release(tools['muster'], recording, LAST_RELEASE)
        check(subprocess.call([tools['muster'], 'replay', new]) == 0,
              f'{what}: {os.path.basename(new)} replays')
    judge(cluster, tools, what,
          ('lease_has_majority', 'promise_only_rises') if authority == 'store' else ())


def test_rolling_upgrade(folder, options):
    tools = {**TOOLS, 'old': options.old_musterd}
    for authority in ('voters', 'store'):
        own = os.path.join(folder, authority)
        os.mkdir(own)
        times = f'{TIMES}authority: {authority}\n'
        with contextlib.closing(RollingCluster(own, tools, 3, times)) as cluster:
            upgrade(cluster, tools, authority)
