# SPDX-License-Identifier: Apache-2.0
"""The failover example: three daemons and a witness, with a real PostgreSQL on each daemon."""
import itertools
import os
import pwd
import shutil
import signal
import subprocess
import threading
from pathlib import Path

import pytest

from build_directory import ROOT
from cluster import Daemon, free_port
from live_checks import TOOLS, wait
from policy_cluster import PolicyCluster

pytestmark = [pytest.mark.slow, pytest.mark.realtime, pytest.mark.needs('musterd', 'musterctl')]

NODES = 'n1', 'n2', 'n3'
PATIENCE = 90
NOBODY = pwd.getpwnam('nobody')
# PostgreSQL refuses to run as root.
AS_USER = (['setpriv', f'--reuid={NOBODY.pw_uid}', f'--regid={NOBODY.pw_gid}', '--clear-groups']
           if os.getuid() == 0 else [])
# A held action has had its effect, but its leader has no result yet.
ACTION = f"""#!/bin/sh
cd "$(dirname "$0")"
{' '.join(AS_USER)} sh postgres.sh || exit
echo "$MUSTER_ACTION $MUSTER_SUBJECT" >>actions
while [ -e "hold-$MUSTER_ACTION" ]; do sleep 0.05; done
"""
COMMON = """
node: {node}
members: [n1, n2, n3, witness]
voters: 4
state: {node}
store: {{host: 127.0.0.1, port: {port}, password: secret}}
lease_ttl: 4s
heartbeat_every: 500ms
"""


class Databases(PolicyCluster):
    def __init__(self, folder):
        super().__init__(folder)
        shutil.copytree(ROOT / 'examples/failover', folder, dirs_exist_ok=True)
        (self.path / 'act').write_text(ACTION)
        if AS_USER:
            os.chown(folder, NOBODY.pw_uid, NOBODY.pw_gid)
        self.daemons['witness'] = Daemon(self, 'witness')
        self.daemons['witness'].musterd = TOOLS['musterd']
        self.watchers = {}
        self.writes = []  # the database that took each write, in order
        self.is_over = threading.Event()
        self.client = threading.Thread(target=self.write_everywhere)

    def script(self, *words, **options):
        return subprocess.Popen([*AS_USER, 'sh', 'postgres.sh', *map(str, words)], cwd=self.path,
                                text=True, stderr=self.errors, start_new_session=True, **options)

    def sql(self, node, statement):
        return self.script('sql', node, statement, stdout=subprocess.PIPE).communicate()[0].strip()

    def write_everywhere(self):
        for node in itertools.cycle(NODES):
            if self.is_over.wait(0.05):
                return
            if self.sql(node, 'INSERT INTO orders VALUES (1) RETURNING 1'):
                self.writes.append(node)

    def launch(self):
        assert self.script('init', *(free_port() for _ in NODES)).wait() == 0
        self.sql('n1', 'CREATE TABLE orders (id int)')
        self.watchers = {node: self.script('watch', node) for node in NODES}
        self.client.start()
        for name, daemon in self.daemons.items():
            keys = ('witness: true\nbootstrap: true\nrestore_record: true\n'
                    'recording: witness.jsonl' if name == 'witness' else
                    'include: failoverd.yaml\n'
                    f'actions: {{default: [muster-fence, --state, {self.path}/fence, --, '
                    f'{self.path}/act]}}')
            Path(daemon.config).write_text(COMMON.format(node=name, port=self.master.port) + keys)
            self.start_daemon(name)

    def start_daemon(self, name):
        self.environment['NODE'] = name
        self.daemons[name].start()

    def stop_watching(self, node):
        watcher = self.watchers.pop(node)
        os.killpg(watcher.pid, signal.SIGKILL)
        watcher.wait()

    def stop_writing(self):
        self.is_over.set()
        if self.client.is_alive():
            self.client.join()

    def close(self):
        self.stop_writing()
        for hold in self.path.glob('hold-*'):
            hold.unlink()
        super().close()
        for node in list(self.watchers):
            self.stop_watching(node)
        for node in NODES:
            self.script('fence', env={**os.environ, 'MUSTER_SUBJECT': node}).wait()


@pytest.fixture
def cluster(folder):
    if not any(Path('/usr/lib/postgresql').glob('*/bin/postgres')):
        pytest.skip('needs postgresql')
    cluster = Databases(folder)
    yield cluster
    cluster.close()


def without_repeats(items):
    return [item for item, _ in itertools.groupby(items)]


@pytest.mark.parametrize('best, lagging, interrupted', [
    ('n2', 'n3', []), ('n3', 'n2', ['fence n1', 'promote n3'])], ids=['calm', 'leaders-killed'])
def test_failover(cluster, best, lagging, interrupted):
    def rows(node):
        return int(cluster.sql(node, 'SELECT count(*) FROM orders') or 0)

    cluster.launch()
    assert wait(lambda: cluster.logged('policy_state', 'n1.stage=primary'), PATIENCE)
    cluster.sql(lagging, "ALTER SYSTEM SET primary_conninfo = ''")
    cluster.sql(lagging, 'SELECT pg_reload_conf()')
    assert wait(lambda: rows(best) > rows(lagging) + 3, PATIENCE)
    holds = [cluster.path / f'hold-{action.split()[0]}' for action in interrupted]
    for hold in holds:
        hold.touch()

    # Only its health check fails, so the primary takes writes until it is fenced.
    cluster.stop_watching('n1')
    assert wait(lambda: cluster.set_health('n1', failed=1) or cluster.actions(), PATIENCE)
    for action, hold in zip(interrupted, holds):
        assert wait(lambda: action in cluster.actions(), PATIENCE)
        leader = wait(cluster.leader, PATIENCE)
        cluster.daemons[leader].kill()
        hold.unlink()
        assert wait(cluster.leader, PATIENCE)  # three of four votes, so with the witness
        cluster.start_daemon(leader)

    assert wait(lambda: f'follow {lagging}' in cluster.actions() and best in cluster.writes,
                PATIENCE)
    assert without_repeats(cluster.actions()) == ['fence n1', f'promote {best}',
                                                  f'follow {lagging}']
    assert all(cluster.actions().count(action) > 1 for action in interrupted)
    cluster.stop_writing()
    assert without_repeats(cluster.writes) == ['n1', best]
    assert wait(lambda: rows(lagging) == rows(best) >= len(cluster.writes), PATIENCE)
    cluster.stop_and_replay()
