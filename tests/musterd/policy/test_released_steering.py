# SPDX-License-Identifier: Apache-2.0
"""Health numbers, labels, operator commands and delegations of earlier releases still work."""
import gzip
import json
import subprocess

import pytest

from build_directory import BUILD
from live_checks import wait
from policy_cluster import PolicyCluster, replay
from policy_program import build_simulator
from releases import RELEASED, extract

pytestmark = pytest.mark.ci

SOURCES = {'failover': 'examples/failover/failover.c',
           'rolling': 'tests/musterd/policy/rolling_policy.c'}


@pytest.mark.uninstrumented('b_sanitize', 'b_coverage')
@pytest.mark.parametrize('name', SOURCES)
@pytest.mark.parametrize('release', ['0.7.0', '0.8.0'])
def test_the_released_policy_compiles_and_its_recordings_replay(tmp_path, release, name):
    source = extract(release, tmp_path, SOURCES[name]) / SOURCES[name]
    program = build_simulator(BUILD, tmp_path / 'sim', name, source.read_text())
    packed = list((RELEASED / release / 'policy-recordings' / name).iterdir())
    for path in packed:
        (tmp_path / path.stem).write_bytes(gzip.decompress(path.read_bytes()))
    done = replay(program, *tmp_path.glob('*.jsonl'))
    assert done.returncode == 0 and done.stdout.count('identical') == len(packed) >= 3


@pytest.mark.realtime
@pytest.mark.needs('musterd', 'musterctl')
@pytest.mark.parametrize('release, runs_on, commands', [
    ('0.7.0', 'leader', []),
    ('0.8.0', 'subject', [('start', 'refused'), ('start', 'applied')])], ids=['0.7.0', '0.8.0'])
def test_a_rollout_continues_with_the_remaining_zone(folder, release, runs_on, commands):
    cluster = PolicyCluster(folder)
    try:
        subprocess.run(['tar', '-xf', RELEASED / release / 'policy-state.tar.gz', '-C', folder],
                       check=True)
        cluster.start('policy: {name: rolling, soak: 0s}\ncooldowns: {restart: 100ms}\n'
                      f'recovery_actions: {{restart: {{runs_on: {runs_on}}}}}\n'
                      'labels: {n1: {zone: a}, n2: {zone: b}, n3: {zone: a}}\n')
        assert wait(cluster.actions, 40) == ['restart n2']
        rows = json.loads(cluster.control('n2', 'history', '--kind', 'command', '--json')[1])
        assert [(row['action'], row['result']) for row in rows['history']] == commands
    finally:
        cluster.close()
