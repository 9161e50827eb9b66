# SPDX-License-Identifier: Apache-2.0
"""The scenarios of every release load. They come from the Git history."""
import re
import subprocess

import pytest

from build_directory import ROOT, built
from releases import RELEASES, extract

pytestmark = pytest.mark.ci

PROGRAMS = {'scenarios': 'tools/muster', 'tests/findings': 'tools/muster',
            'examples/scenarios': 'examples/token_ring',
            'examples/raft/scenarios': 'examples/raft/raft'}


@pytest.mark.parametrize('directory', PROGRAMS)
@pytest.mark.parametrize('release', RELEASES)
def test_scenarios_load(tmp_path, release, directory):
    extract(release, tmp_path, *PROGRAMS)
    paths = [path.relative_to(tmp_path) for path in (tmp_path / directory).rglob('*.yaml')
             if not path.name.endswith('.inc.yaml')]
    done = subprocess.run([built(PROGRAMS[directory]), 'lint', *paths], cwd=tmp_path, text=True,
                          capture_output=True)
    assert paths and done.returncode == 0, done.stderr


def test_every_earlier_release_is_listed():
    versions = re.findall(r'(?m)^## (\d+\.\d+\.\d+)', (ROOT / 'CHANGELOG.md').read_text())
    assert set(RELEASES) >= set(versions[1:]) > set()
