# SPDX-License-Identifier: Apache-2.0
"""Rolling changes of lease_ttl on three daemons.

Options: [--count N] [--seed N] [--long-leases]

lease_ttl goes up and down, a member at a time. While the members differ, the one with the longest
lease leads, Redis loses its record, and the leader is stopped with SIGSTOP, cut off from Redis, or
killed. Before a lower lease_ttl the others die at that moment, too, and come back with the lower
one. The leader goes on when another has been elected.
Then the properties of the simulator are judged over the recordings and the target's log, so that
two leaders at a time would be seen. A line for each fault tells how long after it another led, p50
and p99, less the longer lease_ttl, for which the others have to wait.
--long-leases: 15 s to 30 s, the other default times, and a lease_ttl between a fault and the next
restart; else 2 s to 6 s, and no pause.
"""
import random
import time

import pytest

from rolling import FAULTS, RENEW_EVERY, TIMES, RollingCluster
from live_checks import TOOLS, check, judge, percentile, wait

pytestmark = [pytest.mark.ci, pytest.mark.realtime]

LONG_TIMES = 'lease_ttl: {lease_ttl}s\nrenew_deadline: {renew_deadline}s\nrenew_every: 3s\n'


class Changes:
    def __init__(self, cluster, options):
        self.cluster, self.options = cluster, options
        self.random = random.Random(options.seed)
        self.gone = {kind: [] for kind in (*FAULTS, 'restarted')}

    def restart(self, name, lease_ttl):
        leads = self.cluster.leader() == name
        mark = time.monotonic()
        good = self.cluster.restart(name, lease_ttl=lease_ttl)
        if leads and good:
            good = self.note('restarted', mark, name)
        return good

    def note(self, kind, mark, name, lease_ttl=0):
        took = self.cluster.elected_since(mark, self.cluster.bound(), other_than=name)
        if took is not None:
            self.gone[kind].append(took - lease_ttl)
        return took is not None

    def settle(self):
        """A voter that has just begun may wait for so long."""
        if self.options.long_leases:
            time.sleep(self.cluster.longest)

    def change(self, number, before, after):
        """From one lease_ttl to the other; returns what went wrong."""
        cluster = self.cluster
        names = list(cluster.daemons)
        self.random.shuffle(names)
        kind = FAULTS[number % len(FAULTS)]
        first, others = names[0], names[1:]
        raised = after > before
        if raised and not self.restart(first, after):
            return f'{first} does not come back'
        if not cluster.make_leader(first):
            return f'{first} does not take over'
        time.sleep(self.random.uniform(1, 2) * cluster.renew_every)
        mark = time.monotonic()
        cluster.strike(first, kind)
        if not raised:
            for name in others:
                cluster.daemons[name].kill()
                cluster.set_lease(name, after)
                cluster.daemons[name].start()
        led = self.note(kind, mark, first, max(before, after))
        cluster.recover(first, kind)
        if not led:
            return f'{first} was {kind}, and nobody leads'
        self.settle()
        for name in others if raised else [first]:
            if not wait(cluster.leader, cluster.bound()) or not self.restart(name, after):
                return f'{name} does not come back'
        self.settle()
        cluster.longest = after
        return None

    def play(self):
        low, high = (15, 30) if self.options.long_leases else (2, 6)
        lease_ttl = low
        for number in range(self.options.count):
            after = (self.random.randint(lease_ttl + 1, high) if number % 2 == 0 else
                     self.random.randint(low, lease_ttl - 1))
            wrong = self.change(number, lease_ttl, after)
            print(f'{number + 1}: lease_ttl {lease_ttl}s -> {after}s{": " if wrong else ""}'
                  f'{wrong or ""}', flush=True)
            if wrong:
                return check(False, f'change {number + 1}: {wrong}')
            lease_ttl = after
        for kind, times in self.gone.items():
            if times:
                more = '' if kind == 'restarted' else ' after the longer lease_ttl'
                print(f'leader {kind} {len(times)} times: another led p50 '
                      f'{percentile(times, 0.5):.2f} s, p99 {percentile(times, 0.99):.2f} s{more}')
        return check(True, f'lease_ttl changed {self.options.count} times, a leader after each')


def test_lease_changes(folder, options):
    options.count = options.count or 2
    long = options.long_leases
    cluster = RollingCluster(folder, TOOLS, 15 if long else 2, LONG_TIMES if long else TIMES,
                             3 if long else RENEW_EVERY)
    try:
        for daemon in cluster.daemons.values():
            daemon.start()
        if check(wait(cluster.accepted, 60), 'three daemons elect a leader, and it acts'):
            Changes(cluster, options).play()
        codes = [d.stop() for d in cluster.daemons.values()]
        check(codes == [0, 0, 0], f'SIGTERM stops all of them in order: {codes}')
        judge(cluster, TOOLS, 'lease_ttl changed')
    finally:
        cluster.close()
