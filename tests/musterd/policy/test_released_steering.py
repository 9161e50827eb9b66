# SPDX-License-Identifier: Apache-2.0
"""Health numbers, labels and operator commands that 0.7.0 has stored still work."""
import gzip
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
def test_the_released_policy_compiles_and_its_recordings_replay(tmp_path, name):
    source = extract('0.7.0', tmp_path, SOURCES[name]) / SOURCES[name]
    program = build_simulator(BUILD, tmp_path / 'sim', name, source.read_text())
    packed = list((RELEASED / '0.7.0/policy-recordings' / name).iterdir())
    for path in packed:
        (tmp_path / path.stem).write_bytes(gzip.decompress(path.read_bytes()))
    done = replay(program, *tmp_path.glob('*.jsonl'))
    assert done.returncode == 0 and done.stdout.count('identical') == len(packed) >= 3


@pytest.mark.realtime
@pytest.mark.needs('musterd', 'musterctl')
def test_a_rollout_continues_with_the_remaining_zone(folder):
    cluster = PolicyCluster(folder)
    try:
        subprocess.run(['tar', '-xf', RELEASED / '0.7.0/policy-state.tar.gz', '-C', folder],
                       check=True)
        cluster.start('policy: {name: rolling, soak: 0s}\ncooldowns: {restart: 100ms}\n'
                      'labels: {n1: {zone: a}, n2: {zone: b}, n3: {zone: a}}\n')
        assert wait(cluster.actions, 40) == ['restart n2']
    finally:
        cluster.close()
