# SPDX-License-Identifier: Apache-2.0
"""Three daemons on a Redis Cluster of three primaries and three replicas.

Options: [--count N]

The daemons use the documented ACL rule and know only the node that fails first. After each of N
failovers (kill, CLUSTER FAILOVER and SIGSTOP in turn) and N slot migrations, a member must lead
within the bound of docs/musterd/configuration.md. The recordings must never show two leaders.
"""
import signal
import time
from typing import Any, Callable

import pytest

from cluster import Cluster, Redis, documented_acl, free_port
from one_daemon import check_config
from live_checks import TOOLS, check, judge, percentile

pytestmark = [pytest.mark.slow, pytest.mark.realtime]

TTL, RENEW, DEADLINE, TIMEOUT = 3.0, 0.6, 2.2, 0.4
BOUND = TTL + 2 * RENEW + 1 + 2 * TIMEOUT
TIMES = (f'lease_ttl: {TTL}s\nrenew_every: {RENEW}s\nrenew_deadline: {DEADLINE}s\n'
         f'request_timeout: {TIMEOUT}s\npoll_every: 300ms\nheartbeat_every: 600ms\n'
         'vote_ttl: 4s\nhealth_ttl: 8s\nwork_items: 4\n')
PROBE = '{muster:live}:probe'


def until(what: str, condition: Callable[[], Any]) -> Any:
    end = time.monotonic() + 60
    while not (value := condition()):
        if time.monotonic() > end:
            raise TimeoutError(f'waiting for {what}')
        time.sleep(0.1)
    return value


class RedisCluster:
    def __init__(self, folder: str) -> None:
        self.bus = [str(free_port()) for _ in range(6)]
        self.nodes = [
            Redis(folder, f'redis{i}', '--cluster-enabled', 'yes', '--cluster-port', bus,
                  '--cluster-node-timeout', '2000', '--cluster-replica-validity-factor', '0',
                  '--cluster-replica-no-failover', 'yes', '--cluster-allow-replica-migration', 'no',
                  '--repl-diskless-sync-delay', '0', '--repl-ping-replica-period', '1',
                  '--user', 'muster', *documented_acl('live', 'work_items', 'Redis Cluster'))
            for i, bus in enumerate(self.bus)]
        self.shards = [self.nodes[i::3] for i in range(3)]  # [primary, replica]; ours comes first

    def start(self) -> None:
        for epoch, node in enumerate(self.nodes, 1):
            node.start().ask('CLUSTER', 'SET-CONFIG-EPOCH', str(epoch))
        for node, slots in zip(self.nodes, (('2', '16383'), ('0', '0'), ('1', '1'))):
            node.ask('CLUSTER', 'ADDSLOTSRANGE', *slots)
        for node, bus in zip(self.nodes[1:], self.bus[1:]):
            self.nodes[0].ask('CLUSTER', 'MEET', '127.0.0.1', str(node.port), bus)
        for primary, replica in self.shards:
            name = primary.ask('CLUSTER', 'MYID')
            until('a replica', lambda: replica.ask('CLUSTER', 'REPLICATE', name) == 'OK')
        self.settle()

    def settle(self) -> None:
        primary, replica = self.shards[0]
        until('replication', lambda: 'link_status:up' in replica.ask('INFO', 'replication'))
        for node in self.nodes:
            until('agreement', lambda: (view := node.ask('CLUSTER', 'NODES')).count('slave') == 3
                  and ',fail' not in view
                  and (node is primary or f':{primary.port}' in node.ask('GET', PROBE)))

    def await_writes(self) -> None:
        until('the slot', lambda: self.shards[0][0].ask('SET', PROBE, '1') == 'OK')

    def fail_over(self, kind: str) -> None:
        """Only this replica may take over, so a busy machine causes no other failovers."""
        primary, replica = self.shards[0]
        if kind == 'kill':
            primary.kill()
        elif kind == 'stop':
            primary.signal(signal.SIGSTOP)
        else:
            replica.ask('CLUSTER', 'FAILOVER')
        replica.ask('CONFIG', 'SET', 'cluster-replica-no-failover', 'no')
        self.shards[0].reverse()
        self.await_writes()

    def restore(self) -> None:
        primary, former = self.shards[0]
        primary.ask('CONFIG', 'SET', 'cluster-replica-no-failover', 'yes')
        if former.process:
            former.signal(signal.SIGCONT)
        else:
            former.start()
        self.settle()

    def migrate(self) -> None:
        """Key by key, and not finished until a daemon has followed an ASK."""
        self.shards.append(self.shards.pop(0))
        target, other, source = (primary for primary, _ in self.shards)
        slot, name = source.ask('CLUSTER', 'KEYSLOT', PROBE), target.ask('CLUSTER', 'MYID')
        target.ask('CONFIG', 'RESETSTAT')
        target.ask('CLUSTER', 'SETSLOT', slot, 'IMPORTING', source.ask('CLUSTER', 'MYID'))
        source.ask('CLUSTER', 'SETSLOT', slot, 'MIGRATING', name)
        for key in source.ask('CLUSTER', 'GETKEYSINSLOT', slot, '100').split():
            source.ask('MIGRATE', '127.0.0.1', str(target.port), key, '0', '9000', 'AUTH', 'secret')
        until('ASKING', lambda: 'cmdstat_asking:' in target.ask('INFO', 'commandstats'))
        for node in (target, source, other):
            node.ask('CLUSTER', 'SETSLOT', slot, 'NODE', name)
        self.await_writes()


def time_to_leader(cluster: Cluster) -> float:
    """Seconds from now; 0 if one leads already. It cannot outlast DEADLINE without renewing."""
    begin = time.monotonic()
    time.sleep(DEADLINE + 0.2)
    acted = len(cluster.accepted())
    until('a leader that acts', lambda: cluster.leader() and len(cluster.accepted()) > acted)
    return next((e['seen'] - begin for e in list(cluster.events)
                 if e['event'] == 'leader_elected' and e['seen'] > begin), 0.0)


def play(cluster: Cluster, redis: RedisCluster, count: int) -> None:
    failovers, migrations = [], []
    for number in range(count):
        redis.fail_over(('kill', 'planned', 'stop')[number % 3])
        failovers.append(time_to_leader(cluster))
        redis.restore()
        redis.migrate()
        migrations.append(time_to_leader(cluster))
        redis.settle()
    for what, times in (('failovers', failovers), ('slot migrations', migrations)):
        check(max(times) <= BOUND,
              f'{len(times)} {what}: from a writable slot to a leader p50 '
              f'{percentile(times, 0.5):.2f} s, at most {max(times):.2f} s (bound {BOUND:.1f} s)')


def check_through_replica(folder: str, redis: RedisCluster) -> None:
    owner = redis.shards[0][0]
    url = f"{{url: 'redis://muster:PASSWORD@127.0.0.1:{redis.shards[1][1].port}'}}"
    code, said = check_config(TOOLS['musterd'], folder, url, 'cluster: live')
    check(code == 0 and f':{owner.port}: accepts every' in said,
          f"--check finds the slot's owner from another primary's replica: {said!r}")
    owner.ask('ACL', 'SETUSER', 'muster', '-asking')
    code, said = check_config(TOOLS['musterd'], folder, url, 'cluster: live')
    check(code == 0 and '+asking +cluster|slots' in said, '--check prints the rule for a cluster')


def test_redis_cluster(folder, options):
    redis = RedisCluster(folder)
    cluster = Cluster(folder, TOOLS, times=TIMES,
                      store=f"{{url: 'redis://muster:PASSWORD@127.0.0.1:{redis.nodes[0].port}'}}")
    try:
        redis.start()
        for daemon in cluster.daemons.values():
            daemon.start()
        until('the first action', cluster.accepted)
        play(cluster, redis, options.count or 1)
        codes = [cluster.daemons[until('a leader', cluster.leader)].stop()]
        until('a successor', cluster.leader)
        codes += [d.stop() for d in cluster.daemons.values() if d.process]
        check(codes == [0, 0, 0], f'all daemons stop gracefully: {codes}')
        judge(cluster, TOOLS, 'Redis Cluster')
        check(not any(node.ask('ACL', 'LOG') for node in redis.nodes), 'the ACL denied nothing')
        check_through_replica(folder, redis)
    finally:
        cluster.close()
        for node in redis.nodes:
            node.kill()
