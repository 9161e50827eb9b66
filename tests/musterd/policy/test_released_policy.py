# SPDX-License-Identifier: Apache-2.0
"""The example policy of 0.6.0 compiles unchanged, and takes over what its daemons have left."""
import gzip
import subprocess

import pytest

from build_directory import BUILD
from installed_prefix import install
from live_checks import wait
from policy_cluster import DRAIN, PolicyCluster, replay
from releases import RELEASED, extract

pytestmark = [pytest.mark.ci, pytest.mark.uninstrumented('b_sanitize', 'b_coverage'),
              pytest.mark.needs('musterd', 'musterctl'), pytest.mark.xdist_group('policy-0.6.0')]

STATE = RELEASED / '0.6.0/policy-state.tar.gz'
RECORDINGS = RELEASED / '0.6.0/policy-recordings'
KEYS = DRAIN.replace('restart: 500ms', 'restart: 1h')


@pytest.fixture(scope='module')
def example(tmp_path_factory):
    """Built as released, and then without its planted bug, as the recorded daemons were."""
    if not any(BUILD.glob('packaging/libmuster.[sd]*')):
        pytest.skip('the build is configured without the shared library')
    install(tmp_path_factory.mktemp('installed'))
    path = extract('0.6.0', tmp_path_factory.mktemp('old'), 'examples/policy') / 'examples/policy'
    subprocess.run('make CFLAGS="-Wall -Werror" && cp drain-sim unchanged-sim && '
                   'sed -i /BUG/d drain.c && make -B', shell=True, cwd=path, check=True)
    return path


def test_its_scenario_passes(example):
    subprocess.run(['./unchanged-sim', 'run', 'drain.yaml', '--strict'], cwd=example, check=True)


def test_its_recordings_and_traces_replay(example, tmp_path):
    packed = [*RECORDINGS.iterdir(), RELEASED / '0.6.0/policy-cancelled-grant.jsonl.gz']
    for path in packed:
        (tmp_path / path.stem).write_bytes(gzip.decompress(path.read_bytes()))
    done = replay(example / 'drain-sim', *tmp_path.iterdir())
    assert done.returncode == 0 and done.stdout.count('identical') == len(packed) > 4


@pytest.mark.realtime
def test_its_state_opens(example, folder):
    cluster = PolicyCluster(folder)
    try:
        subprocess.run(['tar', '-xf', STATE, '-C', folder], check=True)
        cluster.set_health('n1', failed=1)  # with an empty state, it would come first
        cluster.start(KEYS, program=example / 'draind')
        assert wait(lambda: cluster.drained() == ['n2'], 40)
        assert wait(lambda: cluster.logged('action_skipped', 'restart for n2'), 40)  # its cooldown
        cluster.set_health('n2')
        assert wait(lambda: 'drain n1' in cluster.actions(), 40)
        # The stored cooldown of an hour may have run out since the state was written.
        before = cluster.actions()[:cluster.actions().index('drain n1')]
        assert before in (['undrain n2'], ['restart n2', 'undrain n2'])
        assert 'undrain n3' not in cluster.actions()
    finally:
        cluster.close()
