# SPDX-License-Identifier: Apache-2.0
"""`muster explain` knows the names that summaries print."""
import re
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
# These only end a run whose result is discarded, or stand for a bug in muster.
INTERNAL = {'collected', 'inspected', 'snapshot', 'scenario', 'plan'}


def names_in(pattern, *globs):
    found = {name for glob in globs for path in ROOT.glob(glob)
             for name in re.findall(pattern, path.read_text())}
    assert found
    return found


@pytest.mark.ci
def test_it_knows_every_verdict_check_and_pattern(project):
    names = names_in(r'MUSTER_CAUSE_\w+,\s+"(\w+)"', 'sim/**/*.c', 'tools/muster/**/*.c')
    names |= names_in(r'add\(\s*x, MUSTER_CHECK_(?!NOTE)\w+, "(\w+)"',
                      'sim/judge/all_runs/check_rows.c')
    names |= names_in(r'\{"(\w+)", ', 'sim/trace/stored_failure.c', 'sim/fuzz/patterns.c')
    assert {'timeline', 'strict', 'expect_failure', 'checks', 'torn_write_xfs', 'burst'} <= names
    pages = set()
    for name in sorted(names - INTERNAL | {'service_failed', 'worker'}):
        said = project.passes('explain', name)
        assert said.startswith(f'{name} (')
        pages.update(re.findall(r"See 'muster docs (\S+)'", said))
    assert pages <= {page.stem for page in ROOT.glob('docs/**/*.md')}


def test_a_name_with_two_meanings_gets_both(project):
    said = project.passes('explain', 'isolation')
    assert 'isolation (safety' in said and 'isolation (column of the fault matrix)' in said
    assert 'A node is cut off' in said and 'the fault `partition`' in said


def test_a_misspelled_column_is_suggested(project):
    assert "did you mean 'reply_lost'" in project.exits([64], 'explain', 'reply_lsot')
