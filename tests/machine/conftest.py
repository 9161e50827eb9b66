# SPDX-License-Identifier: Apache-2.0
"""One machine for all tests of tools/test-machine."""
import contextlib
import os
import shutil
import subprocess
from pathlib import Path

import pytest

from build_directory import ROOT
from emulated_machine import Machine


def release_file(variable, pattern):
    found = list(Path(os.environ[variable]).glob(pattern))
    assert len(found) == 1, f'{os.environ[variable]} must have one {pattern}; see tools/release'
    return found[0]


@pytest.fixture(scope='session')
def machine(tmp_path_factory):
    share = tmp_path_factory.mktemp('machine') / 'share'
    shutil.copytree(ROOT / 'tests/programs/docker', share / 'probe')
    for name in 'muster', 'musterd':
        shutil.copy(release_file('MUSTER_RELEASE', f'{name}_*.deb'), share / f'{name}.deb')
    shutil.copy(release_file('MUSTER_LAST_RELEASE', 'musterd_*.deb'), share / 'last-musterd.deb')
    for archive, *paths in (('muster-*-linux-*.tar.gz', '*/bin/muster'),
                            ('muster-*.?.tar.gz', '*/packaging/container', '*/docs')):
        subprocess.check_call(['tar', '-xf', release_file('MUSTER_RELEASE', archive), '-C', share,
                               '--strip-components=1', '--wildcards', *paths])
    with contextlib.closing(Machine(share)) as booted:
        yield booted
