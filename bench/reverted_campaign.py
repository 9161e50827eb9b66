# SPDX-License-Identifier: Apache-2.0
"""Campaigns on a library with reverted fixes, which also tell how far each bug got."""
import contextlib
import ctypes
import dataclasses
import json
import os
import re
import shutil
import struct
import subprocess
from collections.abc import Callable, Sequence
from pathlib import Path

from cpu_limit import run_limited
from packages import BenchError
from published_bug import UNJUDGED
from reverted_build import RevertedBug

RANGE_SIZE = 1000000
STARTED = 'all.started'
STAGES = ('reached', 'misbehaved')
HANGS = {'recovery', 'majority_works'}  # one cause can show as either
IN_OPEN, IN_CLOSE_NOWRITE = 0x20, 0x10


class StageCounter:
    """Counts how often each BUG.STAGE file is opened; see reverted/bug_switch.go.in."""

    def __init__(self, directory: Path, bugs: Sequence[str]) -> None:
        libc = ctypes.CDLL(None, use_errno=True)
        self.descriptor = libc.inotify_init1(os.O_NONBLOCK | os.O_CLOEXEC)
        self.counts = {STARTED: 0} | {f'{bug}.{stage}': 0 for bug in bugs for stage in STAGES}
        self.stages: dict[int, str] = {}
        directory.mkdir(parents=True, exist_ok=True)
        for stage in self.counts:
            (directory / stage).touch()
            # Without the closes between them, Linux would merge the opens.
            watch = libc.inotify_add_watch(self.descriptor, bytes(directory / stage),
                                           IN_OPEN | IN_CLOSE_NOWRITE)
            if watch < 0:
                raise BenchError(f'cannot watch {directory}: {os.strerror(ctypes.get_errno())}')
            self.stages[watch] = stage

    def read(self) -> dict[str, int]:
        with contextlib.suppress(BlockingIOError):
            while events := os.read(self.descriptor, 1 << 16):
                for watch, mask, _, _ in struct.iter_unpack('iIII', events):
                    if mask & IN_OPEN:
                        self.counts[self.stages[watch]] += 1
        return self.counts

    def close(self) -> None:
        os.close(self.descriptor)


@dataclasses.dataclass
class Result:
    seconds: float = 0  # of CPU time, until the bug was found or the limit reached
    runs: int = 0
    reached: int = 0  # node processes
    misbehaved: int = 0  # periods of two seconds in such a process
    finding: str = ''  # the path of the first one that shows the bug
    with_fix: str = ''  # another failure that ends its run with the fix
    others: list[str] = dataclasses.field(default_factory=list)  # each with why it does not count

    def outcome(self, limit: float) -> str:
        if self.finding and self.seconds > limit:
            return 'missed: found too late'
        if self.finding:
            return f'found; `{self.with_fix}` with the fix' if self.with_fix else 'found'
        return 'missed: ' + ('no check noticed' if self.misbehaved else
                             'never misbehaved' if self.reached else 'never reached')


@dataclasses.dataclass
class Campaign:
    muster: Path
    scenario: Path
    node: Path  # the directory of the program
    out: Path
    seed_range: int
    limit: float  # CPU seconds
    options: Sequence[str]

    def environment(self) -> dict[str, str]:
        return {**os.environ, 'PATH': f'{self.node}:{os.environ["PATH"]}'}

    def run(self, switch: str, bugs: Sequence[str],
            is_done: Callable[[dict[str, int]], bool]) -> tuple[float, dict[str, int]]:
        """Replaces `out`. Returns the CPU seconds, and the counts that is_done gets as well."""
        shutil.rmtree(self.out, ignore_errors=True)
        first, log = self.seed_range * RANGE_SIZE, self.out / 'log'
        with contextlib.closing(StageCounter(self.out / 'search', bugs)) as counter:
            config = {'env': {'BUG': f'{switch} {self.out}/search'}}
            (self.out / 'scenario.yaml').write_text(json.dumps(
                {'version': 2, 'name': self.scenario.parent.name, 'include': str(self.scenario),
                 'cluster': {'config': config}}, ensure_ascii=False))
            seconds, code = run_limited(
                [self.muster, 'fuzz', self.out / 'scenario.yaml', '-j1', '--shrink-time=0',
                 f'--seeds={first + 1}..{first + RANGE_SIZE}', '-o', self.out / 'findings',
                 '--json', self.out / 'totals.json', *self.options],
                self.environment(), log, self.limit, lambda: is_done(counter.read()))
            if code is not None:
                raise BenchError(f'muster fuzz exited with {code}:\n{log.read_text()}')
            if not counter.read()[STARTED]:
                raise BenchError(f'no node has opened {self.out}/search/{STARTED}; see {log}')
            return seconds, counter.read()

    def runs(self) -> int:
        return int(json.loads((self.out / 'totals.json').read_text())['runs'])

    def count(self, bugs: Sequence[str]) -> dict[str, Result]:
        """Keeps every fix, and counts how often each of these bugs would have misbehaved."""
        seconds, counts = self.run('all fixed', bugs, lambda _: False)
        return {bug: Result(seconds, self.runs(), counts[f'{bug}.reached'],
                            counts[f'{bug}.misbehaved']) for bug in bugs}

    def replay(self, finding: Path, bug: str, version: str) -> tuple[str, bool]:
        """Returns the failed property or '', and whether it gets to where the versions differ."""
        # The variable keeps its length, so that the run is the same up to there. Depending on
        # muster's version, a finding copies its scenario or includes it.
        switch = f'buggy {self.out}/search', f'{version} {self.out}/replay'
        scenario = (self.out / 'scenario.yaml').read_text()
        (self.out / f'{version}.yaml').write_text(scenario.replace(*switch))
        text = re.sub(r'^(include: (?:\.\./)+)scenario', rf'\g<1>{version}',
                      finding.read_text().replace(*switch), flags=re.M)
        path = finding.with_suffix(f'.{version}.yml')
        path.write_text(text)
        seed = re.findall(r'^seeds: (\d+)', text, re.M)[0]
        report = path.with_suffix('.json')
        with contextlib.closing(StageCounter(self.out / 'replay', [bug])) as counter:
            done = subprocess.run(
                [self.muster, 'run', path, '-j1', f'--seeds={seed}', '--json', report],
                env=self.environment(), cwd=self.out, capture_output=True)
            path.with_suffix('.log').write_bytes(done.stdout + done.stderr)
            if not counter.read()[STARTED]:
                raise BenchError(f'cannot replay {path}; see the log beside it')
            failure = failed_property(report) if done.returncode else ''
            return failure, counter.read()[f'{bug}.misbehaved'] > 0


def failed_property(report: Path) -> str:
    names = re.findall(r'"property": ?"([^"]+)"', report.read_text())
    if not names:
        raise BenchError(f'{report} names no failure')
    return str(names[0])


@dataclasses.dataclass
class Search:
    campaign: Campaign
    bug: RevertedBug
    result: Result = dataclasses.field(default_factory=Result)
    seen: set[int] = dataclasses.field(default_factory=set)  # the inputs of checked findings

    def objection(self, finding: Path, symptom: str) -> str:
        """Why a finding does not show the bug; empty if it does."""
        name = symptom.partition(':')[0]
        if not self.bug.explains(symptom):
            return 'another symptom'
        if not self.result.misbehaved:
            return 'the bug played no part'
        with_fix, differs = self.campaign.replay(finding, self.bug.name, 'fixed')
        if not differs:
            return 'the bug played no part'
        if with_fix == name or {with_fix, name} <= HANGS:
            return 'also fails with the fix'
        if self.campaign.replay(finding, self.bug.name, 'buggy')[0] != name:
            return 'does not fail again'
        self.result.with_fix = with_fix
        return ''

    def has_found(self, counts: dict[str, int]) -> bool:
        new = {}
        for path in self.campaign.out.glob('findings/**/*.yaml'):
            if path.name.startswith(UNJUDGED):
                continue
            with contextlib.suppress(FileNotFoundError):  # the fuzzer has moved it
                text = path.read_text()
                new[int(re.findall(r'^name: .*-(\d+)', text, re.M)[0])] = path, text
        self.result.reached = counts[f'{self.bug.name}.reached']
        self.result.misbehaved = counts[f'{self.bug.name}.misbehaved']
        for number in sorted(new.keys() - self.seen):
            self.seen.add(number)
            path, text = new[number]
            copy = path.with_name(f'input-{number}.yml')
            copy.write_text(text)
            symptom = ': '.join(re.findall(r'# Found by muster fuzz: (.*)\n# ?(.*)', text)[0])
            if not (objection := self.objection(copy, symptom)):
                self.result.finding, self.result.runs = str(copy), number % RANGE_SIZE
                return True
            self.result.others.append(f'input {number}: {symptom} ({objection})')
        return False

    def run(self) -> Result:
        """Fuzzes until the bug shows, or the campaign's time is up."""
        name = self.bug.name
        self.result.seconds, _ = self.campaign.run(f'{name} buggy', [name], self.has_found)
        if not self.result.finding:
            self.result.runs = self.campaign.runs()
        return self.result
