# SPDX-License-Identifier: Apache-2.0
"""Runs parts of the test suite in steps, and remembers which have passed with the same inputs."""
import contextlib
import json
import os
import re
import sys
import time
from pathlib import Path
from typing import NamedTuple

from slow_sample import format_costs, slow_python_tests
from step_inputs import current_commit, current_files, hash_inputs
from suite_lanes import having, meson_tests, print_summary, run_parts

WHOLE_PARTS = ('short', 'lint', 'ci', 'nightly', 'browser', 'sanitizers')  # each is one step
SAMPLE_OF = {'sanitizers': 'slow', 'nightly': 'slow', 'slow: known-bugs': 'release'}  # step: part
NEEDS = dict.fromkeys(('release-files', 'packages', 'machine'), 'build-release')  # for its files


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
    commit: str = ''
    inputs: str = ''  # their hash


def list_steps(build: Path, parts: set[str]) -> list[Step]:
    steps = [Step(part) for part in WHOLE_PARTS if part in parts]
    if 'slow' in parts:
        steps += sorted({Step('slow', name.partition('::')[0]) for name in slow_python_tests()})
    steps += [Step(part, name) for part in ('slow', 'release') if part in parts
              for name in meson_tests(build, {part})]
    steps = [step for step in steps if SAMPLE_OF.get(str(step)) not in parts]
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


def print_table(inputs: dict[Step, str], outcomes: dict[str, Outcome]) -> None:
    width = max(len(str(step)) for step in inputs)
    print(f'\n{"Step":{width}}  Passed  Minutes  Commit     Result')
    for step in inputs:
        if not (each := outcomes.get(str(step))):
            print(f'{step!s:{width}}  {"":26}  not run')
            continue
        result = (f'{each.failed} failed, first {each.reason}' if each.failed else
                  'outdated' if each.inputs != inputs[step] else
                  'passed' if each.passed else 'not applicable')
        print(f'{step!s:{width}}  {each.passed:6}  {each.seconds / 60:7.1f}  {each.commit:9}  '
              f'{result}')


def due_steps(inputs: dict[Step, str], outcomes: dict[str, Outcome]) -> list[Step]:
    """Failed steps come first, then new ones: a fix for one of them may outdate all others."""
    failed, new, outdated, current = range(4)
    rank = {}
    for step in inputs:
        last = outcomes.get(str(step))
        rank[step] = (new if not last else failed if last.failed else
                      outdated if last.inputs != inputs[step] else current)
    for step in inputs:
        needed = Step(step.part, NEEDS.get(step.only, step.only))
        if rank[needed] != current:
            rank[needed] = min(rank[needed], rank[step])
    return sorted((step for step in inputs if rank[step] != current), key=rank.__getitem__)


def read_outcomes(state: Path) -> dict[str, Outcome]:
    try:
        return {name: Outcome(*fields) for name, fields in json.loads(state.read_text()).items()}
    except FileNotFoundError:
        return {}
    except (ValueError, TypeError, AttributeError) as error:
        sys.exit(f'{state} is damaged ({error}); delete it to start again')


def check_release(build: Path, parts: set[str]) -> bool:
    """Returns whether all steps have passed. Prints their table, even if it is interrupted."""
    commit, files, steps = current_commit(), current_files(), list_steps(build, parts)
    inputs = {step: hash_inputs(step.only, files) for step in steps}
    state = build / 'release-check/results.json'
    state.parent.mkdir(parents=True, exist_ok=True)
    outcomes = read_outcomes(state)
    try:
        for step in due_steps(inputs, outcomes):
            log = state.with_name(f'{(step.only or step.part).replace("/", "-")}.log')
            outcome = run_step(build, step, log)
            if current_files() != files:
                sys.exit(f'the sources changed during "{step}"; see `git status`, and start again')
            outcomes[str(step)] = outcome._replace(commit=commit, inputs=inputs[step])
            state.with_suffix('.tmp').write_text(json.dumps(outcomes))
            state.with_suffix('.tmp').replace(state)
    finally:
        print_table(inputs, outcomes)
        print(f'logs: {state.parent}')
    passed = sum(outcomes[str(step)].passed for step in steps)
    failed = sum(outcomes[str(step)].failed for step in steps)
    print(f'{passed} passed, {failed} failed')
    return passed > 0 and failed == 0
