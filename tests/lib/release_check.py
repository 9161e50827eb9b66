# SPDX-License-Identifier: Apache-2.0
"""Runs parts of the test suite in steps, and remembers which have passed on the same sources."""
import contextlib
import json
import os
import re
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import NamedTuple

from slow_sample import format_costs, slow_python_tests
from suite_lanes import ROOT, having, meson_tests, print_summary, run_parts

WHOLE_PARTS = ('short', 'lint', 'ci', 'nightly', 'browser', 'sanitizers')  # each is one step


class Step(NamedTuple):
    part: str
    only: str = ''  # a Meson test or a Python module

    def __str__(self) -> str:
        return ': '.join(filter(None, self))


class Outcome(NamedTuple):
    passed: int
    failed: int
    seconds: float
    reason: str  # of the first failure


def source_version() -> str:
    """The hash of the tree that `git add -A; git commit` would record."""
    with tempfile.TemporaryDirectory() as directory:
        env = {**os.environ, 'GIT_INDEX_FILE': f'{directory}/index'}
        done = subprocess.run('git read-tree HEAD && git add -A && git write-tree', shell=True,
                              cwd=ROOT, env=env, text=True, capture_output=True)
    if done.returncode != 0:
        sys.exit(f'the release check needs a Git clone: {done.stderr.strip()}')
    return done.stdout[:12]


def list_steps(build: Path, parts: set[str]) -> list[Step]:
    steps = [Step(part) for part in WHOLE_PARTS if part in parts]
    if 'slow' in parts:
        steps += sorted({Step('slow', name.partition('::')[0]) for name in slow_python_tests()})
    steps += [Step(part, name) for part in ('slow', 'release') if part in parts
              for name in meson_tests(build, {part})]
    shard = re.fullmatch(r'([1-9]\d*)/(\d+)', os.getenv('MUSTER_TEST_SHARD') or '1/1')
    if not shard or int(shard[1]) > int(shard[2]):
        sys.exit('MUSTER_TEST_SHARD must have the form I/N, such as 2/3')
    slow = [step for step in steps if step.part == 'slow'][int(shard[1]) - 1::int(shard[2])]
    return [step for step in steps if step.part != 'slow' or step in slow]


def run_step(build: Path, step: Step, log: Path) -> Outcome:
    print(f'== {step}', flush=True)
    start = time.monotonic()
    results = run_parts(build, {step.part}, [step.only] if step.only else [])
    if step.part == 'slow':
        log.with_suffix('.seconds').write_text(format_costs(having('passed', results)))
    with log.open('w') as file, contextlib.redirect_stdout(file):
        print_summary(results)
    problems = [f'{each.name} ({each.reason})' for each in having('failed', results)]
    problems += [] if results else ['no test ran']
    return Outcome(len(having('passed', results)), len(problems), time.monotonic() - start,
                   ''.join(problems[:1]))


def print_table(steps: list[Step], outcomes: dict[str, Outcome]) -> None:
    width = max(len(str(step)) for step in steps)
    print(f'\n{"Step":{width}}  Passed  Minutes  Result')
    for name in map(str, steps):
        if not (each := outcomes.get(name)):
            print(f'{name:{width}}  {"":15}  not run')
            continue
        result = (f'{each.failed} failed, first {each.reason}' if each.failed else
                  'passed' if each.passed else 'not applicable')
        print(f'{name:{width}}  {each.passed:6}  {each.seconds / 60:7.1f}  {result}')


def read_outcomes(state: Path) -> dict[str, Outcome]:
    try:
        return {name: Outcome(*fields) for name, fields in json.loads(state.read_text()).items()}
    except FileNotFoundError:
        return {}
    except (ValueError, TypeError, AttributeError) as error:
        sys.exit(f'{state} is damaged ({error}); delete it to start again')


def check_release(build: Path, parts: set[str]) -> bool:
    """Returns whether all steps have passed. Prints their table, even if it is interrupted."""
    version, steps = source_version(), list_steps(build, parts)
    state = build / 'release-check' / version / 'results.json'
    state.parent.mkdir(parents=True, exist_ok=True)
    outcomes = read_outcomes(state)
    try:
        for step in steps:
            if str(step) in outcomes and not outcomes[str(step)].failed:
                continue
            log = state.with_name(f'{(step.only or step.part).replace("/", "-")}.log')
            outcome = run_step(build, step, log)
            if source_version() != version:
                sys.exit(f'the sources changed during "{step}"; see `git status`, and start again')
            outcomes[str(step)] = outcome
            state.with_suffix('.tmp').write_text(json.dumps(outcomes))
            state.with_suffix('.tmp').replace(state)
    finally:
        print_table(steps, outcomes)
        print(f'logs: {state.parent}')
    passed = sum(outcomes[str(step)].passed for step in steps)
    failed = sum(outcomes[str(step)].failed for step in steps)
    print(f'{passed} passed, {failed} failed')
    return passed > 0 and failed == 0
