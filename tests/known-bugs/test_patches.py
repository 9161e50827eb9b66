# SPDX-License-Identifier: Apache-2.0
"""Planting the bugs takes minutes. This notices at once that a change has outdated one."""
import re
import subprocess

import pytest

from build_directory import ROOT

pytestmark = pytest.mark.ci


@pytest.mark.parametrize('directory', ['known-bugs', 'known-bugs/framework',
                                       'musterd/production/bugs'])
def test_every_patch_applies(directory):
    """With fuzz, a hunk or its reversal can land in another function."""
    patches = sorted((ROOT / 'tests' / directory).glob('*.patch'))
    outdated = [patch.name for patch in patches
                if subprocess.call(['patch', '--dry-run', '-sfp1', '-F0', '-i', patch], cwd=ROOT)]
    assert patches and outdated == []


def test_every_named_test_exists():
    for patch in ROOT.glob('tests/known-bugs/framework/*.patch'):
        path, *names = re.search(r'^# test: (\S+)', patch.read_text(), re.M)[1].split('::')
        defined = re.findall(r'(?:class|def) (\w+)', (ROOT / path).read_text())
        assert set(names) <= set(defined), patch.name
