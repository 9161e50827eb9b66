# SPDX-License-Identifier: Apache-2.0
"""An incident of real daemons becomes a scenario.

The leader is paused while Redis fails over to its replica; later the next leader is killed and
started again. `muster new --recording` must find these faults, and the leaders that the logs
name: from all recordings, from recordings whose clocks differ, and without one of them.
"""
import datetime
import glob
import os
import re
import shutil
import subprocess
import time

import pytest

from cluster import Cluster
from live_checks import TOOLS, check, wait

pytestmark = [pytest.mark.ci, pytest.mark.realtime]

# Long enough that a busy machine adds no election of its own.
TIMES = """
lease_ttl: 4s
heartbeat_every: 800ms
vote_ttl: 6s
"""
NAMES = ('n1', 'n2', 'n3')
HOUR_MS = 3_600_000


def muster(*words):
    return subprocess.run([TOOLS['muster'], *words], capture_output=True, text=True, timeout=240,
                          check=False)


def leaders(cluster):
    elected = [e for e in list(cluster.events) if e['event'] == 'leader_elected']
    return [e['node'] for e in sorted(elected, key=lambda e: e['time'])]


def await_renewals(cluster, count):
    """The leader has settled: its target has got so many more actions."""
    served = len(cluster.accepted())
    return wait(lambda: len(cluster.accepted()) >= served + count, 60)


def await_rotation(cluster):
    """A follower records little, so its first file can outlast the whole incident."""
    return wait(lambda: all(os.path.exists(f'{cluster.folder}/{m}.jsonl.1') for m in NAMES), 60)


def copy_recordings(cluster, name):
    """As an operator does: while the daemons run. Again if a file got another name meanwhile."""
    folder = os.path.join(cluster.folder, name)
    pattern = os.path.join(cluster.folder, 'n?.jsonl*')
    while True:
        shutil.rmtree(folder, ignore_errors=True)
        os.mkdir(folder)
        try:
            before = {path: os.stat(path).st_ino for path in glob.glob(pattern)}
            for path in before:
                shutil.copy(path, folder)
            if before == {path: os.stat(path).st_ino for path in glob.glob(pattern)}:
                return folder
        except FileNotFoundError:
            pass


def pause_leader_during_failover(cluster):
    old = cluster.leader()
    cluster.daemons[old].pause()
    cluster.master.kill()
    wait(lambda: any(e['event'] == 'store_refused' or e['event'] == 'store_disconnected'
                     for e in list(cluster.events)))
    time.sleep(1)  # for as long as a Sentinel takes
    cluster.replica.ask('REPLICAOF', 'NO', 'ONE')
    cluster.relay.lead_to(cluster.replica.port)
    followed = wait(lambda: cluster.leader() not in (old, None), 60)
    cluster.daemons[old].resume()
    return followed and await_renewals(cluster, 3)


def kill_leader(cluster):
    """Its recording stays where it is, so the next life moves it on in the ring."""
    old = cluster.daemons[cluster.leader()]
    old.process.kill()
    old.process.wait()
    old.process = None
    followed = wait(cluster.leader, 60)
    old.start()
    return followed and await_renewals(cluster, 3)


def make_scenario(folder, name, members=NAMES, *more):
    path = os.path.join(folder, name + '.yaml')
    made = muster('new', *(w for m in members for w in ('--recording', f'{folder}/{m}.jsonl')),
                  *more, path)
    if made.returncode != 0:
        print(made.stdout, made.stderr)
    if not os.path.exists(path):
        return path, ''
    with open(path, encoding='utf-8') as file:
        return path, file.read()


def entries(text):
    return re.findall(r'^  - \{at: .*', text, flags=re.M)


def check_reproduced(what, path, text, elected):
    check(f'{{leaders: [{", ".join(elected)}]}}' in text and muster('run', path).returncode == 0,
          f'{what}: the simulator elects {", ".join(elected)}, as the logs do')
    lint = muster('lint', path)
    check(lint.returncode == 0 and not lint.stderr, f'{what}: muster lint finds nothing')


def check_first_incident(folder, elected):
    path, text = make_scenario(folder, 'incident')
    check_reproduced('a paused leader in a failover', path, text, elected)
    check(re.search(f'# {elected[0]} takes no input.*\n(  #.*\n)*.* pause: leader', text)
          and re.search('# Every request of .*\n(  #.*\n)*.* store: crash', text),
          'the pause and the failover are entries, below their evidence')
    small = os.path.join(folder, 'small.yaml')
    check(muster('shrink', path, '-o', small, '--time', '120s').returncode == 0, 'it shrinks')
    with open(small, encoding='utf-8') as file:
        shrunk = file.read()
    check(1 <= len(entries(shrunk)) <= 4 and 'pause: leader' in shrunk,
          f'from {len(entries(text))} entries to {len(entries(shrunk))}, the pause among them')
    check_reproduced('shrunk', small, shrunk, elected)


def move_to_another_machine(folder, member):
    """Its lease clock counts from another boot, and its wall clock is an hour behind."""
    def move(found):
        by = -HOUR_MS if found[1] == 'wall' else 10**15
        return f'"{found[1]}":{int(found[2]) + by}'
    for path in glob.glob(f'{folder}/{member}.jsonl*'):
        with open(path, encoding='utf-8') as file:
            lines = [line for line in file if not line.startswith('{"end"')]
        with open(path, 'w', encoding='utf-8') as file:
            file.writelines(re.sub(r'"(t|clock|until|wall)":(\d+)', move, line) for line in lines)


def check_second_incident(folder, elected, between):
    path, text = make_scenario(folder, 'whole')
    check_reproduced('and a killed leader', path, text, elected)
    check(re.search(r'breaks off .*\n(  #.*\n)*.* for: .* crash: leader', text) and
          'has a gap' not in text, 'the files of a life are joined, and lives are told apart')
    path, text = make_scenario(folder, 'late', NAMES, '--since', between)
    check_reproduced('from after the failover', path, text, elected[1:])
    check('store: crash' not in text, 'the failover is left out')
    path, text = make_scenario(folder, 'two', [m for m in NAMES if m != elected[0]])
    check_reproduced('without the recording of the paused leader', path, text, elected)
    check(f'There is no recording of {elected[0]}' in text, 'the scenario says what is missing')
    move_to_another_machine(folder, elected[0])
    path, text = make_scenario(folder, 'clocks')
    check_reproduced('with other clocks', path, text, elected)
    check(re.search(r'The wall clock of n\d is (359\d|360\d)', text), 'the hour is found')


def test_real_incident(folder):
    cluster = Cluster(folder, TOOLS, times=TIMES)
    try:
        for name, daemon in cluster.daemons.items():
            daemon.set(recording=f'{{path: {folder}/{name}.jsonl, max_size: 1MiB}}')
            daemon.start()
        if not check(await_renewals(cluster, 2) and pause_leader_during_failover(cluster),
                     'another member leads after the pause and the failover'):
            return
        first, elected = copy_recordings(cluster, 'first'), leaders(cluster)
        between = datetime.datetime.now(datetime.timezone.utc).strftime('%Y-%m-%dT%H:%M:%S.%fZ')
        if not check(await_renewals(cluster, 1) and kill_leader(cluster), 'and after a kill'):
            return
        check(await_rotation(cluster), 'each recording has several files')
        second = copy_recordings(cluster, 'second')
    finally:
        cluster.close()
    check_first_incident(first, elected)
    check_second_incident(second, leaders(cluster), between)
