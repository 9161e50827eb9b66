# SPDX-License-Identifier: Apache-2.0
"""Runs a selection of the tests in a finished build, for tests/run-suites.

Two lanes run at once: one with a test per processor, and one for the real-time tests, which mostly
sleep. Each runs Meson's tests and pytest's, which write logs and JUnit reports to BUILD/meson-logs.
"""
import json
import os
import re
import signal
import subprocess
import sys
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import NamedTuple
from xml.etree import ElementTree

ROOT = Path(__file__).resolve().parents[2]
PROCESSORS = (len(os.sched_getaffinity(0)) if hasattr(os, 'sched_getaffinity')
              else os.cpu_count() or 2)
REAL_TIME_JOBS = 6
LOG_LINES = 200  # of each stream of a failed test
# A Meson test belongs to the first of these that is among its suites, or else to the last.
PARTS = ('lint', 'release', 'slow', 'nightly', 'sanitizers', 'browser', 'ci', 'short')
MARKERS = {'short': 'not ci and not slow', 'ci': 'ci and not slow and not nightly',
           'nightly': 'nightly', 'slow': 'slow or nightly'}
PYTEST_EMPTY = 5
PYTEST_ALL_SKIPPED = 77
PROGRESS = re.compile(r' *\d+/\d+ |.*\[ *\d+%\]$')


class Result(NamedTuple):
    name: str
    outcome: str  # passed, failed or skipped
    seconds: float = 0
    reason: str = ''
    output: str = ''


def tail(text: str) -> str:
    return ''.join(f'    {line}\n' for line in text.splitlines()[-LOG_LINES:])


def having(outcome: str, results: list[Result]) -> list[Result]:
    return [result for result in results if result.outcome == outcome]


def meson_results(line: bytes) -> list[Result]:
    """The result of a test, and of the cmocka cases in it that do not apply to this machine."""
    test = json.loads(line)
    output = tail(test.get('stdout') or '') + tail(test.get('stderr') or '')
    outcome = 'passed' if test['result'] in ('OK', 'EXPECTEDFAIL') else 'failed'
    reason = test['result']
    if reason == 'SKIP':
        outcome = 'failed' if os.getenv('MUSTER_TEST_NO_SKIPS') else 'skipped'
        reason = output.rstrip().rpartition('\n')[2].strip() or reason
    name = test['name'].rpartition(' / ')[2]
    cases = sorted(set(re.findall(r'\[  SKIPPED \] (\w+)$', output, re.M)))
    return [Result(name, outcome, test['duration'], reason, output),
            *(Result(f'{name}::{case}', 'skipped', 0, 'not applicable') for case in cases)]


def pytest_result(case: ElementTree.Element) -> Result:
    name = '::'.join([case.get('classname', ''), case.get('name', '')])
    name = re.sub(r'@[\w-]+$', '', name)  # xdist appends the group
    if parts := re.fullmatch(r'(.*?\.test_\w+)(?:\.(\w+))?::(.*)', name):  # as pytest takes it
        name = '::'.join(filter(None, [parts[1].replace('.', '/') + '.py', parts[2], parts[3]]))
    seconds = float(case.get('time', 0))
    for tag, outcome in ('failure', 'failed'), ('error', 'failed'), ('skipped', 'skipped'):
        if (found := case.find(tag)) is not None:
            return Result(name, outcome, seconds, found.get('message', '').split('\n')[0][:100],
                          ''.join(tail(child.text or '') for child in case))
    return Result(name, 'passed', seconds)


def meson_commands(build: Path) -> dict[str, list[str]]:
    return {test['name']: test['cmd']
            for test in json.loads((build / 'meson-info/intro-tests.json').read_bytes())}


def meson_tests(build: Path, parts: set[str]) -> dict[str, set[str]]:
    """The suites of each Meson test in these parts, by name, in the order in which they start."""
    tests = {test['name']: {suite.partition(':')[2] for suite in test['suite']}
             for test in json.loads((build / 'meson-info/intro-tests.json').read_bytes())}
    return {name: suites for name, suites in tests.items()
            if next((part for part in PARTS if part in suites), PARTS[-1]) in parts
            and 'pytest' not in suites and not ('sample' in suites and 'slow' in parts)}


class Lane:
    """Either the real-time tests of some parts, or their other tests."""

    def __init__(self, name: str, build: Path, parts: set[str], only: Sequence[str]) -> None:
        self.name, self.build, self.parts, self.only = name, build, parts, only
        selection = re.sub(r'\W+', '-', only[0])[:99] if only else '-'.join(sorted(parts))
        self.log = f'{name}-{selection}'  # steps of the release check run at the same time
        self.is_real_time = name == 'realtime'
        self.jobs = REAL_TIME_JOBS if self.is_real_time else PROCESSORS
        self.process: subprocess.Popen[str] | None = None
        self.is_stopped = False

    def execute(self, *command: str) -> tuple[int, str]:
        """Shows the lines that tell of progress. Returns the exit code and the other lines."""
        if self.is_stopped:
            raise InterruptedError
        if not self.is_real_time:  # other tests must not stall daemons in real time
            command = ('nice', *command)
        self.process = subprocess.Popen(command, cwd=ROOT, text=True, errors='replace',
                                        stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                                        stderr=subprocess.STDOUT)
        rest = ''
        for line in self.process.stdout or ():
            if PROGRESS.match(line) and not re.search('Summary of Failures|= FAILURES =', rest):
                print(f'{self.name:9}{line}', end='', flush=True)
            else:
                rest += line
        return self.process.wait(), rest

    def stop(self) -> None:
        self.is_stopped = True
        if self.process:  # each ends its tests at this signal
            is_pytest = "'pytest'" in str(self.process.args)
            self.process.send_signal(signal.SIGINT if is_pytest else signal.SIGTERM)

    def run_meson(self) -> list[Result]:
        names = [name for name, suites in meson_tests(self.build, self.parts).items()
                 if ('realtime' in suites) == self.is_real_time and name in (self.only or [name])]
        if not names:
            return []
        log = self.build / 'meson-logs' / f'{self.log}-all.json'
        log.unlink(missing_ok=True)
        status, rest = self.execute(
            'meson', 'test', '-C', str(self.build), '--no-rebuild', '--setup=all',
            f'--logbase={self.log}', f'--num-processes={self.jobs}', *names)
        lines = log.read_bytes().splitlines() if log.exists() else []
        results = [result for line in lines for result in meson_results(line)]
        if len(lines) != len(names) or status != 0 and not having('failed', results):
            reason = f'exit {status}, {len(lines)} results for {len(names)} test names'
            results.append(Result(f'meson, lane {self.name}', 'failed', 0, reason, tail(rest)))
        return results

    def run_pytest(self) -> list[Result]:
        markers = ' or '.join(MARKERS[part] for part in MARKERS if part in self.parts)
        modules = [name for name in self.only if '.py' in name]
        if not markers or self.only and not modules:
            return []
        pytest = [sys.executable, '-m', 'pytest', '-q', '--color=no', '-m',
                  f'({markers}) and not tooling and {"" if self.is_real_time else "not "}realtime']
        if self.is_real_time:  # spare its many workers the import of all other modules
            status, listed = self.execute(*pytest, '--collect-only', '-q', *modules)
            if status == PYTEST_EMPTY:
                return []
            if status == 0 and not modules:
                modules = re.findall(r'^(\S+\.py): \d+$', listed, re.M)
        log = self.build / 'meson-logs' / f'{self.log}-pytest.junit.xml'
        log.unlink(missing_ok=True)
        # `loadgroup` hands out one test at a time, so no worker is left with all the long ones.
        status, rest = self.execute(
            *pytest, f'--numprocesses={self.jobs}', '--dist=loadgroup', f'--junit-xml={log}',
            f'--timeout={3600 if "slow" in self.parts else 900}', '-o', 'junit_logging=out-err',
            '--max-worker-restart=0', *modules)  # a replaced worker can hang
        cases = ElementTree.parse(log).findall('.//testcase[@name]') if log.exists() else []
        results = list(map(pytest_result, cases))
        if status not in (0, PYTEST_EMPTY, PYTEST_ALL_SKIPPED) and not having('failed', results):
            results.append(Result(f'pytest, lane {self.name}', 'failed', 0, f'exit {status}',
                                  tail(rest)))
        return results


def run_parts(build: Path, parts: set[str], only: Sequence[str] = ()) -> list[Result]:
    """`only` names Meson tests, and Python modules or tests, in these parts."""
    lanes = [Lane(name, build, parts, only) for name in ('tests', 'realtime')]
    with ThreadPoolExecutor() as pool:
        try:
            results: list[Result] = sum(
                pool.map(lambda lane: lane.run_meson() + lane.run_pytest(), lanes), [])
        finally:
            for lane in lanes:
                lane.stop()
    return results + [Result(name, 'failed', 0, 'it did not run') for name in only
                      if not any(result.name.startswith(name) for result in results)]


def print_summary(results: list[Result]) -> None:
    failed = having('failed', results)
    for result in failed:
        print(f'\noutput of {result.name}:\n{result.output}')
    print('\nslowest tests:')
    for result in sorted(results, key=lambda result: -result.seconds)[:5]:
        print(f'{result.seconds:7.1f} s  {result.name}')
    for result in having('skipped', results) + failed:
        print(f'{result.outcome}: {result.name} ({result.reason})')
    print(f'{len(having("passed", results))} passed, {len(failed)} failed')
