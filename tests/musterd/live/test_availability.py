# SPDX-License-Identifier: Apache-2.0
"""The singleton service of real daemons through faults of a real Redis, with the default times."""
import json
import subprocess
import time
from pathlib import Path

import pytest

from cluster import SHORT_TIMES, Cluster, Daemon, Redis, Relay
from live_checks import TOOLS, wait

pytestmark = [pytest.mark.ci, pytest.mark.realtime, pytest.mark.needs('musterctl')]

CONFIG = '''
node: {node}
members: [{members}]
bootstrap: all
state: {node}
store: {{host: 127.0.0.1, port: {port}, password: secret}}
recording: {node}.jsonl
'''
SERVICE = 'while_leading: [sleep, "600"]\n'


class Voters(Cluster):
    """The last one is a witness. Each has its own way to Redis."""

    def __init__(self, folder, count):
        super().__init__(folder, TOOLS, store='unused')
        self.master = Redis(folder, 'master').start()
        self.replica = Redis(folder, 'other').start()
        self.daemons = {f'n{i}': Daemon(self, f'n{i}') for i in range(1, count + 1)}
        self.relays = {name: Relay(self.master.port) for name in self.daemons}
        self.witness, self.minority = f'n{count}', count // 2

    def write(self, name, keys):
        Path(self.daemons[name].config).write_text(CONFIG.format(
            node=name, members=', '.join(self.daemons), port=self.relays[name].port) + keys)

    def count(self, event, node=None):
        return sum(e['event'] == event and node in (None, e['node']) for e in list(self.events))

    def ctl(self, name, *words):
        return run(TOOLS['musterctl'], '--api', Path(self.folder, name), *words)

    def await_spare(self, count):
        def spare():
            time.sleep(0.2)
            return json.loads(self.ctl(self.leader(), 'status', '--json').stdout)['voters_spare']
        assert wait(lambda: self.leader() and spare() == count, 60)


def run(*words):
    return subprocess.run(words, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                          check=False)


@pytest.fixture
def cluster(folder, request):
    voters = Voters(folder, request.param)
    yield voters
    voters.close()


@pytest.mark.parametrize('cluster', [3, pytest.param(5, marks=pytest.mark.slow)], indirect=True)
def test_service_stays_up(cluster):
    for name, daemon in cluster.daemons.items():
        role = 'witness: true\n' if name == cluster.witness else SERVICE
        cluster.write(name, role)
        daemon.start()
    cluster.await_spare(cluster.minority)
    leader = cluster.leader()
    assert f'{cluster.minority} more can fail' in cluster.ctl(leader, 'status').stdout
    assert 'is a witness' in cluster.ctl(leader, 'switchover', cluster.witness).stdout

    for restores, seconds in enumerate((1, 5), 1):
        cluster.master.kill()
        time.sleep(seconds)
        cluster.master.start()
        assert wait(lambda: cluster.count('record_restored') == restores)
        time.sleep(3.5)  # until the next renewal is confirmed

    followers = [name for name in cluster.daemons if name != leader]
    away, others = followers[:cluster.minority], followers[cluster.minority:]
    attempts = cluster.count('attempt_released')
    for name in away:
        cluster.relays[name].lead_to(cluster.replica.port)
    assert wait(lambda: cluster.count('attempt_released') > attempts, 60)
    for name in away:
        cluster.relays[name].lead_to(cluster.master.port)
    cluster.await_spare(cluster.minority)
    for name in others:
        cluster.daemons[name].kill()
    cluster.await_spare(0)
    assert (cluster.count('leader_lost'), cluster.count('program_started')) == (0, 1)

    for name in others:
        cluster.daemons[name].start()
    cluster.daemons[leader].kill()
    assert wait(lambda: cluster.count('program_started') == 2, 60)
    assert cluster.count('campaign', cluster.witness) == cluster.count('setting_differs') == 0
    assert all(d.stop() == 0 for d in cluster.daemons.values() if d.process)
    assert run(TOOLS['muster'], 'replay', *Path(cluster.folder).glob('n*.jsonl')).returncode == 0


@pytest.mark.parametrize('cluster', [2], indirect=True)
@pytest.mark.parametrize('authority', ['', 'authority: store\n', 'authority: voters\n'])
def test_two_voters_start_only_if_they_state_their_authority(cluster, authority):
    cluster.write('n1', 'work_items: 1\n' + SHORT_TIMES + authority)
    daemon = cluster.daemons['n1']
    for done in (run(TOOLS['muster'], 'lint', daemon.config),
                 run(TOOLS['musterd'], '--config', daemon.config, '--check')):
        assert done.returncode == (0 if authority else 65)
        assert ('witness: true' in done.stdout) == (not authority)
    if authority:
        daemon.start()
        assert wait(lambda: cluster.count('two_voters'))
    else:
        assert run(TOOLS['musterd'], '--config', daemon.config).returncode == 65


@pytest.mark.parametrize('cluster', [3], indirect=True)
@pytest.mark.parametrize('keys, code, message', [
    ('restore_record: false', 0, "'restore_record' is ignored"),
    ('witness: true', 0, "does not run 'while_leading'"),
    ('witness: true\nvoters: 1', 65, 'needs another voter'),
    ('witness: true\nvoters: 2', 65, "one of the 'voters'"),
    ('witness: true\ncoordinator: {wire: astra}', 65, "'witness' needs Redis and 'wire: native'")])
def test_check_explains_the_keys(cluster, keys, code, message):
    cluster.write('n3', SERVICE + keys)
    done = run(TOOLS['musterd'], '--config', cluster.daemons['n3'].config, '--check')
    assert done.returncode == code and message in done.stdout


@pytest.mark.parametrize('cluster', [3], indirect=True)
def test_adding_a_witness_as_advised_keeps_a_leader(cluster):
    host = 'work_items: 1\n' + SHORT_TIMES
    change = 'electorate: {generation: 2, previous: [n1, n2]}\n'

    def check(name, keys):
        cluster.write(name, keys)
        return run(TOOLS['musterd'], '--config', cluster.daemons[name].config, '--check')

    for name in 'n1', 'n2':
        cluster.write(name, host + 'authority: store\n')
        config = Path(cluster.daemons[name].config)
        config.write_text(config.read_text().replace(', n3]', ']'))
        cluster.daemons[name].start()
    leader = wait(cluster.leader, 60)
    order = ['n2' if leader == 'n1' else 'n1', leader]
    for name in order:
        assert wait(lambda: check(name, host).returncode != 0)
        assert 'electorate: {generation: 2' in check(name, host).stdout
    assert "another 'cluster'" in check(leader, host + change + 'cluster: other\n').stdout

    assert check('n3', 'witness: true\n' + SHORT_TIMES + change).returncode == 0
    cluster.daemons['n3'].start()
    for name in order:
        assert check(name, host + change).returncode == 0
        assert cluster.daemons[name].stop() == 0
        cluster.daemons[name].start()
    assert wait(lambda: cluster.count('electorate_settled') >= 3, 60)
    cluster.await_spare(1)
    assert cluster.count('voter_unfit') == 0
