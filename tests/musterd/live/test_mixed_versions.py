# SPDX-License-Identifier: Apache-2.0
"""From version 0.1.0 to this one and back, with three daemons.

Options: [--steps N] [--seed N]

  equal settings  members change their version one after the other, in any order, forth and back;
                  after each change the leader is killed, stopped or cut off, and Redis loses its
                  record. Nobody loses its vote
  another lease   members are upgraded and get a longer lease_ttl at the same time; the log names
                  the members of the old version
  no way back     lease_ttl is raised once more; a member that is put back to the old version
                  refuses to start, says why, and votes again when it has this version

Then the properties of the simulator are judged over the recordings and the target's log, so that
two leaders at a time would be seen. `tools/upgrade` builds the old version and calls this.
"""
import random
import time

import pytest

from rolling import FAULTS, RollingCluster
from live_checks import TOOLS, check, judge, wait

pytestmark = [pytest.mark.tooling, pytest.mark.realtime]

LEASE_TTL, LONGER, LONGEST = 2, 4, 6
OLD_DEFAULT = 15  # what a lease of the old version counts as until it is measured


class Upgrade:
    def __init__(self, cluster, versions, options):
        self.cluster, self.versions, self.options = cluster, versions, options
        self.random = random.Random(options.seed)
        self.runs = dict.fromkeys(cluster.daemons, 'old')

    def change(self, name, version, lease_ttl=None):
        """Another version of a member; then the leader fails. Whether all goes on."""
        cluster = self.cluster
        self.runs[name] = version
        if not cluster.restart(name, self.versions[version], lease_ttl):
            return check(False, f'{name} joins again with the {version} version')
        if lease_ttl:  # the old votes do not count for its longer lease
            cluster.make_leader(name, 2 * lease_ttl)
        leader = cluster.wait_for_leader()
        if not leader:
            return check(False, f'somebody leads after {name} has the {version} version')
        fault = self.random.choice(FAULTS)
        mark = time.monotonic()
        cluster.strike(leader, fault)
        took = cluster.elected_since(mark, cluster.bound(), other_than=leader)
        cluster.recover(leader, fault)
        versions = ', '.join(f'{n} {v}' for n, v in self.runs.items())
        return check(took is not None,
                     f'{versions}: {leader} is {fault}, another leads after {took or 0:.2f} s')

    def in_any_order(self):
        names = list(self.cluster.daemons)
        steps = [(name, version) for version in ('new', 'old')
                 for name in self.random.sample(names, len(names))]
        for name, version in steps:
            self.change(name, version)
        for _ in range(self.options.steps):
            name = self.random.choice(names)
            self.change(name, 'old' if self.runs[name] == 'new' else 'new')
        for name in names:
            if self.runs[name] == 'new':
                self.change(name, 'old')

    def with_another_lease(self):
        cluster = self.cluster
        first, *others = self.random.sample(list(cluster.daemons), 3)
        mark = time.monotonic()
        self.change(first, 'new', LONGER)
        told = wait(lambda: cluster.said('setting_differs', first, mark, 'runs version 0.1.0'),
                    cluster.bound())
        check(told, f'{first} names a member of the old version: {told and told["text"]}')
        for name in others:
            self.change(name, 'new', LONGER)

    def no_way_back(self):
        cluster = self.cluster
        for name in cluster.daemons:
            self.change(name, 'new', LONGEST)
        name = next(n for n in cluster.daemons if n != cluster.wait_for_leader())
        daemon = cluster.daemons[name]
        check(daemon.stop() == 0, f'{name} stops, to be put back to the old version')
        daemon.musterd = self.versions['old']
        mark = time.monotonic()
        daemon.start()
        code = daemon.process.wait(timeout=20)
        daemon.process = None
        said = wait(lambda: cluster.said('state_unusable', name, mark), 5)
        check(code == 74 and said and 'made by a later version' in said['text'],
              f'{name} refuses to start with the old version: exit {code}, {said and said["text"]}')
        check(cluster.restart(name, self.versions['new']), f'{name} takes part again with the new')

    def play(self):
        self.in_any_order()
        unfit = [e for e in self.cluster.events if e['event'] == 'voter_unfit']
        check(not unfit, f'with equal settings nobody loses its vote: {unfit[:1]}')
        self.with_another_lease()
        self.no_way_back()
        unfit = [e for e in self.cluster.events if e['event'] == 'voter_unfit']
        check(not unfit, f'nobody loses its vote: {unfit[:1]}')


def test_mixed_versions(folder, options):
    tools = {**TOOLS, 'old': options.old_musterd}
    cluster = RollingCluster(folder, tools, LEASE_TTL)
    cluster.longest = OLD_DEFAULT
    try:
        for daemon in cluster.daemons.values():
            daemon.musterd = tools['old']
            daemon.start()
        if check(wait(cluster.accepted, 60), 'three old daemons elect a leader, and it acts'):
            Upgrade(cluster, {'old': tools['old'], 'new': tools['musterd']}, options).play()
        codes = [d.stop() for d in cluster.daemons.values()]
        check(codes == [0, 0, 0], f'SIGTERM stops all of them in order: {codes}')
        judge(cluster, tools, 'upgraded')
    finally:
        cluster.close()
