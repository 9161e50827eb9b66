# SPDX-License-Identifier: Apache-2.0
"""The origin's wire on a real Redis.

Three daemons with `wire: astra`: what they write is what the origin's code reads, the lock is given
back, and taken again by a restart. Then they are restarted as bridges and as native members, one
after the other; there are never two leaders, and what the target sees rises all the way.
"""
import datetime
import json
import subprocess
import time

import pytest

from cluster import Cluster
from live_checks import TOOLS, check, wait

pytestmark = [pytest.mark.ci, pytest.mark.realtime]

LOCK = 'astra:resilience:leader'


def rewrite(daemon, old, new):
    with open(daemon.config, encoding='utf-8') as file:
        text = file.read()
    with open(daemon.config, 'w', encoding='utf-8') as file:
        file.write(text.replace(old, new))


def start(daemon):
    """Started, and taking part: stopped right away it would leave no recording."""
    mark = time.monotonic()
    daemon.start()
    wait(lambda: said(daemon.cluster, 'joined', daemon.name, mark))


def said(cluster, event, node, since=0):
    return any(e['event'] == event and e['node'] == node and e['seen'] > since
               for e in list(cluster.events))


def origins_keys(cluster):
    """What another's JSON reader makes of our votes, as the origin's code would."""
    leader = wait(cluster.leader)
    check(leader and cluster.master.ask('GET', LOCK) == leader,
          f'the lock bears the bare id of the leader, {leader}')
    ttl = int(cluster.master.ask('PTTL', LOCK))
    check(14000 < ttl <= 30000, f'it lives for 30 s: {ttl} ms left')
    vote = json.loads(wait(lambda: next((v for v in [cluster.master.ask(
        'GET', 'astra:resilience:vote:n1')] if 'CLOSED' in v), None)) or '{}')
    stamp = datetime.datetime.fromisoformat(vote['timestamp'])
    now = datetime.datetime.now(datetime.timezone.utc).replace(tzinfo=None)
    check(sorted(vote) == ['circuit_breaker_state', 'fallback_mode', 'health_score', 'timestamp']
          and vote['circuit_breaker_state'] == 'CLOSED' and vote['health_score'] == 1.0
          and abs((now - stamp).total_seconds()) < 10, f'a vote is the origin\'s JSON: {vote}')
    health = json.loads(cluster.master.ask('GET', 'astra:health:n1'))
    ttls = [int(cluster.master.ask('PTTL', key))
            for key in ('astra:resilience:vote:n1', 'astra:health:n1')]
    check('health_score' in health and 25000 < ttls[0] <= 30000 and 55000 < ttls[1] <= 60000,
          f'vote and health live for 30 s and 60 s: {ttls}')
    return leader


def lock_changes_hands(cluster, leader):
    daemon = cluster.daemons[leader]
    daemon.kill()
    mark = time.monotonic()
    daemon.start()
    check(wait(lambda: said(cluster, 'leader_elected', leader, mark)),
          f'{leader} is killed and back: it is not kept out by its own old key')
    mark = time.monotonic()
    code = daemon.stop()
    other = wait(lambda: (cluster.leader() if cluster.leader() != leader else None), 5)
    check(code == 0 and other, f'SIGTERM gives the lock back: {other} leads '
          f'{time.monotonic() - mark:.1f} s later')
    served = len(cluster.accepted())
    start(daemon)
    wait(lambda: len(cluster.accepted()) > served)
    return other


def migrate(cluster, last):
    order = [n for n in cluster.daemons if n != last] + [last]
    for name in order:
        daemon = cluster.daemons[name]
        daemon.stop()
        rewrite(daemon, 'wire: astra', 'wire: bridge')
        start(daemon)
    check(wait(cluster.leader), 'with the last one restarted a bridge leads')
    settled = wait(lambda: all(said(cluster, 'wire_settled', n) for n in order), 20)
    check(settled, 'every member says that the wire is settled')
    check(wait(lambda: cluster.master.ask('GET', LOCK) == '', 5), 'the origin\'s lock is let go')
    for name in order[:2]:
        cluster.daemons[name].stop()
        rewrite(cluster.daemons[name], 'wire: bridge', 'wire: native')
        start(cluster.daemons[name])
        time.sleep(4)
    check(wait(cluster.leader), 'native members and a bridge have a leader')


def test_wire(folder):
    cluster = Cluster(folder, TOOLS, 'coordinator: {type: redis, wire: astra}\n')
    try:
        for daemon in cluster.daemons.values():
            start(daemon)
        leader = origins_keys(cluster)
        for name in cluster.daemons:  # whoever leads acts on itself: the wire tells of no component
            cluster.set_health(name, failed=3)
        wait(cluster.accepted)
        migrate(cluster, lock_changes_hands(cluster, leader))
        epochs = [e for e, _, _ in cluster.accepted()]
        check(len(set(epochs)) > 2 and min(epochs) > 10**15 and epochs == sorted(epochs),
              f'epochs at the target never decrease: {len(epochs)} effects, '
              f'{len(set(epochs))} epochs')
        codes = [d.stop() for d in cluster.daemons.values()]
        check(codes == [0, 0, 0], f'SIGTERM stops all of them in order: {codes}')
        for name, daemon in cluster.daemons.items():
            replays = [subprocess.run([TOOLS['muster'], 'replay', path], capture_output=True,
                                      text=True, timeout=120, check=False)
                       for path in daemon.recordings]
            check(all(r.returncode == 0 or 'truncated' in r.stdout + r.stderr for r in replays),
                  f'the {len(replays)} recordings of {name} replay')
    finally:
        cluster.close()
