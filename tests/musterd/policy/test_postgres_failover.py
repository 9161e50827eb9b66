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
export PGPASSWORD=test
{' '.join(AS_USER)} sh postgres.sh || exit
echo "$MUSTER_ACTION $MUSTER_SUBJECT" >>actions
while [ -e "hold-$MUSTER_ACTION" ]; do sleep 0.05; done
"""
PROBE = """#!/bin/sh
cd "$(dirname "$0")"
export PGPASSWORD=test
[ ! -e "sick-$NODE" ] && exec sh postgres.sh health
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
        (self.path / 'probe').write_text(PROBE)
        if AS_USER:
            os.chown(folder, NOBODY.pw_uid, NOBODY.pw_gid)
        self.daemons['witness'] = Daemon(self, 'witness')
        self.daemons['witness'].musterd = TOOLS['musterd']
        self.servers = {}
        self.lock = threading.Lock()  # for `servers`
        self.writes = {}  # by row, the database that has acknowledged it
        self.is_over = threading.Event()
        self.threads = [threading.Thread(target=self.restart_servers)]

    def script(self, node, *words, **options):
        return subprocess.Popen([*AS_USER, 'sh', 'postgres.sh', *words], cwd=self.path, text=True,
                                env={**os.environ, 'NODE': node, 'PGPASSWORD': 'test'},
                                stderr=self.errors, **options)

    def sql(self, node, statement):
        return self.script(node, 'sql', statement, stdout=subprocess.PIPE).communicate()[0].strip()

    def rows(self, node):
        return set(map(int, self.sql(node, 'TABLE orders').split()))

    def start_server(self, node):
        with self.lock:
            self.servers[node] = self.script(node, 'run')

    def stop_server(self, node, how=signal.SIGQUIT):
        with self.lock:
            server = self.servers.pop(node)
        server.send_signal(how)
        server.wait()

    def restart_servers(self):
        """As a service manager does."""
        while not self.is_over.wait(1):
            with self.lock:
                for node, server in self.servers.items():
                    if server.poll() is not None:
                        self.servers[node] = self.script(node, 'run')

    def write(self, node):
        for row in itertools.count(NODES.index(node), len(NODES)):
            if self.is_over.wait(0.2):
                return
            if self.sql(node, f'INSERT INTO orders VALUES ({row}) RETURNING 1'):
                self.writes[row] = node

    def start_clients(self):
        for node in NODES:
            self.threads.append(threading.Thread(target=self.write, args=[node]))
            self.threads[-1].start()

    def launch(self):
        self.threads[0].start()
        for node in NODES:
            (self.path / f'{node}.port').write_text(f'{free_port()}\n')
            assert self.script(node, 'init', 'n1').wait(PATIENCE) == 0
            self.start_server(node)
        assert wait(lambda: self.sql('n1', 'SHOW transaction_read_only') == 'off', PATIENCE)
        self.sql('n1', 'CREATE TABLE orders (id int)')
        for name, daemon in self.daemons.items():
            keys = ('witness: true\nbootstrap: true\n'
                    'recording: witness.jsonl' if name == 'witness' else
                    'include: failoverd.yaml\n'
                    f'health: {{command: [sh, {self.path}/probe]}}\n'
                    f'actions: {{default: [muster-fence, --state, {self.path}/fence-{name}, --, '
                    f'{self.path}/act]}}')
            Path(daemon.config).write_text(COMMON.format(node=name, port=self.master.port) + keys)
            self.start_daemon(name)
        assert wait(lambda: self.state() == 'n1.stage=primary', PATIENCE)

    def start_daemon(self, name):
        self.environment['NODE'] = name
        self.daemons[name].start()

    def state(self):
        return ([{}] + self.logged('policy_state'))[-1].get('text', '')

    def close(self):
        self.is_over.set()
        for hold in self.path.glob('hold-*'):
            hold.unlink()
        super().close()
        for node in list(self.servers):
            self.stop_server(node)
        for thread in filter(threading.Thread.is_alive, self.threads):
            thread.join()


@pytest.fixture
def cluster(folder):
    if not any(Path('/usr/lib/postgresql').glob('*/bin/postgres')):
        pytest.skip('needs postgresql')
    cluster = Databases(folder)
    yield cluster
    cluster.close()


def without_repeats(items):
    return [item for item, _ in itertools.groupby(items)]


@pytest.mark.parametrize('interrupted', [[], ['fence', 'promote']], ids=['calm', 'leaders-killed'])
def test_failover(cluster, interrupted):
    def runs(action):
        return [line.split()[1] for line in cluster.actions() if line.startswith(action)]

    cluster.launch()
    cluster.start_clients()
    assert wait(lambda: len(cluster.writes) > 3, PATIENCE)
    for action in interrupted:
        (cluster.path / f'hold-{action}').touch()

    # Only its probe fails, so the primary takes writes until its standbys are fenced.
    (cluster.path / 'sick-n1').touch()
    for action in interrupted:
        assert wait(lambda: runs(action), PATIENCE)
        leader = wait(cluster.leader, PATIENCE)
        cluster.daemons[leader].kill()
        assert wait(cluster.leader, PATIENCE)  # three of four votes, so with the witness
        (cluster.path / f'hold-{action}').unlink()
        cluster.start_daemon(leader)

    assert wait(lambda: set(cluster.writes.copy().values()) - {'n1'}, PATIENCE)
    (cluster.path / 'sick-n1').unlink()
    primary, = set(runs('promote'))
    assert wait(lambda: cluster.state() == f'{primary}.stage=primary', PATIENCE)
    writes = cluster.writes.copy()
    assert without_repeats(writes.values()) == ['n1', primary]
    assert all(len(runs(action)) > len(set(runs(action))) for action in interrupted)
    assert wait(lambda: all(cluster.rows(node) >= set(writes) for node in NODES), PATIENCE)
    cluster.stop_and_replay()


def test_a_stale_standby_that_returns_first_is_not_promoted(cluster):
    cluster.launch()
    cluster.stop_server('n2', signal.SIGINT)
    assert cluster.sql('n1', 'INSERT INTO orders SELECT generate_series(1, 100) RETURNING 1')
    cluster.stop_server('n1')
    cluster.stop_server('n3')
    cluster.start_server('n2')
    assert wait(lambda: 'waiting=standby_not_answering' in cluster.state(), PATIENCE)
    assert wait(lambda: cluster.sql('n2', 'SELECT 1'), PATIENCE) and not cluster.rows('n2')
    cluster.start_server('n3')
    assert wait(lambda: 'n3.stage=primary' in cluster.state(), PATIENCE)
    cluster.start_server('n1')
    assert wait(lambda: cluster.state() == 'n3.stage=primary', PATIENCE)
    assert [len(cluster.rows(node)) for node in NODES] == [100] * 3
    assert 'promote n2' not in cluster.actions()
