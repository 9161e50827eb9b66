# SPDX-License-Identifier: Apache-2.0
"""The verdict, the budget and the stored results of compare-campaigns."""
import os
import subprocess
from pathlib import Path

import pytest

from build_directory import BUILD, ROOT
from campaign_comparison import BUDGET, compare
from campaign_subjects import FIXED_PAIRS, FIXED_PUBLISHED, PUBLISHED, Subject
from planted_bug import sources
from published_bug import BUGS, Bug, Campaign

FOUND, MISSED = Campaign(2, 5, 'recovery'), Campaign(60, 99)
CLEAN, ALARM = Campaign(10, 20), Campaign(10, 40, others=['recovery'])


def verdict(is_buggy: bool, old: Campaign, new: Campaign, rows: int = 1) -> int:
    return compare(['row'] * rows, lambda _: (Subject(is_buggy, 60, lambda: old),
                                              Subject(is_buggy, 60, lambda: new)))


@pytest.mark.parametrize('is_buggy, old, new, code', [
    (True, FOUND, FOUND, 0), (True, FOUND, MISSED, 1), (True, MISSED, FOUND, 0),
    (True, MISSED, MISSED, 0), (False, CLEAN, CLEAN, 0), (False, CLEAN, ALARM, 1),
    (False, ALARM, ALARM, 0), (False, ALARM, Campaign(10, 40, others=['finally']), 1)])
def test_only_a_regression_fails(is_buggy: bool, old: Campaign, new: Campaign, code: int) -> None:
    assert verdict(is_buggy, old, new) == code


def test_rates_are_compared(capsys: pytest.CaptureFixture[str]) -> None:
    verdict(False, CLEAN, Campaign(5, 30))
    assert 'inputs per CPU second: 3.00 times' in capsys.readouterr().out


def test_rows_beyond_the_budget_are_missing(capsys: pytest.CaptureFixture[str]) -> None:
    assert verdict(True, MISSED, MISSED, rows=20) == 2
    assert 0 < capsys.readouterr().out.count('missed in 60') * 60 <= BUDGET


def test_the_rows_exist() -> None:
    assert {f'pair/{name}' for name in FIXED_PAIRS} <= set(sources())
    assert all(Bug.load(BUGS / name).buggy for name in PUBLISHED)
    assert all(Bug.load(BUGS / name).fixed for name in FIXED_PUBLISHED)


@pytest.mark.ci
def test_a_build_is_measured_once(tmp_path: Path) -> None:
    def run() -> str:
        return subprocess.check_output(
            [ROOT / 'bench/compare-campaigns', BUILD, BUILD, 'pair/recovery-crash-loop'],
            env=os.environ | {'MUSTER_BENCH_CACHE': str(tmp_path)}, text=True)

    first = run()
    [stored] = tmp_path.rglob('result.json')
    written = stored.stat().st_mtime_ns
    assert 'new: 1 of 1 bugs found' in first
    assert run() == first and stored.stat().st_mtime_ns == written
