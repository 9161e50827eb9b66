# SPDX-License-Identifier: Apache-2.0
"""Planned changes on real daemons, as the manual describes them.

A SENTINEL FAILOVER, a replaced disk, and growth from three voters to five. Each reports the longest
time without the program of `while_leading`.
"""
import contextlib
import datetime
import json
import pathlib
import shutil
import subprocess
import time

import pytest

from cluster import Redis, free_port
from live_checks import TOOLS, check, wait

pytestmark = [pytest.mark.slow, pytest.mark.realtime]

MUSTERD, MUSTERCTL = TOOLS['musterd'], TOOLS['musterctl']
LEASE_TTL, GAP_MAX, PATIENCE = 8, 2, 60  # seconds


def output(*command):
    return subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                          timeout=2 * PATIENCE, check=False)


class Site:
    """Daemons on a primary, a replica and a Sentinel."""

    def __init__(self, folder, stack):
        self.folder, self.stack = pathlib.Path(folder), stack
        self.members, self.more, self.daemons = ['n1', 'n2', 'n3'], {}, {}
        self.primary = Redis(folder, 'a', '--repl-diskless-sync-delay', '0')
        self.replica = Redis(folder, 'b', '--replicaof', '127.0.0.1', str(self.primary.port))
        for server in (self.primary, self.replica):
            stack.callback(server.kill)
            server.start()
        wait(lambda: 'state=online' in self.primary.ask('INFO', 'replication'), PATIENCE)
        self.port = free_port()
        (self.folder / 'sentinel.conf').write_text(
            f'bind 127.0.0.1\nport {self.port}\n'
            f'sentinel monitor m 127.0.0.1 {self.primary.port} 1\nsentinel auth-pass m secret\n')
        self.spawn('sentinel', self.primary.binary, self.folder / 'sentinel.conf', '--sentinel')

    def spawn(self, name, *command):
        with open(self.folder / f'{name}.log', 'ab') as log:
            process = self.stack.enter_context(subprocess.Popen(command, stdout=log))
        self.stack.callback(process.kill)
        return process

    def config(self, name, **more):
        path = self.folder / f'{name}.yaml'
        path.write_text(json.dumps({
            'node': name, 'members': self.members, 'bootstrap': 'all', 'state': name,
            'store': {'sentinel': {'master': 'm', 'addresses': [f'127.0.0.1:{self.port}']},
                      'password': 'secret'},
            'while_leading': ['sleep', '600'], 'stop_timeout': '500ms', 'renew_every': '1s',
            'lease_ttl': f'{LEASE_TTL}s', 'heartbeat_every': '500ms', **self.more, **more}))
        return path

    def stop(self, name):
        if process := self.daemons.pop(name, None):
            process.terminate()
            process.wait(PATIENCE)

    def restart(self, name, until='joined'):
        self.stop(name)
        mark = time.time()
        self.daemons[name] = self.spawn(name, MUSTERD, '--config', self.config(name))
        self.await_event(until, mark, name)

    def times(self, event, since, name='n?'):
        lines = [json.loads(line) for log in self.folder.glob(f'{name}.log')
                 for line in log.read_text().split('\n')[:-1] if f'"event":"{event}"' in line]
        times = (datetime.datetime.fromisoformat(e['time']).timestamp() for e in lines)
        return sorted(t for t in times if t >= since)

    def await_event(self, event, since, name='n?'):
        assert wait(lambda: self.times(event, since, name), PATIENCE), f'{name}: no {event}'

    def ctl(self, name, *words):
        return output(MUSTERCTL, '--api', self.folder / name / 'api.sock', *words)

    def leader(self):
        return self.ctl('n1', 'leader', '--wait', str(PATIENCE)).stdout.strip()

    def are_ready(self):
        return all(self.ctl(n, 'ready', '--wait', str(PATIENCE)).returncode == 0
                   for n in self.daemons)

    def check_gap(self, what, since):
        stops = self.times('program_stopping', since)
        for stop in stops:
            self.await_event('program_runs', stop)
        gap = max((self.times('program_runs', stop)[0] - stop for stop in stops), default=0)
        check(gap < GAP_MAX, f'{what}: {len(stops)} restarts, at most {gap:.2f} s without program')
        check(self.are_ready(), f'{what}: all members are ready')


def fail_over_redis(site):
    mark = time.time()
    command = ('redis-cli', '-p', str(site.port), 'SENTINEL', 'FAILOVER', 'm')
    check(wait(lambda: output(*command).stdout == 'OK\n', PATIENCE), 'Sentinel fails over')
    check(wait(lambda: time.sleep(0.5) or site.primary.ask('ROLE').startswith('slave'), PATIENCE),
          'the old primary is demoted')
    time.sleep(2)  # two renewals
    site.check_gap('SENTINEL FAILOVER', mark)


def init_voter(site, name, floor):
    mark = time.time()
    site.ctl(name, 'voter-init', str(floor))
    site.await_event('voter_initialised', mark, name)


def replace_disk(site):
    mark, leader = time.time(), site.leader()
    name = next(n for n in site.members if n != leader)
    site.stop(name)
    shutil.rmtree(site.folder / name)
    site.restart(name, 'voter_unfit')
    init_voter(site, name, 1000)
    check(wait(lambda: 'switchover' in site.ctl(name, 'ready').stdout),
          'a voter with a floor above the epoch is not ready, and says what to do')
    check(site.ctl(leader, 'switchover').returncode == 0, 'the leader hands over')
    site.check_gap('voter-init', mark)


def add_voter(site):
    mark, leader, previous = time.time(), site.leader(), site.members
    name = f'n{len(previous) + 1}'
    site.members = [*previous, name]
    site.more = {'electorate': {'generation': len(previous) - 1, 'previous': previous}}
    site.restart(name)
    if len(previous) == 3:
        init_voter(site, name, 2000)
    for follower in previous:
        if follower != leader:
            site.restart(follower)
    time.sleep(LEASE_TTL)
    site.restart(leader)
    for member in site.members:
        site.await_event('electorate_settled', mark, member)
    site.check_gap(f'{len(site.members)} voters', mark)


def remove_voter(site):
    change = {'voters': 3, 'electorate': {'generation': 2, 'previous': ['n1', 'n2', 'n3']}}
    for members, code in ((['n1', 'n2', 'n9'], 65), (['n1', 'n2', 'n9', 'n3'], 0)):
        result = output(MUSTERD, '--check', '--config',
                        site.config('n9', members=members, **change))
        check(result.returncode == code and ('keep a departing' in result.stdout) == bool(code),
              f'replacing n3, with the members {members}: exit {result.returncode}')


def test_planned_changes(folder):
    with contextlib.ExitStack() as stack:
        site = Site(folder, stack)
        for name in site.members:
            site.restart(name)
        site.await_event('program_runs', 0)
        check(site.are_ready(), 'three daemons run the program')
        for change in (remove_voter, fail_over_redis, replace_disk, add_voter, add_voter):
            change(site)
