# SPDX-License-Identifier: Apache-2.0
"""Policies take over the state directories of every release, and the last one's compile."""
import contextlib
import json
import sqlite3
import subprocess

import pytest

from build_directory import BUILD
from live_checks import TOOLS, wait
from policy_cluster import DRAIN, PolicyCluster
from policy_program import build_simulator
from releases import LAST_RELEASE, RELEASED, assert_replays_or_names_release, extract, unpack

pytestmark = pytest.mark.ci

SOURCES = {'failover': 'examples/failover/failover.c',
           'rolling': 'tests/musterd/policy/rolling_policy.c'}
COMMANDS = [('start', 'refused'), ('start', 'applied')]


@pytest.mark.uninstrumented('b_sanitize', 'b_coverage')
@pytest.mark.parametrize('name', SOURCES)
def test_a_policy_of_the_last_release_compiles_and_reads_its_recordings(tmp_path, name):
    source = extract(LAST_RELEASE, tmp_path, SOURCES[name]) / SOURCES[name]
    program = build_simulator(BUILD, tmp_path / 'sim', name, source.read_text())
    recordings = list((unpack(LAST_RELEASE, tmp_path) / 'policy-recordings' / name).iterdir())
    assert len(recordings) >= 3
    for recording in recordings:
        assert_replays_or_names_release(program, recording, LAST_RELEASE)


@pytest.fixture
def cluster(folder):
    cluster = PolicyCluster(folder)
    yield cluster
    cluster.close()


def restore(cluster, archive):
    subprocess.run(['tar', '-xf', RELEASED / archive, '-C', cluster.path], check=True)


@pytest.mark.realtime
@pytest.mark.needs('musterd', 'musterctl')
def test_a_drain_continues(cluster):
    restore(cluster, '0.6.0/policy-state.tar.gz')
    cluster.set_health('n1', failed=1)  # with an empty state, it would come first
    cluster.start(DRAIN.replace('restart: 500ms', 'restart: 1h'))
    assert wait(lambda: cluster.drained() == ['n2'], 40)
    assert wait(lambda: cluster.logged('action_skipped', 'restart for n2'), 40)  # its cooldown
    cluster.set_health('n2')
    assert wait(lambda: 'drain n1' in cluster.actions(), 40)
    # The stored cooldown of an hour may have run out since the state was written.
    before = cluster.actions()[:cluster.actions().index('drain n1')]
    assert before in (['undrain n2'], ['restart n2', 'undrain n2'])
    assert 'undrain n3' not in cluster.actions()


@pytest.mark.realtime
@pytest.mark.needs('musterd', 'musterctl')
@pytest.mark.parametrize('release, runs_on, commanded, commands', [
    ('0.7.0', 'leader', 'n2', []), ('0.8.0', 'subject', 'n2', COMMANDS),
    ('0.9.0', 'subject', 'n1', COMMANDS), ('0.10.0', 'subject', 'n1', COMMANDS)],
    ids=['0.7.0', '0.8.0', '0.9.0', '0.10.0'])
def test_a_rollout_continues_with_the_remaining_zone(cluster, release, runs_on, commanded,
                                                     commands):
    restore(cluster, f'{release}/policy-state.tar.gz')
    cluster.start('policy: {name: rolling, soak: 0s}\ncooldowns: {restart: 100ms}\n'
                  f'recovery_actions: {{restart: {{runs_on: {runs_on}}}}}\n'
                  'labels: {n1: {zone: a}, n2: {zone: b}, n3: {zone: a}}\n')
    assert wait(cluster.actions, 40) == ['restart n2']
    rows = json.loads(cluster.control(commanded, 'history', '--kind', 'command', '--json')[1])
    assert [(row['action'], row['result']) for row in rows['history']] == commands


@pytest.mark.realtime
@pytest.mark.needs('musterd', 'musterctl')
@pytest.mark.parametrize('release, n2', [('0.9.0', ['standby']),
                                         ('0.10.0', ['stray', 'following', 'standby'])])
def test_the_failover_example_remembers_its_failover(cluster, release, n2):
    restore(cluster, f'{release}/failover-state.tar.gz')
    for name, writable, streaming in ('n1', 0, 0), ('n2', 0, 1), ('n3', 1, 0):
        (cluster.path / f'{name}.json').write_text(json.dumps({
            'system': {'status': 'FAILED' if name == 'n1' else 'HEALTHY'},
            'numbers': {'position': 500, 'writable': writable, 'streaming': streaming,
                        'commits': 1}}))
    actions = dict.fromkeys(['fence', 'promote', 'follow'],
                            {'runs_on': 'subject', 'cooldown_per': 'member'})
    cluster.start(f'policy: {{name: failover}}\nrecovery_actions: {json.dumps(actions)}\n')
    leader = wait(cluster.leader, 40)
    state = wait(lambda: json.loads(cluster.status(leader, '--json'))['policy']['state'], 40)
    assert not state['lost']
    stages = {name: fields['stage'] for name, fields in state['members'].items()}
    assert stages.pop('n2') in n2 and stages == {'n1': 'fenced', 'n3': 'primary'}


def claim(cluster, job, seconds):
    return json.loads(subprocess.check_output(
        ['curl', '-s', '--unix-socket', 'n1/api.sock', 'localhost/claim', '-d',
         json.dumps({'id': job, 'seconds': seconds})], cwd=cluster.path))


@pytest.mark.realtime
@pytest.mark.needs('musterd', 'musterctl')
@pytest.mark.parametrize('keeps_redis', [True, False])
def test_identity_orders_cron_jobs_and_history_survive(cluster, keeps_redis):
    def recovery(name):
        status = json.loads(cluster.status(name, '--json') or '{}').get('recovery', {})
        return [status.get(key) for key in ('phase', 'paused', 'dry_run')]

    restore(cluster, '0.10.0/orders-state.tar.gz')
    with contextlib.closing(sqlite3.connect(cluster.path / 'n1/history.db')) as history:
        assert history.execute('PRAGMA user_version').fetchone() == (2,)
    records = json.loads((RELEASED / '0.10.0/orders-redis.json').read_text())
    for key, value, ttl in records if keeps_redis else ():
        cluster.master.ask('SET', key, value, *(['PX', str(ttl)] if ttl > 0 else []))
    cluster.start('orchestrator: enhanced\nwork_items: 32\n', program=TOOLS['musterd'])
    assert wait(lambda: cluster.control('.', 'jobs')[0] == 0, 40)
    for name in cluster.daemons:
        assert wait(lambda: recovery(name) == ['SAFE_MODE', True, True], 40), recovery(name)
    assert wait(lambda: len(cluster.logged('cluster_identity')) == 3)
    assert {event['identity'] for event in cluster.logged('cluster_identity')} == {'0x5138d4e'}
    rows = json.loads(cluster.control('n1', 'history', '--kind', 'work', '--limit', '1000',
                                      '--json')[1])['history']
    assert [row['result'] for row in rows] == ['success'] * 100

    assert '100 of 100 places' in cluster.control('.', 'jobs')[1]
    assert claim(cluster, 'backup:15180:5000', 86400)['taken']
    assert claim(cluster, 'bill:15180:5000', 86400)['outcome'] == 'done'
    for job in 0, 1, 98:
        assert claim(cluster, f'migrate-{job}:83d600:d0', 8640000)['outcome'] == 'refused'
