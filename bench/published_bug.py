# SPDX-License-Identifier: Apache-2.0
"""A published bug, and how to run, fuzz and shrink one version of its package."""
import contextlib
import dataclasses
import json
import re
import shutil
import subprocess
import tempfile
from pathlib import Path

from cpu_limit import run_limited
from packages import REGISTRIES, BenchError, install, require

BUGS = Path(__file__).resolve().parent / 'published'
RANGE_SIZE = 1000000
PASSES, SAME_BUG = 'passes', 'SAME BUG'
UNJUDGED = ('suspected-', 'flood-', 'unprepared-', 'unconfirmed-', 'excused-')  # no findings


@dataclasses.dataclass
class Bug:
    """The keys of bug.json, after the directory that holds it."""
    directory: Path
    title: str
    language: str
    kind: str
    link: str
    registry: str  # of the packages that do not start with one; see packages.py
    buggy: list[str]
    fixed: list[str] | None
    signature: str  # a regex for "PROPERTY: message" that tells this bug from other failures
    output: str = ''  # a regex that must also match the run's lines, each as "NODE | text"
    files: str = ''  # the same for its file operations, each as "NODE file.removed PATH\n"
    faults: str = ''  # the same for the timeline entries that fired, one on each line
    needs: list[str] = dataclasses.field(default_factory=list)  # system-wide Debian packages
    no_deps: bool = False
    upgrade: list[str] | None = None  # a second version, whose programs are in PATH as NAME-new
    bounds: str = ''  # why the scenario needs a `fuzz` section
    scenario: str = 'scenario.yaml'

    @staticmethod
    def load(directory: Path) -> 'Bug':
        try:
            bug = Bug(directory, **json.loads((directory / 'bug.json').read_text()))
            text = bug.scenario_path().read_text()
        except (OSError, TypeError, ValueError) as error:
            raise BenchError(f'{directory}/bug.json: {error}') from error
        if re.search('^timeline:' if bug.bounds else '^(timeline|fuzz):', text, re.M):
            raise BenchError(f'{bug.scenario_path()}: remove `timeline` and `fuzz`; they are hints')
        return bug

    def scenario_path(self) -> Path:
        return (self.directory / self.scenario).resolve()

    def environment(self, specs: list[str]) -> dict[str, str]:
        require(self.needs)
        env = self.install(specs)
        if self.upgrade:
            programs = Path(self.install(self.upgrade)['PATH'].partition(':')[0])
            links = programs.with_name('bin-new')
            links.mkdir(exist_ok=True)
            for program in programs.iterdir():
                with contextlib.suppress(FileExistsError):
                    (links / f'{program.name}-new').symlink_to(program)
            env['PATH'] += f':{links}'
        return env

    def install(self, specs: list[str]) -> dict[str, str]:
        return install([spec if spec.partition(':')[0] in REGISTRIES else f'{self.registry}:{spec}'
                        for spec in specs], self.no_deps)


@dataclasses.dataclass
class Campaign:
    seconds: float = 0  # of CPU time, until the bug was found or the limit reached
    runs: int = 0
    finding: str = ''  # the path of the first one that shows the bug
    others: list[str] = dataclasses.field(default_factory=list)  # properties of other findings
    strategy: str = ''  # that first found a failure with the bug's signature
    replay: str = ''  # the finding's verdict on the control, if there was one


@dataclasses.dataclass
class Version:
    muster: Path
    bug: Bug
    env: dict[str, str]
    skipped: tuple[str, ...] = ()  # strategies that campaigns do without
    control: 'Version | None' = None  # the fix; a finding that it has too is another bug

    def trace(self, scenario: Path) -> list[dict[str, str]]:
        """The records of the first failing seed, or else of a passing one."""
        # Given its seeds, `run` only replays a finding, and does not search around it.
        seeds = re.findall(r'^seeds: ([\d.]+)$', scenario.read_text(), re.M)
        with tempfile.TemporaryDirectory() as directory:
            done = subprocess.run(
                [self.muster, 'run', scenario, '-j1', '--fail-fast', '--trace-dir', directory,
                 *(f'--seeds={each}' for each in seeds)],
                env=self.env, cwd=directory, capture_output=True, text=True, errors='replace')
            traces = [[json.loads(line) for line in path.read_bytes().splitlines()]
                      for path in sorted(Path(directory).glob('*.jsonl'))]
        if not traces:
            raise BenchError(f'cannot run {scenario}:\n{done.stdout}{done.stderr}')
        return next((each for each in traces if each[-1].get('property')), traces[0])

    def verdict(self, scenario: Path) -> str:
        return self.judge(self.trace(scenario))

    def suite_verdict(self, scenario: Path) -> str:
        """As a CI job sees it, with the checks of all seeds together that no trace shows."""
        done = subprocess.run([self.muster, 'run', scenario, '-j1', '--strict', '--json', '-'],
                              env=self.env, capture_output=True, text=True, errors='replace')
        if done.returncode == 0:
            return PASSES
        runs = json.loads(done.stdout)[0]['runs']
        return next((f'{run["property"]}: {run["text"]}' for run in runs if 'property' in run),
                    f'exit code {done.returncode}')

    def recheck(self, finding: Path, name: str) -> str:
        """The verdict of a finding, which must fail the named property again."""
        trace = self.trace(finding)
        if trace[-1].get('property') != name:
            raise BenchError(f'{finding} does not fail {name} again: {trace[-1]}')
        return self.judge(trace)

    def judge(self, trace: list[dict[str, str]]) -> str:
        """PASSES, SAME_BUG, or which property fails in another way."""
        *records, end = trace
        if not end.get('property'):
            return PASSES
        output = '\n'.join(f'{r["p"]} | {r.get("data", "")}'
                           for r in records if r.get('k') == 'printed')
        files = ''.join(f'{r["p"]} {r["k"]} {r.get("data", "")}\n'
                        for r in records if r.get('k', '').startswith('file.'))
        faults = ''.join(f'{r["data"]}\n' for r in records if r.get('k') == 'fired')
        if (re.search(self.bug.signature, f'{end["property"]}: {end["text"]}')
                and re.search(self.bug.output, output, re.M)
                and re.search(self.bug.faults, faults, re.M)
                and re.search(self.bug.files, files, re.M)):
            return SAME_BUG
        return f'other failure ({end["property"]})'

    def classify(self, out: Path, seen: set[int], result: Campaign) -> bool:
        """Adds the new findings of a campaign to its result. True once one shows the bug."""
        new = {}
        for path in out.rglob('*.yaml'):
            try:
                text = path.read_text()
            except FileNotFoundError:  # the fuzzer has moved it
                continue
            number = int(re.findall(r'^name: .*-(\d+)', text, re.M)[0])
            if number not in seen and not path.name.startswith(UNJUDGED):
                new[number] = path.with_suffix('.yml'), text
        for number, (copy, text) in sorted(new.items()):
            seen.add(number)
            name, message = re.findall(r'# Found by muster fuzz: (.*)\n# ?(.*)', text)[0]
            if re.search(self.bug.signature, f'{name}: {message}'):
                copy.write_text(text)
                needs_trace = self.bug.output or self.bug.files or self.bug.faults
                matches = not needs_trace or self.recheck(copy, name) == SAME_BUG
                if matches and self.control:
                    result.replay = self.control.verdict(copy)
                if matches and result.replay != SAME_BUG:
                    result.finding, result.runs = str(copy), number % RANGE_SIZE
                    return True
            result.others.append(name)
        return False

    def fuzz(self, out: Path, seed_range: int, limit: float, unguided: bool) -> Campaign:
        """Fuzzes until the bug shows, for at most `limit` CPU seconds. Replaces `out`."""
        shutil.rmtree(out, ignore_errors=True)
        out.mkdir(parents=True)
        first, log, result = seed_range * RANGE_SIZE, out / 'log', Campaign()
        seen: set[int] = set()
        result.seconds, code = run_limited(
            [self.muster, 'fuzz', self.bug.scenario_path(), '-j1', '--shrink-time', '0', '-o', out,
             '--seeds', f'{first + 1}..{first + RANGE_SIZE}', *(['--unguided'] * unguided),
             *(f'--skip-strategy={name}' for name in self.skipped), '--json', out / 'totals.json'],
            self.env, log, limit, lambda: self.classify(out, seen, result))
        if code is not None:
            raise BenchError(f'muster fuzz exited with {code}:\n{log.read_text()}')
        if not result.finding and not self.classify(out, seen, result):
            result.runs = int(re.findall(r'(\d+) runs?, ', log.read_text())[-1])
        elif (out / 'totals.json').exists():
            findings = json.loads((out / 'totals.json').read_text())['findings']
            result.strategy = next(
                (each.get('pattern', each.get('strategy', '')) for each in findings
                 if re.search(self.bug.signature, f'{each["property"]}: {each["text"]}')), '')
        return result

    def shrink(self, finding: Path, small: Path, limit: float) -> float:
        """Writes `small` with a trace beside it, and returns the CPU seconds."""
        log = small.with_suffix('.log')
        small.unlink(missing_ok=True)
        seconds, _ = run_limited(
            [self.muster, 'shrink', finding, '-j1', '--time', '1h', '-o', small],
            self.env, log, limit)
        if not small.exists():
            raise BenchError(f'cannot shrink {finding}:\n{log.read_text()}')
        return seconds
