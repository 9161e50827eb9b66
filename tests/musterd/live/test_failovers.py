# SPDX-License-Identifier: Apache-2.0
"""Failovers of Redis as people have them, with three daemons.

Options: [--count N] [--default-times] [-k sentinel|name|proxy|addresses]

  sentinel   the primary dies; three Sentinels promote the replica, the dead one comes back as one
  name       the old primary lives on as a read-only replica and keeps its connections; the name
             in DNS leads to the new one 2 s later
  proxy      the same, but connections are cut; HAProxy sends new ones to whichever says
             role:master, and looks once a second
  addresses  as with a name; the config has the addresses of both

Somebody must lead again after each failover. Then the properties of the simulator are judged over
the recordings and the target's log, so that two leaders at a time would be seen. For each way a
line tells how long nobody led, p50 and p99. --default-times: of the lease; else they are a tenth.
"""
import datetime
import os
import shutil
import subprocess
import time

import pytest

from cluster import SHORT_TIMES, Cluster, Redis, free_port
from live_checks import TOOLS, check, judge, percentile, wait

pytestmark = [pytest.mark.slow, pytest.mark.realtime]

PROXY = """
defaults
  mode tcp
  timeout connect 1s
  timeout client 1m
  timeout server 1m
listen redis
  bind 127.0.0.1:{port}
  option tcp-check
  tcp-check send AUTH\\ secret\\r\\n
  tcp-check expect string OK
  tcp-check send info\\ replication\\r\\n
  tcp-check expect string role:master
  default-server check inter 1s
  server a 127.0.0.1:{a}
  server b 127.0.0.1:{b}
"""
SENTINEL = """
port {port}
bind 127.0.0.1
dir {folder}
sentinel monitor mymaster 127.0.0.1 {primary} 2
sentinel auth-pass mymaster secret
sentinel down-after-milliseconds mymaster {down_after}
sentinel failover-timeout mymaster 10000
"""


class Way:
    """Two servers, the first of them the primary, and how the daemons find it."""

    environment = {}

    def __init__(self, folder, hosts=('127.0.0.1', '127.0.0.1')):
        self.folder = folder
        same = free_port() if hosts[0] != hosts[1] else 0
        self.primary = Redis(folder, 'a', host=hosts[0], port=same).start()
        self.other = Redis(folder, 'b', host=hosts[1], port=same).start()
        self.other.ask('REPLICAOF', self.primary.host, str(self.primary.port))
        self.processes = []

    def swap(self, *more):
        """The replica is promoted, and the old primary follows it; it lives on."""
        self.other.ask('REPLICAOF', 'NO', 'ONE')
        self.primary.ask('REPLICAOF', self.other.host, str(self.other.port))
        for words in more:
            self.primary.ask(*words)
        self.primary, self.other = self.other, self.primary

    def restore(self):
        """Somebody leads again: bring back what the failover has left dead."""

    def is_whole(self):
        return 'state=online' in self.primary.ask('INFO', 'replication')

    def close(self):
        for process in self.processes:
            process.kill()
            process.wait()
        self.primary.kill()
        self.other.kill()


class Addresses(Way):
    def __init__(self, folder, _):
        super().__init__(folder)
        ports = (self.primary.port, self.other.port)
        self.store = ('{addresses: [' + ', '.join(f'127.0.0.1:{p}' for p in ports)
                      + '], password: secret}')

    def fail_over(self):
        self.swap()


class Name(Way):
    def __init__(self, folder, options):
        super().__init__(folder, ('127.0.0.2', '127.0.0.3'))
        self.store = f'{{host: redis.test, port: {self.primary.port}, password: secret}}'
        self.address = os.path.join(folder, 'address')
        library = os.path.join(folder, 'names.so')  # LD_PRELOAD takes no path with a blank
        os.symlink(TOOLS['names.so'], library)
        self.environment = {'LD_PRELOAD': library,
                            'REDIS_TEST_ADDRESS': self.address,
                            'ASAN_OPTIONS': 'verify_asan_link_order=0'}
        self.lead()

    def lead(self):
        with open(self.address + '.new', 'w', encoding='utf-8') as file:
            file.write(self.primary.host)
        os.rename(self.address + '.new', self.address)

    def fail_over(self):
        self.swap()
        time.sleep(2)
        self.lead()


class Proxy(Way):
    def __init__(self, folder, _):
        super().__init__(folder)
        port = free_port()
        path = os.path.join(folder, 'haproxy.cfg')
        with open(path, 'w', encoding='utf-8') as file:
            file.write(PROXY.format(port=port, a=self.primary.port, b=self.other.port))
        log = open(os.path.join(folder, 'haproxy.log'), 'wb')
        self.processes.append(subprocess.Popen([haproxy(), '-db', '-f', path], stdout=log,
                                               stderr=log))
        self.store = f'{{host: 127.0.0.1, port: {port}, password: secret}}'
        time.sleep(3)

    def fail_over(self):
        self.swap(('CLIENT', 'KILL', 'TYPE', 'normal'), ('CLIENT', 'KILL', 'TYPE', 'pubsub'))


class Sentinel(Way):
    def __init__(self, folder, options):
        super().__init__(folder)
        ports = [free_port() for _ in range(3)]
        # Sentinels ping once a second. With no more time than that they give up sound servers.
        down_after = 5000 if options.default_times else 2000
        for port in ports:
            own = os.path.join(folder, f'sentinel-{port}')
            os.mkdir(own)
            path = os.path.join(own, 'conf')
            with open(path, 'w', encoding='utf-8') as file:
                file.write(SENTINEL.format(port=port, folder=own, primary=self.primary.port,
                                           down_after=down_after))
            log = open(os.path.join(own, 'log'), 'wb')
            self.processes.append(subprocess.Popen(
                [self.primary.binary, path, '--sentinel'], stdout=log, stderr=log))
        self.store = ('{sentinel: {master: mymaster, addresses: ['
                      + ', '.join(f'127.0.0.1:{p}' for p in ports) + ']}, password: secret}')
        check(wait(lambda: all(map(self.is_ready, ports)), 60),
              'sentinel: each knows the other two and the replica')

    @staticmethod
    def is_ready(port):
        return 'slaves=1,sentinels=3' in subprocess.run(
            ['redis-cli', '-p', str(port), 'INFO', 'sentinel'],
            capture_output=True, text=True, timeout=10, check=False).stdout

    def fail_over(self):
        """Waits for the promotion: restarted before it, the old primary would stay one, empty."""
        self.primary.kill()
        self.primary, self.other = self.other, self.primary
        if not wait(lambda: time.sleep(0.1) or self.primary.ask('ROLE').startswith('master'), 60):
            check(False, 'sentinel: the replica is promoted')

    def restore(self):
        self.other.start()

    def is_whole(self):
        """The Sentinels choose the primary, and on a busy machine they may have chosen again."""
        if 'state=online' in self.other.ask('INFO', 'replication'):
            self.primary, self.other = self.other, self.primary
        return super().is_whole()


WAYS = {'sentinel': Sentinel, 'name': Name, 'proxy': Proxy, 'addresses': Addresses}


def haproxy():
    return shutil.which('haproxy') or shutil.which('haproxy', path='/usr/sbin')


def without_leader(cluster, begin, end):
    """Seconds in which no member led, by what they say."""
    leads, since, gone = set(), begin, 0.0
    for e in sorted(list(cluster.events), key=lambda e: e['time']):
        if e['event'] not in ('leader_elected', 'leader_lost'):
            continue
        at = datetime.datetime.fromisoformat(e['time'].replace('Z', '+00:00')).timestamp()
        if not leads and at > begin:
            gone += min(at, end) - max(since, begin) if at < end else 0
        if e['event'] == 'leader_elected':
            leads.add(e['node'])
        else:
            leads.discard(e['node'])
        since = at
        if at >= end:
            break
    return gone if leads else gone + end - max(since, begin)


def play(name, cluster, way, options):
    bound = 40 if options.default_times else 12
    times = []
    for number in range(options.count):
        time.sleep(5 if options.default_times else 1)
        begin = time.time()
        way.fail_over()
        served = len(cluster.accepted())
        back = wait(lambda: cluster.leader() and len(cluster.accepted()) > served, bound)
        way.restore()
        whole = wait(way.is_whole, 60)
        if not back or not whole:
            check(False, f'{name}: failover {number + 1}: '
                  + ('the replica is not back' if back else f'no leader acts within {bound} s'))
            return
        if options.default_times:  # the renewal before the failover counts for so long
            time.sleep(15)
        times.append(without_leader(cluster, begin, time.time()))
    check(True, f'{name}: {options.count} failovers, a leader after each; nobody led for p50 '
          f'{percentile(times, 0.5):.2f} s, p99 {percentile(times, 0.99):.2f} s; in '
          f'{sum(t < 0.001 for t in times)} the leader stayed')


def stop_all(cluster):
    """The leader first, and the others when one of them leads: a property waits for that."""
    first = cluster.daemons.get(cluster.leader())
    codes = [first.stop()] if first else []
    wait(cluster.leader, 20)
    return codes + [d.stop() for d in cluster.daemons.values() if d.process]


@pytest.mark.parametrize('name', WAYS)
def test_failovers(name, folder, options):
    if name == 'proxy' and not haproxy():
        pytest.skip('needs haproxy')
    options.count = options.count or 1
    way = WAYS[name](folder, options)
    cluster = Cluster(folder, TOOLS, store=way.store, environment=way.environment,
                      times='' if options.default_times else SHORT_TIMES)
    try:
        for daemon in cluster.daemons.values():
            daemon.start()
        if check(wait(cluster.accepted, 60), f'{name}: three daemons elect a leader, and it acts'):
            play(name, cluster, way, options)
        codes = stop_all(cluster)
        check(codes == [0, 0, 0], f'{name}: SIGTERM stops all of them in order: {codes}')
        judge(cluster, TOOLS, name)
    finally:
        cluster.close()
        way.close()
