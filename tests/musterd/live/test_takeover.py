# SPDX-License-Identifier: Apache-2.0
"""Members of this version take over what members of a release have left.

Options: [-k VERSION --record OLD_MUSTERD]

state-VERSION.json has the state folders of three old members, and what they wrote to Redis
in a few seconds. First n1 runs with this version while Redis shows the records of the others, as
they came; then all three run. Votes, cooldowns, orders and history go on. --record makes the file
anew.
"""
import base64
import contextlib
import json
import os
import shlex
import sqlite3
import subprocess
import threading
import time
import zlib

import pytest

from rolling import RollingCluster
from live_checks import TOOLS, check, wait

pytestmark = [pytest.mark.ci, pytest.mark.virtual_time]

STATE = os.path.join(os.path.dirname(os.path.abspath(__file__)), 'state-{}.json')
LEASE_TTL = 2
RECORDED = 3.0  # seconds of Redis
KEY = '{muster:live}:'


def start_cluster(folder, tools):
    cluster = RollingCluster(folder, tools, LEASE_TTL)
    for daemon in cluster.daemons.values():
        daemon.set(cooldowns='{safe_mode: 1h}\norchestrator: enhanced')
    return cluster


# ---- making the file, with the old version ----


def pack(folder):
    files = {}
    for name in sorted(os.listdir(folder)):
        path = os.path.join(folder, name)
        if os.path.isfile(path) and name != 'lock':
            with open(path, 'rb') as file:
                files[name] = base64.b64encode(zlib.compress(file.read(), 9)).decode()
    return files


def watch_store(cluster):
    """[seconds, key, value, ms to live] as Redis was told to set them, in the order of time."""
    changes = [[0, KEY + 'epoch', cluster.master.ask('GET', KEY + 'epoch'), -1]]
    with subprocess.Popen(['redis-cli', '-p', str(cluster.master.port), '-a', 'secret',
                           '--no-auth-warning', 'MONITOR'], stdout=subprocess.PIPE,
                          text=True) as monitor:
        threading.Timer(RECORDED, monitor.terminate).start()
        lines = [shlex.split(line) for line in monitor.stdout]
    for at, _, _, command, *words in lines[1:]:  # the first is OK
        if command.lower() == 'set':
            key, value, *more = words
            changes.append([round(float(at) - float(lines[1][0]), 2), key, value,
                            int(more[1]) if more else -1])
    return changes


def record(folder, tools, old, release):
    assert release in subprocess.check_output([old, '--version'], text=True)
    cluster = start_cluster(folder, tools)
    try:
        for daemon in cluster.daemons.values():
            daemon.musterd = old
            daemon.start()
        cluster.make_leader('n2')
        check(wait(cluster.accepted, 20), 'the old members act')
        for daemon in cluster.daemons.values():
            daemon.order('dry_run on')
        check(wait(lambda: all(cluster.said('orders_kept', n) for n in cluster.daemons), 10),
              'they keep their orders')
        time.sleep(LEASE_TTL)
        changes = watch_store(cluster)
        for daemon in cluster.daemons.values():
            daemon.stop()
    finally:
        cluster.close()
    members = {n: pack(os.path.join(folder, n)) for n in cluster.daemons}
    with open(STATE.format(release), 'w', encoding='utf-8') as file:
        file.write('{"members": ' + json.dumps(members, indent=1) + ',\n"store": [\n'
                   + ',\n'.join(map(json.dumps, changes)) + ']}\n')


# ---- going on with this version ----


def unpack(folder, files):
    os.mkdir(folder)
    for name, data in files.items():
        with open(os.path.join(folder, name), 'wb') as file:
            file.write(zlib.decompress(base64.b64decode(data)))


def read_history(folder):
    with contextlib.closing(sqlite3.connect(os.path.join(folder, 'history.db'))) as database:
        return database.execute("select intent, action, result, epoch from history"
                                " where kind = 'ended' order by id").fetchall()


def replay_store(cluster, changes, name):
    """What the others wrote, as they wrote it."""
    begin = time.monotonic()
    for at, key, value, ttl in changes:
        if key.endswith(':' + name):
            continue
        time.sleep(max(0, begin + at - time.monotonic()))
        cluster.master.ask('SET', key, value, *(['PX', str(ttl)] if ttl > 0 else []))


def beside_the_old(cluster, state):
    """One member is upgraded; returns the epoch of the old leader that it follows."""
    leader = [value.split() for _, key, value, _ in state['store'] if key == KEY + 'leader'][-1]
    cluster.daemons['n1'].start()
    replay_store(cluster, state['store'], 'n1')
    own = cluster.master.ask('GET', KEY + 'node:n1').split()
    pair, counter = leader[1:3], int(leader[3])
    check(own[5:7] == pair and counter - 3 <= int(own[7]) <= counter,
          f'n1 acknowledges the renewals of an old leader: {own[7]} of {counter}')
    return int(pair[0])


def take_over(cluster, tools, state):
    before = {n: read_history(os.path.join(cluster.folder, n)) for n in cluster.daemons}
    epoch = beside_the_old(cluster, state)
    cluster.master.ask('FLUSHALL')
    for name in ('n2', 'n3'):
        cluster.daemons[name].start()
    elected = wait(lambda: [e for e in cluster.events if e['event'] == 'leader_elected'], 20)
    check(elected and elected[0]['epoch'] > epoch,
          f'Redis has forgotten all; the voters go on above epoch {epoch}: {elected[0]["epoch"]}')
    unfit = [e for e in cluster.events if e['event'] == 'voter_unfit']
    check(not unfit, f'nobody has lost its vote: {unfit[:1]}')
    check(wait(lambda: all(cluster.said('dry_run', n) for n in cluster.daemons), 5) and
          all(e['on'] == 1 for e in cluster.events if e['event'] == 'dry_run'),
          'all know that an operator has ordered a dry run')
    for daemon in cluster.daemons.values():
        daemon.order('dry_run off')
    skipped = wait(lambda: next((e for e in cluster.events if e['event'] == 'action_skipped'
                                 and e['result'] == 'skipped_cooldown'), None), 10)
    check(skipped and 3000 < float(skipped['until_in'].rstrip('s')) <= 3600,
          f'the cooldown goes on: {skipped and skipped["until_in"]}')
    codes = [d.stop() for d in cluster.daemons.values()]
    check(codes == [0, 0, 0], f'SIGTERM stops all of them in order: {codes}')
    after = {n: read_history(os.path.join(cluster.folder, n)) for n in cluster.daemons}
    check(any(before.values()) and after == before, f'the history is still there: {after}')


@pytest.mark.parametrize('release', ['0.1.0', *(f'0.{minor}.0' for minor in range(5, 11))])
def test_takeover(folder, options, release):
    if options.record:
        os.mkdir(os.path.join(folder, 'old'))
        record(os.path.join(folder, 'old'), TOOLS, os.path.abspath(options.record), release)
    with open(STATE.format(release), encoding='utf-8') as file:
        state = json.load(file)
    cluster = start_cluster(folder, TOOLS)
    try:
        for name, files in state['members'].items():
            unpack(os.path.join(folder, name), files)
        take_over(cluster, TOOLS, state)
    finally:
        cluster.close()
