# SPDX-License-Identifier: Apache-2.0
"""A campaign for one reverted fix, which also tells how far the bug got."""
import contextlib
import ctypes
import dataclasses
import json
import os
import re
import shutil
import struct
import subprocess
from collections.abc import Sequence
from pathlib import Path

from cpu_limit import run_limited
from packages import BenchError
from reverted_build import RevertedBug

RANGE_SIZE = 1000000
STAGES = ('started', 'reached', 'misbehaved')
IN_OPEN, IN_CLOSE_NOWRITE = 0x20, 0x10


class StageCounter:
    """Counts the processes that open each stage's file; see reverted/bug_switch.go.in."""

    def __init__(self, directory: Path) -> None:
        libc = ctypes.CDLL(None, use_errno=True)
        self.descriptor = libc.inotify_init1(os.O_NONBLOCK | os.O_CLOEXEC)
        self.counts = dict.fromkeys(STAGES, 0)
        self.stages: dict[int, str] = {}
        directory.mkdir(parents=True, exist_ok=True)
        for stage in STAGES:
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
    misbehaved: int = 0
    finding: str = ''  # the path of the first one that shows the bug
    others: list[str] = dataclasses.field(default_factory=list)  # each with why it does not count

    def outcome(self, limit: float) -> str:
        if self.finding:
            return 'found' if self.seconds <= limit else 'missed: found too late'
        return 'missed: ' + ('no check noticed' if self.misbehaved else
                             'never misbehaved' if self.reached else 'never reached')


@dataclasses.dataclass
class Search:
    muster: Path
    bug: RevertedBug
    node: Path  # the directory of the program
    out: Path
    result: Result = dataclasses.field(default_factory=Result)
    seen: set[int] = dataclasses.field(default_factory=set)  # the inputs of checked findings

    def environment(self) -> dict[str, str]:
        return {**os.environ, 'PATH': f'{self.node}:{os.environ["PATH"]}'}

    def replay(self, finding: Path, version: str) -> tuple[bool, bool]:
        """Returns whether it passes, and whether it gets to where the versions differ."""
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
        with contextlib.closing(StageCounter(self.out / 'replay')) as counter:
            done = subprocess.run([self.muster, 'run', path, '-j1', f'--seeds={seed}'],
                                  env=self.environment(), cwd=self.out, capture_output=True)
            path.with_suffix('.log').write_bytes(done.stdout + done.stderr)
            if not counter.read()['started']:
                raise BenchError(f'cannot replay {path}; see the log beside it')
            return done.returncode == 0, counter.read()['misbehaved'] > 0

    def objection(self, finding: Path, symptom: str) -> str:
        """Why a finding does not show the bug; empty if it does."""
        if not re.search(self.bug.symptom, symptom):
            return 'another symptom'
        if not self.result.misbehaved:
            return 'the bug played no part'
        passes, differs = self.replay(finding, 'fixed')
        if not differs:
            return 'the bug played no part'
        if not passes:
            return 'also fails with the fix'
        return 'does not fail again' if self.replay(finding, 'buggy')[0] else ''

    def has_found(self, counter: StageCounter) -> bool:
        new = {}
        for path in self.out.glob('findings/**/*.yaml'):
            with contextlib.suppress(FileNotFoundError):  # the fuzzer has moved it
                text = path.read_text()
                new[int(re.findall(r'^name: .*-(\d+)', text, re.M)[0])] = path, text
        counts = counter.read()
        self.result.reached, self.result.misbehaved = counts['reached'], counts['misbehaved']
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

    def run(self, scenario: Path, seed_range: int, limit: float, options: Sequence[str]) -> Result:
        """Fuzzes until the bug shows, for at most `limit` CPU seconds. Replaces `out`."""
        shutil.rmtree(self.out, ignore_errors=True)
        first, log = seed_range * RANGE_SIZE, self.out / 'log'
        with contextlib.closing(StageCounter(self.out / 'search')) as counter:
            config = {'env': {'BUG': f'{self.bug.name} buggy {self.out}/search'}}
            (self.out / 'scenario.yaml').write_text(json.dumps(
                {'version': 2, 'name': self.bug.library, 'include': str(scenario),
                 'cluster': {'config': config}}, ensure_ascii=False))
            self.result.seconds, code = run_limited(
                [self.muster, 'fuzz', self.out / 'scenario.yaml', '-j1', '--shrink-time=0',
                 f'--seeds={first + 1}..{first + RANGE_SIZE}', '-o', self.out / 'findings',
                 '--json', self.out / 'totals.json', *options],
                self.environment(), log, limit, lambda: self.has_found(counter))
            if code is not None:
                raise BenchError(f'muster fuzz exited with {code}:\n{log.read_text()}')
            if not counter.read()['started']:
                raise BenchError(f'no node has opened {self.out}/search/started; see {log}')
        if not self.result.finding:
            self.result.runs = json.loads((self.out / 'totals.json').read_text())['runs']
        return self.result
