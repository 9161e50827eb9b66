# SPDX-License-Identifier: Apache-2.0
"""Faults at random strike three members whose actions run on their subjects.

Options: [--count N] [--seed N]

All members are ill, so the leader has safe_mode run on one after the other. Every command appends
to one file while it runs, and the order of the lines shows what overlaps.
"""
import collections
import dataclasses
import itertools
import os
import random
import subprocess
import time

import pytest

from cluster import Cluster, Redis, Relay
from live_checks import TOOLS, check, wait

PATIENCE = 60
TIMES = """
lease_ttl: 2s
heartbeat_every: 400ms
"""
# Every third run outlasts the lease. $1 comes from the config of the member that runs it.
SCRIPT = """
say() { echo "$1 $MUSTER_SUBJECT $MUSTER_EPOCH $MUSTER_INTENT $MUSTER_ATTEMPT $$" >>"$file"; }
file=$2
say "start@$1"
for i in $(seq $((MUSTER_INTENT % 3 ? 2 : 12))); do sleep 0.2; say runs; done
say done
"""
KINDS = ('kill', 'cut', 'pause', 'stop', 'step_down')


@dataclasses.dataclass
class Run:
    """first, last: numbers of lines."""
    machine: str
    subject: str
    epoch: int
    attempt: tuple
    first: int
    last: int
    is_done: bool = False
    is_abandoned: bool = False  # its daemon was dead or paused, and could not cancel it


def read_runs(path):
    runs, absent = {}, set()
    with open(path, encoding='utf-8') as file:
        lines = [line.split() for line in file.read().split('\n')[:-1]]
    for number, (word, member, *rest) in enumerate(lines):
        if word == 'absent':
            absent.add(member)
            for run in runs.values():
                run.is_abandoned |= run.machine == member and not run.is_done
        elif word == 'back':
            absent.remove(member)
        elif word.startswith('start@'):
            runs[tuple(rest)] = Run(word[6:], member, int(rest[0]), tuple(map(int, rest[1:3])),
                                    number, number, is_abandoned=word[6:] in absent)
        else:
            runs[tuple(rest)].last = number
            runs[tuple(rest)].is_done = word == 'done'
    return list(runs.values())


def strike(kind, daemon, relay, length, path):
    def mark(word):
        with open(path, 'a', encoding='utf-8') as file:
            file.write(f'{word} {daemon.name}\n')

    begin, end = {'kill': (daemon.kill, daemon.start), 'cut': (relay.hold, relay.let_through),
                  'pause': (daemon.pause, daemon.resume), 'stop': (daemon.stop, daemon.start),
                  'step_down': (lambda: daemon.order('step_down'), lambda: None)}[kind]
    if kind in ('kill', 'pause'):
        mark('absent')
    begin()
    time.sleep(length)
    end()
    if kind in ('kill', 'pause'):
        mark('back')


def have_joined(cluster):
    said = collections.Counter((e['event'], e['node']) for e in list(cluster.events))
    return all(said['joined', name] == d.lives for name, d in cluster.daemons.items())


def play(cluster, relays, path, count, chance):
    """Each fault hits the leader or the subject while a command runs for another member."""
    def accepted():
        return [e for e in list(cluster.events) if e['event'] == 'delegation_accepted']

    for number in range(count):
        wait(lambda: have_joined(cluster), PATIENCE)
        before = len(accepted())
        if not wait(lambda before=before: len(accepted()) > before, PATIENCE):
            check(False, f'actions go on after {number} faults')
            return
        kind, name = KINDS[number % len(KINDS)], accepted()[-1]['node']
        if kind == 'step_down' or number % 2:
            name = cluster.leader() or name
        time.sleep(chance.uniform(0, 0.3))
        strike(kind, cluster.daemons[name], relays[name], chance.uniform(0.1, 3), path)


def judge(cluster, runs):
    starts = collections.Counter(run.attempt for run in runs)
    check(max(starts.values()) == 1, f'{len(runs)} commands: no attempt starts twice')
    check(all(run.machine == run.subject for run in runs), "each is its subject's own command")
    overlaps = [(a, b) for a, b in itertools.combinations(runs, 2)
                if b.first < a.last and (a.machine == b.machine or not a.is_abandoned)]
    check(not overlaps, f'none overlap {overlaps or ""}')
    by_attempt = {run.attempt: run for run in runs}
    ends = [e for e in cluster.events if e['event'] == 'delegation_ended']
    lies = []
    for e in ends:
        run = by_attempt.get((e['intent'], e['attempt']))
        if (e['result'] == 'success' and not (run and run.is_done)
                or e.get('text', '').startswith('not started') and run):
            lies.append(e)
    results = collections.Counter(e['result'] for e in ends)
    check(not lies and results['success'] and results['unknown'],
          f'the results are true: {dict(results)} {lies or ""}')
    recordings = [r for d in cluster.daemons.values() for r in d.recordings]
    differ = [r for r in recordings if subprocess.run(
        [TOOLS['muster'], 'replay', r], capture_output=True, check=False).returncode != 0]
    check(not differ, f'{len(recordings)} recordings replay to the same decisions {differ or ""}')


def survive(folder, count, seed):
    path, script = os.path.join(folder, 'written'), os.path.join(folder, 'act')
    with open(script, 'w', encoding='utf-8') as file:
        file.write(SCRIPT)
    cluster = Cluster(folder, {**TOOLS, 'target': 'x'}, store='{}', times=TIMES)
    try:
        cluster.master = Redis(folder, 'master').start()
        relays = {name: Relay(cluster.master.port) for name in cluster.daemons}
        for name, daemon in cluster.daemons.items():
            daemon.set(
                store=f'{{host: 127.0.0.1, port: {relays[name].port}, password: secret}}',
                stop_time='200ms', cooldowns='{safe_mode: 100ms}',
                recovery_actions='{safe_mode: {runs_on: subject, timeout: 5s, max_retries: 1}}',
                **{'  default': f'[{TOOLS["muster-fence"]}, --state, {folder}/{name}.fence, --, '
                                f'sh, {script}, {name}, {path}]'})
            cluster.set_health(name, failed=3)
            daemon.start()
        play(cluster, relays, path, count, random.Random(seed))
        wait(lambda: have_joined(cluster), PATIENCE)
        check([d.stop() for d in cluster.daemons.values()] == [0, 0, 0], 'the members stop')
        judge(cluster, read_runs(path))
    finally:
        cluster.close()


@pytest.mark.ci
@pytest.mark.virtual_time
def test_each_kind_of_fault(folder, options):
    survive(folder, options.count or len(KINDS), options.seed)


@pytest.mark.slow
@pytest.mark.realtime
def test_thirty_faults(folder, options):
    survive(folder, options.count or 30, options.seed)
