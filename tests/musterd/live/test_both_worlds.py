# SPDX-License-Identifier: Apache-2.0
"""The simulated world is as hard as the real one: the same timelines give the same in both.

Each file in timelines/ is played over three daemons and a redis-server, all side by side, and in
the simulator with 1000 seeds. The real run differs if its time without a leader lies more than
0.3 s outside of what the seeds show, if it has an event that no seed has, or if it lacks one that
every seed has. A busy machine can hold a daemon up, which is a fault that the timeline does not
have; so a timeline that differs is played again, and fails if it differs three times.
"""
import concurrent.futures
import glob
import json
import os
import subprocess

import pytest

from live_checks import TOOLS, check

pytestmark = [pytest.mark.slow, pytest.mark.realtime]

SEEDS = 1000
TOLERANCE_NS = 300_000_000
TRIES = 3
TIMELINES = os.path.join(os.path.dirname(os.path.abspath(__file__)), 'timelines')


def runs_of(*words):
    """(ns without a leader, events) of each run that events_of_runs tells of."""
    text = subprocess.run([TOOLS['events_of_runs'], *words], stdout=subprocess.PIPE, text=True,
                          timeout=600, check=True).stdout
    return [(int(line.split()[0]), set(line.split()[1:])) for line in text.splitlines()]


def play(names, seed, folder):
    """(ns without a leader, events, verdict) of a real run of each timeline, by name."""
    report = os.path.join(folder, f'real-{seed}.json')
    subprocess.run([TOOLS['muster'], 'run', '--real', '-q', '--seed', str(seed), '--json', report,
                    '--jobs', str(len(names)), '--trace-dir', folder,
                    *(os.path.join(TIMELINES, name + '.yaml') for name in names)],
                   timeout=300, check=False)
    with open(report, encoding='utf-8') as file:
        runs = {scenario['name']: scenario['runs'][0] for scenario in json.load(file)}
    return {name: (run['numbers']['leaderless_ns'],
                   runs_of(os.path.join(folder, f'{name}-{seed}.jsonl'))[0][1], run['verdict'])
            for name, run in runs.items()}


def differences(real, seeds):
    leaderless, events, verdict = real
    times = [time for time, _ in seeds]
    found = [] if verdict == 'passed' else ['the real run fails']
    if not min(times) - TOLERANCE_NS <= leaderless <= max(times) + TOLERANCE_NS:
        found.append('the time without a leader is another')
    found += [f'no seed has {e}' for e in events - set.union(*(e for _, e in seeds))]
    found += [f'only the seeds have {e}' for e in set.intersection(*(e for _, e in seeds)) - events]
    return sorted(found)


def describe(name, real, seeds):
    times = [time / 1e9 for time, _ in seeds]
    return '; '.join([f'{name}: {real[0] / 1e9:.2f} s without a leader, simulated '
                      f'{min(times):.2f} to {max(times):.2f} s', *differences(real, seeds)])


def test_both_worlds(folder):
    names = sorted(os.path.basename(path)[:-len('.yaml')]
                   for path in glob.glob(os.path.join(TIMELINES, '*.yaml'))
                   if not path.endswith('.inc.yaml'))
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        simulated = dict(zip(names, pool.map(
            lambda name: runs_of(os.path.join(TIMELINES, name + '.yaml'), str(SEEDS)), names)))
    real, differing = {}, names
    for seed in range(1, TRIES + 1):
        real.update(play(differing, seed, folder))
        differing = [name for name in differing if differences(real[name], simulated[name])]
        for name in differing:
            print(f'try {seed} of {describe(name, real[name], simulated[name])}')
        if not differing:
            break
    for name in names:
        check(name not in differing, describe(name, real[name], simulated[name]))
    found = differences(real['leadership-moved'], simulated['leader-killed'])
    check(len(found) >= 2, f'a switchover does not pass for a crash: {"; ".join(found)}')
