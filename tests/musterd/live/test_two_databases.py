# SPDX-License-Identifier: Apache-2.0
"""Two clusters of one name, whose members have the same names, in two databases of one Redis.

Redis shares its channels between databases, so each hears the other. Both have a leader, neither
takes the other for a twin or a stranger, and a death in one moves nothing in the other. The log
names the members that are in another database: it may be a mistake.

"""
import os

import pytest

from cluster import Relay
from rolling import RollingCluster
from live_checks import TOOLS, check, judge, wait

pytestmark = pytest.mark.realtime

LEASE_TTL = 2
STRANGERS = ('duplicate_id', 'foreign_cluster')


def use_database(daemon, port, database):
    daemon.relay = Relay(port)
    daemon.set(store=f'{{host: 127.0.0.1, port: {daemon.relay.port}, password: secret, '
                     f'database: {database}}}')


def strangers(cluster):
    return [event for event in cluster.events if event['event'] in STRANGERS]


def play(first, second, tools):
    for daemon in second.daemons.values():
        use_database(daemon, first.master.port, 1)
    for name in ('n1', 'n2', 'n3'):
        first.restart(name)
        second.restart(name)
    check(first.wait_for_leader() and second.wait_for_leader(), 'both clusters have a leader')
    killed, other = first.leader(), second.leader()
    first.daemons[killed].kill()
    check(wait(lambda: first.leader() not in (None, killed), first.bound()),
          f'{killed} leads in database 0 and is killed: another member leads there')
    check(second.leader() == other, f'in database 1 {other} leads on')
    first.restart(killed)
    mixed_up = strangers(first) + strangers(second)
    check(not mixed_up, f'nobody takes the other cluster for his own: {mixed_up[:1]}')
    check(wait(lambda: [e for e in first.events if e['event'] == 'setting_differs' and
                        e['text'].startswith('database is 0 here and 1 at ')], first.bound()),
          'the log names members in another database')
    for cluster, what in ((first, 'database 0'), (second, 'database 1')):
        codes = [daemon.stop() for daemon in cluster.daemons.values()]
        check(codes == [0, 0, 0], f'{what}: SIGTERM stops all of them in order: {codes}')
        judge(cluster, tools, what)


def test_two_databases(folder):
    clusters = []
    try:
        for name in ('first', 'second'):
            os.mkdir(os.path.join(folder, name))
            clusters.append(RollingCluster(os.path.join(folder, name), TOOLS, LEASE_TTL))
        play(*clusters, TOOLS)
    finally:
        for cluster in clusters:
            cluster.close()
