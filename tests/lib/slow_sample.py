# SPDX-License-Identifier: Apache-2.0
"""Chooses a few minutes of the slow tests. The same committed sources get the same tests."""
import random
import shutil
import statistics
import subprocess
import sys
from collections.abc import Iterable
from pathlib import Path

from suite_lanes import PYTEST_EMPTY, ROOT, Result, meson_tests

BUDGET_SECONDS = 240  # of all chosen tests together; a longer test is never chosen
FUNCTION_SECONDS = 30  # for the parameters of one function, of which it takes at least one
UNMEASURED_SECONDS = 60
COSTS = ROOT / 'tests/slow-seconds.txt'
NIGHTLY = ROOT / 'tests/nightly-seconds.txt'  # single cases, which this takes out of the part `ci`


def read_costs(path: Path) -> dict[str, float]:
    lines = path.read_text().splitlines() if path.exists() else []
    try:
        return {name: float(seconds) for name, seconds in (line.rsplit(' ', 1) for line in lines)}
    except ValueError as error:
        sys.exit(f'{path}: each line must have a test and its seconds: {error}')


def slow_python_tests() -> list[str]:
    done = subprocess.run([sys.executable, '-m', 'pytest', '--collect-only', '-q', '-m',
                           '(slow or nightly) and not tooling'],
                          cwd=ROOT, text=True, capture_output=True)
    if done.returncode not in (0, PYTEST_EMPTY):
        sys.exit(f'cannot list the slow tests:\n{done.stdout}{done.stderr}')
    return [line for line in done.stdout.partition('\n\n')[0].splitlines() if '.py::' in line]


def by_function(names: Iterable[str]) -> dict[str, list[str]]:
    groups: dict[str, list[str]] = {}
    for name in sorted(names):
        groups.setdefault(name.partition('[')[0], []).append(name)
    return groups


def format_costs(results: list[Result]) -> str:
    """Lines for COSTS: a Meson test or a Python function, and the mean seconds of one case."""
    seconds = {result.name: result.seconds for result in results}
    return ''.join(f'{function} {statistics.mean(seconds[name] for name in names):.1f}\n'
                   for function, names in by_function(seconds).items())


def choose(names: Iterable[str], costs: dict[str, float], seed: str) -> list[str]:
    rng, groups = random.Random(seed), by_function(names)
    chosen, left = [], float(BUDGET_SECONDS)
    for function in rng.sample(list(groups), len(groups)):
        cases = groups[function]
        usual = costs.get(function, UNMEASURED_SECONDS)
        cost = max(statistics.mean(costs.get(case, usual) for case in cases), 1)
        if cost > left:
            continue
        count = int(min(len(cases), max(FUNCTION_SECONDS // cost, 1), left // cost))
        chosen += rng.sample(cases, count)
        left -= count * cost
    return sorted(chosen)


def slow_sample(build: Path) -> list[str]:
    """Names for `run_parts`. All copies that are not Git clones get the same ones."""
    tree = subprocess.run('git rev-parse HEAD:', shell=True, cwd=ROOT, text=True,
                          capture_output=True).stdout
    costs = read_costs(COSTS) | read_costs(NIGHTLY)
    tests = meson_tests(build, {'slow'})
    return [name for name in choose([*tests, *slow_python_tests()], costs, tree)
            if 'conda' not in tests.get(name, ()) or shutil.which('micromamba')]
