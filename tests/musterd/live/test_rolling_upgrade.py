# SPDX-License-Identifier: Apache-2.0
"""One, two or three daemons of the previous release are upgraded one by one, the leader last.

Votes, epochs, a cooldown, the history, operator commands and cron periods must survive, and the old
recordings must replay, or name their release. No two singleton services may overlap, and all
members must agree on one identity.
`tools/upgrade` builds the release and calls this.
"""
import contextlib
import glob
import os
import pathlib
import sqlite3
import subprocess
import time

import pytest

from releases import LAST_RELEASE, assert_replays_or_names_release
from rolling import RollingCluster
from live_checks import TOOLS, check, judge, wait

pytestmark = [pytest.mark.tooling, pytest.mark.realtime]

# The kernel releases the lock only when the service has exited.
SERVICE = """exec 9>> "$0.lock"
if flock -n 9; then echo alone; else echo overlap; fi >> "$0.log"
exec sleep "$1"
"""
# The number of voters, and the `authority` line.
UPGRADES = ((1, None), (2, 'store'), (2, 'voters'), (3, None), (3, 'store'))


def history(cluster):
    rows = set()
    for path in glob.glob(os.path.join(cluster.folder, 'n?', 'history.db')):
        with contextlib.closing(sqlite3.connect(f'file:{path}?mode=ro', uri=True)) as db:
            rows |= {(path, *row) for row in db.execute(
                'SELECT kind, wall, intent, action, result, epoch FROM history'
                " WHERE kind != 'started'")}
    return rows


def services(cluster):
    log = pathlib.Path(cluster.folder, 'service.log')
    return log.read_text().split() if log.exists() else []


def append(daemon, text):
    with open(daemon.config, 'a', encoding='utf-8') as file:
        file.write(text)


@contextlib.contextmanager
def old_cluster(folder, tools, voters, authority):
    """The daemons are configured, but not started."""
    service = pathlib.Path(folder, 'service')
    service.write_text(SERVICE)
    with contextlib.closing(RollingCluster(folder, tools, 3)) as cluster:
        for name in ('n1', 'n3')[:3 - voters]:  # n2 stays, because it needs the repair
            del cluster.daemons[name]
        for daemon in cluster.daemons.values():
            daemon.musterd = tools['old']
            daemon.set(members=f'[{", ".join(cluster.daemons)}]', cooldowns='{safe_mode: 1h}')
            append(daemon, f'while_leading: [sh, {service}, "600"]\nstop_timeout: 300ms\n')
            append(daemon, f'authority: {authority}\n' if authority else '')
        yield cluster


def check_services(cluster, what):
    check(wait(lambda: len(services(cluster)) > 1, 40) and set(services(cluster)) == {'alone'},
          f'{what}: no two services overlap: {services(cluster)}')

    def intrude():
        subprocess.run(['sh', os.path.join(cluster.folder, 'service'), '0'], check=True)
        return services(cluster)[-1] == 'overlap'
    check(wait(intrude), f'{what}: a second service would have been noticed')


def check_identity(cluster, what):
    def said():
        return [(e['node'], e['identity']) for e in list(cluster.events)
                if e['event'] == 'cluster_identity']
    check(wait(lambda: sorted(node for node, _ in said()) == sorted(2 * [*cluster.daemons]), 40)
          and len({identity for _, identity in said()}) == 1,
          f'{what}: all members log the same identity before and after: {said()}')
    check(not any(cluster.said('wrong_cluster', n) for n in cluster.daemons),
          f'{what}: nobody finds itself in the wrong cluster')


def upgrade(cluster, tools, authority):
    what = f'{len(cluster.daemons)} voters, authority {authority}'
    for daemon in cluster.daemons.values():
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
    check_identity(cluster, what)
    check_services(cluster, what)
    for daemon in cluster.daemons.values():
        check(daemon.stop() == 0, f'{what}: {daemon.name} stops gracefully')
        *old, new = daemon.recordings
        for recording in old:
            assert_replays_or_names_release(tools['muster'], recording, LAST_RELEASE)
        check(subprocess.call([tools['muster'], 'replay', new]) == 0,
              f'{what}: {os.path.basename(new)} replays')
    judge(cluster, tools, what,
          ('lease_has_majority', 'promise_only_rises') if authority == 'store' else ())


@pytest.mark.parametrize('voters, authority', UPGRADES)
def test_rolling_upgrade(folder, options, voters, authority):
    tools = {**TOOLS, 'old': options.old_musterd}
    with old_cluster(folder, tools, voters, authority) as cluster:
        upgrade(cluster, tools, authority)


def once(cluster, name, job):
    return cluster.ctl(name, 'once', job, '100d', '--wait', '60', '--', 'echo', 'ran')


RAN, SKIPPED = (0, 'ran\n'), (0, '')


def test_cron_jobs_beside_the_release(folder, options):
    tools = {**TOOLS, 'old': options.old_musterd}
    with old_cluster(folder, tools, 3, None) as cluster:
        for daemon in cluster.daemons.values():
            append(daemon, 'work_items: 8\n')
            daemon.start()
        check(cluster.wait_for_leader(), 'the old daemons elect a leader')
        check(cluster.restart('n1', tools['musterd']), 'n1 is upgraded')
        jobs = []
        for leader in 'n2', 'n1', 'n3', 'n1':
            check(cluster.make_leader(leader), f'{leader} leads')
            for caller in 'n1', 'n2':
                jobs.append(f'job{len(jobs)}')
                check(once(cluster, caller, jobs[-1]) == RAN, f'and {caller} starts a job')
            check({once(cluster, 'n3', job) for job in jobs} == {SKIPPED}, 'no job runs again')


@pytest.mark.parametrize('voters, authority', [(1, None), (2, 'store'), (2, 'voters'), (3, None)])
def test_cron_jobs_survive(folder, options, voters, authority):
    tools = {**TOOLS, 'old': options.old_musterd}
    with old_cluster(folder, tools, voters, authority) as cluster:
        for daemon in cluster.daemons.values():
            append(daemon, 'work_items: 8\n')
            daemon.start()
        leader = cluster.wait_for_leader()
        check(once(cluster, leader, 'first') == RAN, 'the release starts a job')
        for name in sorted(cluster.daemons, key=lambda n: n == leader):
            check(cluster.restart(name, tools['musterd']), f'{name} joins with this version')
        check(once(cluster, 'n2', 'second') == RAN, 'jobs still start')
        cluster.master.ask('FLUSHALL')
        check([once(cluster, 'n2', job) for job in ('first', 'second')] == [SKIPPED] * 2,
              'and none runs again after data loss')


PHASES = """work_items: 8
phases: {NORMAL: {}, UPGRADE: {}}
initial_phase: NORMAL
transitions: {NORMAL: [UPGRADE], UPGRADE: [NORMAL]}
"""


def check_commands(cluster, what, phase, is_on):
    """A member that has just started must obey at once, so the check waits only for an end."""
    def obeyed():
        states = {name: cluster.recovery(name) for name in cluster.daemons}
        return {name: (s['phase'], s['besides'], s['dry_run'], s['paused'])
                for name, s in states.items()}
    wanted = dict.fromkeys(cluster.daemons, (phase, [], is_on, is_on))
    if not is_on:
        wait(lambda: obeyed() == wanted)
    found = obeyed()
    check(found == wanted, f'{what}: phase, other phases, dry run and pause are {found}')


def restart_without_redis_data(cluster):
    for daemon in cluster.daemons.values():
        assert daemon.stop() == 0
    cluster.master.ask('FLUSHALL')
    mark = time.monotonic()
    for daemon in cluster.daemons.values():
        daemon.start()
    assert wait(lambda: all(cluster.said('joined', name, mark) for name in cluster.daemons), 40)
    assert cluster.wait_for_leader()


@pytest.mark.parametrize('voters, authority', UPGRADES)
def test_commands_and_periods_survive(folder, options, voters, authority):
    old_ctl = os.path.join(os.path.dirname(options.old_musterd), 'musterctl')
    tools = {**TOOLS, 'old': options.old_musterd}
    with old_cluster(folder, tools, voters, authority) as cluster:
        everyone = ','.join(cluster.daemons)
        cluster.set_health('n2')
        for daemon in cluster.daemons.values():
            append(daemon, PHASES)
            daemon.start()
        leader = cluster.wait_for_leader()
        assert once(cluster, leader, 'daily') == RAN
        for command in ('phase', 'UPGRADE'), ('dry-run', 'on'), ('pause', 'upgrade'):
            code, text = cluster.ctl(everyone, *command, musterctl=old_ctl)
            assert code == 0, text
        assert wait(lambda: all(cluster.recovery(name)['paused'] for name in cluster.daemons))
        cluster.set_health('n2', failed=3)

        def check_step(what):
            check_commands(cluster, what, 'UPGRADE', True)
            for name in cluster.daemons:
                check(once(cluster, name, 'daily') == SKIPPED, f'{what}: {name} skips the period')

        for name in sorted(cluster.daemons, key=lambda n: n == leader):
            assert cluster.restart(name, tools['musterd']) and cluster.wait_for_leader()
            check_step(f'{name} is upgraded')
        restart_without_redis_data(cluster)
        check_step('only the disks remain')
        check(not cluster.accepted(), 'the fault of n2 has started no action')

        cluster.set_health('n2')
        for command in ('phase', 'NORMAL'), ('dry-run', 'off'), ('resume',):
            code, text = cluster.ctl(cluster.wait_for_leader(), *command)
            check(code == 0, f'{command} is confirmed: {text}')
        check_commands(cluster, 'all has ended', 'NORMAL', False)
        restart_without_redis_data(cluster)
        check_commands(cluster, 'nothing returns', 'NORMAL', False)
        cluster.set_health('n2', failed=3)
        check(wait(cluster.accepted, 40), 'recovery works again')
        check(once(cluster, 'n2', 'other') == RAN, 'and so do cron jobs')
