# SPDX-License-Identifier: Apache-2.0
"""The three ways to notice a change: unit tests, scenarios and the fuzzer.

Each test first runs without a change, when it is first needed. That baseline must pass, and its
probes say which changes the test reaches. All limits are counts, so that a slow machine gives the
same verdicts; only a program that hangs meets a limit of processor time.
"""
import collections
import itertools
import math
import re
import signal
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

from .build_folder import MUSTER, UnitTest
from .change import Change
from .commands import Exit, Failure, Once, in_parallel, run, run_checked, say
from .switch_build import SwitchBuild

SKIPPED = 77  # the exit status of a unit test that cannot run here
SLOW_SECONDS = 0.5  # a unit test that takes longer runs after the others
HANG_FACTOR, HANG_SECONDS = 5, 3  # a program hangs after factor * baseline + seconds
RUN_TWICE_EVERY = 20  # `muster run` repeats seeds 1, 21, …, so these cost twice as much


class Limits(NamedTuple):
    scenarios: tuple[str, ...]  # files and folders, from the root of the tree
    runs: int  # of scenarios for a change, if one run of each scenario is fewer
    fuzz: int  # inputs


class Baseline(NamedTuple):
    cpu_seconds: float
    reached: frozenset[int]  # numbers of changes
    by_seed: dict[int, frozenset[int]]  # the same for each simulated run


# A stage yields None for each program that passes with the change, or the words for one that fails.
Attempts = Iterator[str | None]


def read_baseline(log: str, cpu_seconds: float) -> Baseline:
    loading: set[int] = set()  # reached before the first run, which counts for every run
    runs: dict[int, set[int]] = {}
    current = loading
    for line in log.splitlines():
        if line.startswith('run '):
            current = runs.setdefault(int(line[4:]), set())
        else:
            current.add(int(line))
    return Baseline(cpu_seconds, frozenset(loading.union(*runs.values())),
                    {seed: frozenset(loading | reached) for seed, reached in runs.items()})


def describe_failure(done: Exit, pattern: str) -> str:
    """The groups of the pattern in the output, or how the program ended."""
    match = re.search(pattern, done.output, re.M | re.S)
    if match:
        return ', '.join(match.groups())
    if done.status == -signal.SIGKILL:
        return 'hangs'
    return f'signal {-done.status}' if done.status < 0 else f'exit {done.status}'


class Stages:
    def __init__(self, switched: SwitchBuild, limits: Limits, jobs: int) -> None:
        self.switched = switched
        self.root = switched.build.root
        self.limits = limits
        self.jobs = jobs
        self.tests = switched.build.unit_tests()
        self.unit_baseline = Once(self.measure_unit_test)
        self.scenario_baselines = Once(self.measure_scenarios)
        self.fuzz_baseline = Once(self.measure_fuzzer)

    # ---- running a program ----

    def execute(self, words: Sequence[str | Path], folder: Path, env: Mapping[str, str]) -> Exit:
        """`{scratch}` in a word is an empty folder. All that the program leaves behind is there."""
        with tempfile.TemporaryDirectory(prefix='muster-mutate-') as scratch:
            return run([str(word).replace('{scratch}', scratch) for word in words], folder,
                       {**env, 'XDG_CACHE_HOME': scratch, 'TMPDIR': scratch})

    def measure(self, name: str, words: Sequence[str | Path], folder: Path,
                env: Mapping[str, str]) -> Baseline:
        with tempfile.NamedTemporaryFile('r', dir=self.switched.folder) as log:
            done = self.execute(words, folder, {**env, 'MUTATE_REACHED': log.name})
            if done.status not in (0, SKIPPED):
                raise Failure(f'{name} fails without a change; mend that first:\n'
                              + done.output[-2000:])
            return read_baseline(log.read() if done.status == 0 else '', done.cpu_seconds)

    def switch_on(self, change: Change, cpu_seconds: float) -> dict[str, str]:
        return {'MUTATE_CHANGE': str(self.switched.numbers[change]),
                'MUTATE_CPU_SECONDS': str(math.ceil(HANG_FACTOR * cpu_seconds + HANG_SECONDS))}

    # ---- unit tests ----

    def unit_words(self, test: UnitTest) -> list[str | Path]:
        return [self.switched.program(test.program), *test.arguments]

    def measure_unit_test(self, test: UnitTest) -> Baseline:
        return self.measure(f'unit test {test.name}', self.unit_words(test), test.folder,
                            dict(test.env))

    def reaching_unit_tests(self, change: Change) -> Iterator[UnitTest]:
        """First the tests that are named like the file, then those that link little."""
        words = set(re.split(r'[/_.]', change.path))
        slow = []
        for test in sorted(self.tests, key=lambda test: (
                -len(words.intersection(test.name.split('_'))),
                sum(word.endswith('.a') for word in self.switched.build.link_words[test.program]),
                test.name)):
            baseline = self.unit_baseline(test)
            if self.switched.numbers[change] not in baseline.reached:
                continue
            if baseline.cpu_seconds > SLOW_SECONDS:
                slow.append(test)
            else:
                yield test
        yield from sorted(slow, key=lambda test: self.unit_baseline(test).cpu_seconds)

    def unit_tests(self, change: Change) -> Attempts:
        for test in self.reaching_unit_tests(change):
            switch = self.switch_on(change, self.unit_baseline(test).cpu_seconds)
            done = self.execute(self.unit_words(test), test.folder, {**dict(test.env), **switch})
            yield (f'{test.name}, ' + describe_failure(done, r'^\[  FAILED  \] (\w+)$')
                   if done.status else None)

    # ---- scenarios ----

    def measure_scenarios(self, paths: tuple[str, ...]) -> dict[str, Baseline]:
        muster = self.switched.program(MUSTER)
        listed = run_checked([muster, 'list', *paths], self.root)
        files = re.findall(r'^(.+?\.ya?ml) ', listed, re.M)
        say(f'running {len(files)} scenarios without a change, once for this build')
        return dict(zip(files, in_parallel(
            lambda file: self.measure(file, [muster, 'run', '-q', '-j1', file], self.root, {}),
            files, self.jobs)))

    def reaching_runs(self, change: Change) -> Iterator[tuple[int, list[str]]]:
        """Seeds with their files, in rounds: each round has one more seed of every scenario."""
        number = self.switched.numbers[change]
        runs = [[(seed, file) for seed in sorted(baseline.by_seed, key=lambda seed: (
                     seed % RUN_TWICE_EVERY == 1, seed)) if number in baseline.by_seed[seed]]
                for file, baseline in self.scenario_baselines(self.limits.scenarios).items()]
        count = 0
        for one_of_each in itertools.zip_longest(*runs):
            chosen = [pair for pair in one_of_each if pair]
            if count > 0:
                chosen = chosen[:max(self.limits.runs - count, 0)]
            count += len(chosen)
            files = collections.defaultdict(list)
            for seed, file in chosen:
                files[seed].append(file)
            yield from sorted(files.items())

    def scenarios(self, change: Change) -> Attempts:
        def cpu_seconds(file: str) -> float:
            baseline = self.scenario_baselines(self.limits.scenarios)[file]
            return baseline.cpu_seconds / len(baseline.by_seed)

        for seed, files in self.reaching_runs(change):
            words = ['run', '-q', '-j1', '--no-color', '--fail-fast', '--seed', str(seed),
                     *sorted(files, key=cpu_seconds)]
            done = self.execute([self.switched.program(MUSTER), *words], self.root,
                                self.switch_on(change, sum(map(cpu_seconds, files))))
            yield (describe_failure(done, r'^FAILED +(\S+).*?^ +(seed \d+: \w+)')
                   if done.status else None)

    # ---- the fuzzer ----

    def fuzz_words(self, inputs: int) -> list[str | Path]:
        return [self.switched.program(MUSTER), 'fuzz', '-q', '-j1', '--nodes', '3', '--fail-fast',
                '--seeds', f'1..{inputs}', '--shrink-time', '0', '-o', '{scratch}/findings']

    def measure_fuzzer(self, inputs: int) -> Baseline:
        return self.measure('the fuzzer', self.fuzz_words(inputs), self.root, {})

    def fuzzer(self, change: Change) -> Attempts:
        if self.limits.fuzz == 0:
            return
        baseline = self.fuzz_baseline(self.limits.fuzz)
        if self.switched.numbers[change] in baseline.reached:
            done = self.execute(self.fuzz_words(self.limits.fuzz), self.root,
                                self.switch_on(change, baseline.cpu_seconds))
            yield describe_failure(done, r'/findings/([\w-]+)\.yaml') if done.status else None
