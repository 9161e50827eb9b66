# SPDX-License-Identifier: Apache-2.0
"""Correct programs pass `--strict` with any combination of features. What a release passed fails
only if corrections.toml says why that pass was wrong. See tests/released/README.md."""
import os

import pytest

from feature_combinations import exit_code, names
from generated_scenarios import chance
from releases import CORRECTIONS, RELEASED, RELEASES

pytestmark = pytest.mark.ci

NAMES = list(names())
CORRECTED = {row['name'] for row in CORRECTIONS['combination']}
SEARCHES = [name for name in NAMES if '+' in name and not name.startswith('run')]
SLOW = set(SEARCHES) - set(chance('searches').sample(SEARCHES, 6))
RECORDS = {path.parent.name: {name: int(code) for code, name in
                              (line.split(' ', 1) for line in path.read_text().splitlines())}
           for path in sorted(RELEASED.glob('*/verdicts.txt'))}


def passed_by(name):
    return [release for release, codes in RECORDS.items() if codes.get(name) == 0]


@pytest.mark.parametrize('name', [
    pytest.param(name, marks=pytest.mark.slow if name in SLOW else []) for name in NAMES])
def test_verdict(project, name):
    project.program = os.getenv('MUSTER_RELEASED_PROGRAM', project.program)
    code = exit_code(project, name)
    if record := os.getenv('MUSTER_RECORD_VERDICTS'):
        with open(record, 'a') as file:
            print(code, name, file=file)
    assert code in ((1, 2) if name in CORRECTED else (0,)), f'it passed in {passed_by(name)}'


def test_the_last_release_has_recorded_its_verdicts_and_none_is_dropped():
    assert list(RELEASES)[-1] in RECORDS
    assert set().union(*RECORDS.values()) <= set(NAMES)


def test_a_correction_names_the_releases_that_passed():
    for row in CORRECTIONS['combination']:
        assert row['releases'] == passed_by(row['name']) != []
