# SPDX-License-Identifier: Apache-2.0
"""Policies take over the state directories of every release, and the last one's compile."""
import json
import subprocess

import pytest

from build_directory import BUILD
from live_checks import wait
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
    ('0.9.0', 'subject', 'n1', COMMANDS)], ids=['0.7.0', '0.8.0', '0.9.0'])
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
def test_the_failover_example_remembers_its_failover(cluster):
    restore(cluster, '0.9.0/failover-state.tar.gz')
    for name, writable, streaming in ('n1', 0, 0), ('n2', 0, 1), ('n3', 1, 0):
        (cluster.path / f'{name}.json').write_text(json.dumps({
            'system': {'status': 'FAILED' if name == 'n1' else 'HEALTHY'},
            'numbers': {'position': 500, 'writable': writable, 'streaming': streaming}}))
    actions = dict.fromkeys(['fence', 'promote', 'follow'],
                            {'runs_on': 'subject', 'cooldown_per': 'member'})
    cluster.start(f'policy: {{name: failover}}\nrecovery_actions: {json.dumps(actions)}\n')
    leader = wait(cluster.leader, 40)
    state = wait(lambda: json.loads(cluster.status(leader, '--json'))['policy']['state'], 40)
    assert not state['lost']
    assert {name: fields['stage'] for name, fields in state['members'].items()} == {
        'n1': 'fenced', 'n2': 'standby', 'n3': 'primary'}
