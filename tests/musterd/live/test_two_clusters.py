# SPDX-License-Identifier: Apache-2.0
"""A member of one real cluster is pointed at the Redis of another whose names are all the same."""
import contextlib
import os
import subprocess

import pytest

from cluster import Relay
from live_checks import TOOLS, wait
from rolling import RollingCluster

pytestmark = [pytest.mark.ci, pytest.mark.realtime]

LEASE_TTL = 2


@contextlib.contextmanager
def running(folder):
    os.mkdir(folder)
    with contextlib.closing(RollingCluster(folder, TOOLS, LEASE_TTL)) as cluster:
        for name in cluster.daemons:
            cluster.restart(name)
        assert cluster.wait_for_leader()
        assert wait(lambda: all(cluster.said('cluster_identity', name) for name in cluster.daemons))
        yield cluster


def ask(cluster, name, question):
    return subprocess.run([TOOLS['musterctl'], '--api', f'{cluster.folder}/{name}', question],
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                          timeout=30, check=False).stdout


def test_the_stranger_refuses_and_the_own_member_returns(folder):
    with running(f'{folder}/production') as production, running(f'{folder}/staging') as staging:
        stranger = staging.daemons['n2']
        assert stranger.stop() == 0 and production.daemons['n2'].stop() == 0
        joins = len(staging.said('joined', 'n2'))
        stranger.relay = Relay(production.master.port)
        stranger.set(store=f'{{host: 127.0.0.1, port: {stranger.relay.port}, password: secret}}')
        stranger.start()
        assert wait(lambda: staging.said('wrong_cluster', 'n2', text='another cluster'))
        assert wait(lambda: 'Redis     foreign' in ask(staging, 'n2', 'status'))
        for question in 'status', 'ready', 'why-not':
            answer = ask(staging, 'n2', question)
            assert "another cluster; correct 'store' or 'state'" in answer
        assert 'a restart with the right `store`' in answer and 'other process' not in answer
        assert production.restart('n2') and production.make_leader('n2')
        assert len(staging.said('joined', 'n2')) == joins
        assert not any(production.said('wrong_cluster', name) for name in production.daemons)


def test_a_stranger_with_other_names_gets_advice(folder):
    with running(f'{folder}/production') as production:
        stranger = production.daemons['n3']
        assert production.make_leader('n1') and stranger.stop() == 0
        stranger.set(node='x1', members='[x1]', state=f'{folder}/x1')
        stranger.start()
        told = wait(lambda: production.said('foreign_cluster', 'n3'))
        assert told['refuses'] and "correct 'store'" in told['advice']
