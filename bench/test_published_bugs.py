# SPDX-License-Identifier: Apache-2.0
"""The benchmark of published bugs still fits the consensus suite, which it builds on."""
import json
import subprocess

import pytest

from build_directory import ROOT

BUGS = ROOT / 'bench/published'


@pytest.mark.parametrize('patch', sorted(BUGS.glob('*/*.patch')), ids=lambda path: path.parent.name)
def test_a_patch_applies_to_its_node(patch):
    library = json.loads(patch.with_name('bug.json').read_text())['buggy'][0]
    subprocess.run(['patch', '--dry-run', '-fp1', '-i', patch],
                   cwd=ROOT / 'examples/consensus' / library, check=True)
