# SPDX-License-Identifier: Apache-2.0
"""Decides which tests a check runs, for tests/run-suites. tests/README.md describes the parts."""
import fnmatch
import random
import subprocess
import sys
from collections.abc import Iterable
from pathlib import Path
from typing import NamedTuple

from build_directory import ROOT

# A test belongs to the first of these that is among its markers, or else to the last.
PARTS = ('lint', 'release', 'slow', 'sanitizers', 'browser', 'ci', 'short')
MESON_MODULE = 'tests/meson_cases.py'
SECONDS_FILE = ROOT / 'tests/seconds.txt'
LISTED_SECONDS = 1.5  # a faster test is not in that file
UNLISTED_SECONDS = 0.3
UNLISTED_STEP_SECONDS = 600  # a Meson test of the long check, which should start early
REAL_TIME_WORKERS = 6

# The part `sample` has the tests of `ci` that match one of these, and fills two budgets.
ALWAYS_SAMPLED = ('scenarios', 'findings', '*/test_released*.py', '*/test_patches.py',
                  '*/test_parts.py')
CHANGED_BUDGET_SECONDS = 120
RANDOM_BUDGET_SECONDS = 90
MODULE_BUDGET_SECONDS = 15  # of the random one, so that it reaches several modules


class Case(NamedTuple):
    id: str  # pytest's
    markers: frozenset[str]
    group: str  # cases with the same one run in order, in one worker
    seconds: float  # as last measured

    @property
    def part(self) -> str:
        return next((part for part in PARTS if part in self.markers), PARTS[-1])

    @property
    def module(self) -> str:
        return self.id.partition('::')[0]

    @property
    def step(self) -> str:
        """The name of a Meson test, or else the path of the module."""
        return self.id.partition('[')[2][:-1] if self.module == MESON_MODULE else self.module

    @property
    def is_real_time(self) -> bool:
        return 'realtime' in self.markers

    @property
    def cost(self) -> float:
        """Its share of a worker's time: several real-time tests sleep at once."""
        return self.seconds / REAL_TIME_WORKERS * 2 if self.is_real_time else self.seconds


def read_seconds(path: Path = SECONDS_FILE) -> dict[str, float]:
    lines = path.read_text().splitlines() if path.exists() else []
    try:
        return {name: float(seconds) for seconds, name in (line.split(' ', 1) for line in lines)}
    except ValueError as error:
        sys.exit(f'{path}: each line must have seconds and a test: {error}')


def unlisted_seconds(name: str, markers: frozenset[str]) -> float:
    is_long = name.startswith(MESON_MODULE) and 'release' in markers
    return UNLISTED_STEP_SECONDS if is_long else UNLISTED_SECONDS


def format_seconds(seconds: dict[str, float]) -> str:
    return ''.join(f'{seconds[name]:.0f} {name}\n' for name in sorted(seconds)
                   if seconds[name] >= LISTED_SECONDS)


def by_step(cases: Iterable[Case]) -> dict[str, list[Case]]:
    steps: dict[str, list[Case]] = {}
    for case in cases:
        steps.setdefault(case.step, []).append(case)
    return steps


def fill(cases: Iterable[Case], budget: float) -> list[Case]:
    """Takes each case that still fits, in this order."""
    taken = []
    for case in cases:
        if case.cost <= budget:
            taken.append(case)
            budget -= case.cost
    return taken


def random_sample(cases: list[Case], seed: str) -> list[Case]:
    """Several cases of a few steps, because the cases of a module share its set-up."""
    generator, steps = random.Random(seed), by_step(sorted(cases, key=lambda case: case.id))
    order = []
    for step in generator.sample(list(steps), len(steps)):
        first, *others = generator.sample(steps[step], len(steps[step]))
        order += [first, *fill(others, MODULE_BUDGET_SECONDS - first.cost)]
    return fill(order, RANDOM_BUDGET_SECONDS)


def git(*arguments: str) -> list[str]:
    """Empty without Git, or outside a clone."""
    try:
        return subprocess.run(['git', *arguments], cwd=ROOT, text=True,
                              capture_output=True).stdout.splitlines()
    except FileNotFoundError:
        return []


def changed_files() -> list[str]:
    """Those that have changed since the last release, the latest first."""
    release = (ROOT / 'tests/released/releases.txt').read_text().split()[-1]
    return list(dict.fromkeys([*git('ls-files', '--others', '--exclude-standard'),
                               *git('diff', '--name-only', 'HEAD'),
                               *git('log', '--format=', '--name-only', f'{release}..')]))


def sample(cases: list[Case]) -> list[Case]:
    """The part `sample`. The same commit gets the same tests."""
    steps = by_step(case for case in cases if case.part == 'ci')
    chosen = [case for pattern in ALWAYS_SAMPLED for step in fnmatch.filter(steps, pattern)
              for case in steps.pop(step)]
    changed = [case for path in changed_files() for case in steps.pop(path, [])]
    chosen += fill(changed, CHANGED_BUDGET_SECONDS)
    if left_out := by_step(case for case in changed if case not in chosen):
        print('changed modules with tests that only the full check has time for:', *left_out)
    return chosen + random_sample(sum(steps.values(), []), ''.join(git('rev-parse', 'HEAD:')))


def select(cases: list[Case], parts: set[str], steps: list[str]) -> list[Case]:
    """The cases of these parts, in their order; with `steps`, only those. Exits at a wrong step."""
    sampled = set(sample(cases)) if 'sample' in parts else set()
    chosen = [case for case in cases if case.part in parts or case in sampled]
    if unknown := set(steps) - set(by_step(chosen)):
        sys.exit(f'there is no step {", ".join(sorted(unknown))}; these parts have:\n' +
                 '\n'.join(by_step(chosen)))
    if steps:
        return [case for case in chosen if case.step in steps]
    return [case for case in chosen if 'subset' not in case.markers or 'slow' not in parts]
