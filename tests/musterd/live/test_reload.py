# SPDX-License-Identifier: Apache-2.0
"""SIGHUP reloads the config.

Options: [--count N] [--seed N]

One daemon: what a reload changes, what it refuses, and the log file. Three daemons: lease_ttl goes
up and down by reloads, and while the members differ, Redis loses the leader record and the leader
is stopped with SIGSTOP, cut off, or killed; N times. The properties of the simulator are judged
over the recordings, and every part of these must replay.
"""
import glob
import json
import os
import random
import signal
import subprocess
import time

import pytest

from one_daemon import HEALTHY, OPEN, Daemon, config, write_health
from rolling import FAULTS, RollingCluster
from live_checks import TOOLS, check, judge, wait

pytestmark = [pytest.mark.ci, pytest.mark.realtime]


def check_replays(muster, paths, least):
    done = subprocess.run([muster, 'replay', *paths], capture_output=True, text=True, timeout=300,
                          check=False)
    check(done.returncode == 0 and done.stdout.count('identical') == len(paths) >= least,
          f'all {len(paths)} parts of the recording replay: exit {done.returncode}')


def count(daemon, event):
    return sum(e['event'] == event for e in daemon.lines())


def triggered(daemon, action):
    """Whether the action has run. Asks again only if another one was running at each request."""
    events = [e for e in daemon.lines() if e.get('action') == action]
    told = count(daemon, 'told')
    if told == sum(e.get('result') == 'skipped_concurrency' for e in events):
        daemon.tell(f'trigger {action}')
        wait(lambda: count(daemon, 'told') > told)
    return any(e['event'] == 'action_ended' for e in events)


def refusals(daemon, folder, text):
    """Each file also changes the level to debug, which must not happen."""
    cases = [('a misspelt key', text + 'leese_ttl: 2s\n', "musterd.yaml:"),
             ('no YAML', 'node: [', 'musterd.yaml:'),
             ('another name', text.replace('node: n1', 'node: n2'), "'node' cannot change"),
             ('another state folder', text.replace('/state', '/other'), "'state' cannot change"),
             ('another cluster', text + 'cluster: other\n', "'cluster' cannot change"),
             ('another orchestrator', text + 'dry_run_mode: true\n', "'orchestrator' cannot"),
             ('a missing program', text.replace('/bin/true', '/bin/none'), "'/bin/none' is no")]
    for what, wrong, reason in cases:
        said = daemon.reload(wrong + 'log: {level: debug}\n')
        check(said['event'] == 'reload_refused' and reason in said['text'],
              f'{what} is refused: {said["text"]}')
    said = daemon.reload(text + f'log: {{level: debug, file: {folder}/none/log}}\n')
    check('cannot open the log file' in said['text'], f'so is a log file: {said["text"]}')
    os.unlink(daemon.path)
    check(daemon.reload()['event'] == 'reload_refused', 'so is a file that is gone')
    check(not any(e['level'] == 'debug' for e in daemon.lines()), 'nothing of these was applied')


def one_member(tools, folder):
    write_health(folder, OPEN)
    text = config(folder, f'recording: {folder}/n1.jsonl').replace('500ms}', '1h}')
    daemon = Daemon(tools['musterd'], folder, text)
    check(daemon.wait_for('action_skipped'), 'an action has run, and cools down for an hour')
    refusals(daemon, folder, text)
    check(daemon.reload(text)['text'] == 'no key has changed', 'the same file changes nothing')
    check(count(daemon, 'action_started') == 1, 'the cooldown outlasts reloads')
    text = text.replace('1h}', '1s}').replace('/bin/true', f'/usr/bin/touch, {folder}/touched')
    said = daemon.reload(text)
    check(said['text'] == 'changed: actions, cooldowns', f'a reload says: {said["text"]}')
    check(wait(lambda: os.path.exists(f'{folder}/touched')),
          'the running cooldown is shortened, and the new command runs')
    daemon.reload(text + 'recovery_actions: {fan: {scope: local}}\n')
    check(wait(lambda: triggered(daemon, 'fan')), 'a new action can be triggered')
    daemon.reload(text.replace('health.json', 'moved.json'))
    check(daemon.wait_for('health_unknown', 'moved.json'), 'another health file is read')
    check(count(daemon, 'leader_elected') == 1 and not daemon.said('leader_lost'),
          'the member has led all the time')
    check(daemon.stop() == 0, 'it stops in order')
    check_replays(tools['muster'], glob.glob(f'{folder}/n1.jsonl*'), 4)


def events_in(path):
    with open(path, encoding='utf-8') as file:
        return [json.loads(line)['event'] for line in file.read().split('\n')[:-1]]


def log_file(tools, folder):
    write_health(folder, HEALTHY)
    path = f'{folder}/logs/n1.log'
    text = config(folder, 'log: {file: logs/n1.log}')
    daemon = Daemon(tools['musterd'], folder, text)
    check(daemon.process.wait(timeout=30) == 74 and daemon.said('log_unusable', path),
          'a log file that cannot be opened: exit 74, and a line that names it')
    os.mkdir(f'{folder}/logs')
    daemon = Daemon(tools['musterd'], folder, text)
    check(wait(lambda: os.path.exists(path) and 'leader_elected' in events_in(path))
          and not daemon.lines(), 'the log goes to the file alone')
    os.rename(path, path + '.1')
    daemon.process.send_signal(signal.SIGUSR1)
    check(wait(lambda: os.path.exists(path) and 'log_reopened' in events_in(path)),
          'SIGUSR1 begins a new file')
    os.rename(f'{folder}/logs', f'{folder}/gone')
    daemon.process.send_signal(signal.SIGUSR1)
    check(wait(lambda: 'log_unusable' in events_in(f'{folder}/gone/n1.log')),
          'if that fails, the old file says so and goes on')
    daemon.reload(config(folder, 'log: {level: debug}'))
    check(daemon.wait_for('lease_extended'), 'a reload leads back to standard output, at debug')
    check(daemon.stop() == 0, 'it stops in order')


def reload_member(cluster, name, lease_ttl=None):
    """Returns the line with the result."""
    if lease_ttl:
        cluster.set_lease(name, lease_ttl)
    mark = time.monotonic()
    cluster.daemons[name].process.send_signal(signal.SIGHUP)
    return wait(lambda: cluster.said('reloaded', name, mark)
                or cluster.said('reload_refused', name, mark))


def change_lease(cluster, first, fault, before, after):
    """`first` leads with the longer lease when the fault comes; returns what went wrong."""
    # While it leads, it keeps the times with which it began.
    cluster.make_leader(next(name for name in cluster.daemons if name != first))
    if after > before and reload_member(cluster, first, after)['event'] != 'reloaded':
        return f'{first} does not take {after}s'
    if not cluster.make_leader(first):
        return f'{first} does not take over'
    if after < before:
        said = [reload_member(cluster, name, after) for name in cluster.daemons]
        if [s['node'] for s in said if 'member leads' in s['text']] != [cluster.leader()]:
            return f'not the leader alone says that it leads: {said}'
    mark = time.monotonic()
    cluster.strike(first, fault)
    led = cluster.elected_since(mark, cluster.bound(), other_than=first)
    cluster.recover(first, fault)
    if led is None:
        return f'{first} was {fault}, and nobody leads'
    if after < before and fault != 'killed' and \
            not wait(lambda: cluster.said('reloaded', first, mark, 'new times apply')):
        return f'{first} does not take the new times after its leadership'
    for name in cluster.daemons:
        reload_member(cluster, name, after)
    return None


def three_members(tools, folder, options):
    cluster = RollingCluster(folder, tools, 2)
    chance = random.Random(options.seed)
    try:
        for daemon in cluster.daemons.values():
            daemon.start()
        check(wait(cluster.accepted, 60), 'three daemons elect a leader, and it acts')
        cluster.daemons['n1'].set(heartbeat_every='2s')
        said = reload_member(cluster, 'n1')
        check('look silent' in said['text'], f'five times rarer heartbeats: {said["text"]}')
        cluster.daemons['n1'].set(heartbeat_every='400ms')
        lease_ttl = 2
        for number in range(options.count):
            after = chance.randint(5, 6) if lease_ttl == 2 else 2
            fault = FAULTS[number % len(FAULTS)]
            wrong = change_lease(cluster, chance.choice(list(cluster.daemons)), fault, lease_ttl,
                                 after)
            if not check(not wrong, wrong or f'lease_ttl {lease_ttl}s to {after}s, leader {fault}'):
                break
            lease_ttl = after
        codes = [d.stop() for d in cluster.daemons.values()]
        check(codes == [0, 0, 0], f'SIGTERM stops all of them in order: {codes}')
        for daemon in cluster.daemons.values():
            daemon.recordings += glob.glob(f'{folder}/{daemon.name}.jsonl.*')
        judge(cluster, tools, 'reloaded')
        check_replays(tools['muster'], [r for d in cluster.daemons.values() for r in d.recordings],
                      3 + options.count)
    finally:
        cluster.close()


def test_reload(folder, options):
    options.count = options.count or 2
    for name in ('one', 'log', 'three'):
        os.mkdir(f'{folder}/{name}')
    one_member(TOOLS, f'{folder}/one')
    log_file(TOOLS, f'{folder}/log')
    three_members(TOOLS, f'{folder}/three', options)
