# SPDX-License-Identifier: Apache-2.0
"""Decides which tests a check runs, for tests/run-suites. tests/README.md describes the parts."""
import fnmatch
import itertools
import statistics
import sys
import textwrap
from collections.abc import Iterable
from pathlib import Path
from typing import NamedTuple

from build_directory import ROOT
from changed_files import BUG_STEPS, changed_bugs, changes
from related_steps import own_steps, related_steps

# A test belongs to the first of these that is among its markers, or else to the last.
PARTS = ('lint', 'release', 'slow', 'sanitizers', 'browser', 'ci', 'short')
MESON_MODULE = 'tests/meson_cases.py'
SECONDS_FILE = ROOT / 'tests/seconds.txt'
LISTED_SECONDS = 1.5  # for faster tests, that file has the mean of their module
UNLISTED_SECONDS = 0.3  # in a module without such a mean
UNLISTED_STEP_SECONDS = 600  # a Meson test of the long check, which should start early
REAL_TIME_WORKERS = 6

# The part `changed` has the tests of `ci` that match one of these, and fills what is left of CI.
ALWAYS_CHOSEN = ('scenarios', 'findings', '*/test_released_*.py', '*/test_patches.py',
                 '*/test_parts.py')
CI_BUDGET_SECONDS = 2 * 9 * 60  # two workers; the tenth minute is for starting them
PORTION_SECONDS = 15  # modules take turns, so that a long one does not crowd out the others
# The times of these Meson tests depend on the change and on caches, so measurements do not count.
# On a bare machine, the linters first fetch and compile their tools and the examples' libraries.
ALLOWANCES = {'lint-c': 50, 'lint-changed-scripts': 235, 'changed-known-bugs': 45,
              'changed-framework-bugs': 45}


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
        if self.step in ALLOWANCES:
            return ALLOWANCES[self.step]
        return self.seconds / REAL_TIME_WORKERS * 2 if self.is_real_time else self.seconds


def read_seconds(path: Path = SECONDS_FILE) -> dict[str, float]:
    lines = path.read_text().splitlines() if path.exists() else []
    try:
        return {name: float(seconds) for seconds, name in (line.split(' ', 1) for line in lines)}
    except ValueError as error:
        sys.exit(f'{path}: each line must have seconds and a test: {error}')


def expected_seconds(name: str, markers: frozenset[str], seconds: dict[str, float]) -> float:
    if name.startswith(MESON_MODULE) and 'release' in markers:
        return seconds.get(name, UNLISTED_STEP_SECONDS)
    return seconds.get(name, seconds.get(name.partition('::')[0], UNLISTED_SECONDS))


def format_seconds(seconds: dict[str, float]) -> str:
    lines, fast = {}, dict[str, list[float]]()
    for name, each in seconds.items():
        if each >= LISTED_SECONDS:
            lines[name] = f'{each:.0f}'
        else:
            fast.setdefault(name.partition('::')[0], []).append(each)
    lines |= {module: f'{statistics.mean(times):.2f}' for module, times in fast.items()}
    return ''.join(f'{lines[name]} {name}\n' for name in sorted(lines))


def by_step(cases: Iterable[Case]) -> dict[str, list[Case]]:
    steps: dict[str, list[Case]] = {}
    for case in cases:
        steps.setdefault(case.step, []).append(case)
    return steps


def total_cost(cases: Iterable[Case]) -> float:
    return sum(case.cost for case in cases)


def in_turns(steps: list[list[Case]]) -> list[list[Case]]:
    """Cuts the steps into portions, and gives the first of each, then the second, and so on."""
    columns = []
    for cases in steps:
        portions: list[list[Case]] = []
        for case in cases:
            if not portions or total_cost([*portions[-1], case]) > PORTION_SECONDS:
                portions.append([])
            portions[-1].append(case)
        columns.append(portions)
    return [portion for row in itertools.zip_longest(*columns) for portion in row if portion]


def wanted_portions(steps: dict[str, list[Case]], history: list[list[str]]) -> list[list[Case]]:
    """By change, the latest first: its own tests, its planted bugs, and the related tests."""
    bug_ages = {step: min(changed_bugs(directory, history).values(), default=None)
                for step, (directory, _) in BUG_STEPS.items()}
    left, portions = dict(steps), []
    for age, files in enumerate(history):
        own = [step for path in files for step in own_steps(path, left)]
        bugs = [step for step in bug_ages if bug_ages[step] == age]
        related = itertools.zip_longest(*(related_steps(path, left) for path in files))
        for names in own, bugs, [step for row in related for step in row]:
            portions += in_turns([left.pop(name) for name in names if name in left])
    return portions


def print_names(title: str, names: Iterable[str]) -> None:
    if text := ' '.join(names):
        print(f'{title}:', textwrap.fill(text, 100, initial_indent='  ', subsequent_indent='  ',
                                         break_on_hyphens=False), sep='\n')


def changed_part(cases: list[Case], history: list[list[str]]) -> list[Case]:
    """The part `changed`, for the result of `changes`. Prints what does not fit."""
    steps = by_step(case for case in cases if case.part == 'ci')
    chosen = [case for pattern in ALWAYS_CHOSEN for step in fnmatch.filter(steps, pattern)
              for case in steps.pop(step)]
    budget = CI_BUDGET_SECONDS - total_cost(
        [*chosen, *(case for case in cases if case.part in ('short', 'lint'))])
    if budget <= 0:
        print(f'the tests that CI always runs exceed its budget by {-budget:.0f} s; '
              'mark some short tests as `ci`')
    left_out = []
    for portion in wanted_portions(steps, history):
        if total_cost(portion) <= budget:
            chosen += portion
            budget -= total_cost(portion)
        else:
            left_out += portion
    print_names('related tests that do not fit, or only in part (tools/test ci --step=NAME)',
                sorted(by_step(left_out).keys() - BUG_STEPS))
    for step, (directory, most) in BUG_STEPS.items():
        planted = most if step in by_step(chosen) else 0
        print_names(f'bugs of {directory} in changed files that do not fit',
                    list(changed_bugs(directory, history))[planted:])
    return chosen


def rotating_steps(cases: list[Case]) -> dict[str, list[Case]]:
    """The steps of the long check that are not in the release gate."""
    return by_step(case for case in cases if case.part == 'release' and 'gate' not in case.markers)


def select(cases: list[Case], parts: set[str], steps: list[str]) -> list[Case]:
    """The cases of these parts, in their order; with `steps`, only those. Exits at a wrong step."""
    changed = set(changed_part(cases, changes())) if 'changed' in parts else set()
    chosen = [case for case in cases if case.part in parts or case in changed
              or 'gate' in parts & case.markers]
    if unknown := set(steps) - set(by_step(chosen)):
        sys.exit(f'there is no step {", ".join(sorted(unknown))}; these parts have:\n' +
                 '\n'.join(by_step(chosen)))
    if steps:
        return [case for case in chosen if case.step in steps]
    return [case for case in chosen if 'subset' not in case.markers or 'slow' not in parts]
