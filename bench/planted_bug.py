# SPDX-License-Identifier: Apache-2.0
"""The project's own buggy programs and models, as subjects of a campaign. Any failure counts."""
import hashlib
import json
import os
import shutil
import subprocess
import tempfile
from pathlib import Path

from packages import CACHE, BenchError
from published_bug import RANGE_SIZE, Campaign
from stored_results import save

ROOT = Path(__file__).resolve().parents[1]
PROGRAM_RUNS, MODEL_RUNS = 200, 1500  # both reach the last stage of a campaign


def sources() -> dict[str, Path]:
    """By name: a scenario, or a patch for the Raft model."""
    found = {f'program/{path.stem}': path
             for path in ROOT.glob('bench/planted-programs/*.yaml')}
    for pattern in 'tests/known-bugs/raft-*.patch', 'bench/planted-models/*.yaml':
        found |= {f'model/{path.stem}': path for path in ROOT.glob(pattern)}
    for path in ROOT.glob('tests/verdicts/*/scenario.yaml'):
        needs_build = any(path.with_name(name).exists() for name in ('main.c', 'entrypoint.sh'))
        if not needs_build and '# no fuzz:' not in path.with_name('faults.yaml').read_text():
            found[f'pair/{path.parent.name}'] = path
    return dict(sorted(found.items()))


def cpu_seconds() -> float:
    return os.times().children_user + os.times().children_system


class PlantedBug:
    """A copy in the cache, with its results. It is replaced when muster or a source changes."""

    def __init__(self, build: Path, source: Path) -> None:
        is_patch = source.suffix == '.patch'
        original = ROOT / 'examples/raft' if is_patch else source.parent
        muster = build / ('tools/libmuster.a' if is_patch else 'tools/muster')
        if not muster.exists():
            raise BenchError(f'{muster} does not exist; build it first')
        digest = hashlib.sha256()
        for path in filter(Path.is_file, (muster, source, *sorted(original.rglob('*')))):
            digest.update(path.read_bytes())
        self.results = CACHE / 'results' / f'{original.name}-{source.stem}-{digest.hexdigest()[:8]}'
        self.project = self.results / 'project'
        self.program = self.project / 'raft' if is_patch else muster
        self.scenario = 'stock' if is_patch else source.name
        self.runs = MODEL_RUNS if is_patch or original.name == 'planted-models' else PROGRAM_RUNS
        shutil.copytree(original, self.project, dirs_exist_ok=True)
        shutil.copy(ROOT / 'tests/verdicts/Pair.pm', self.project)
        if not self.program.exists():
            self.run('patch', '-p3', '-i', source)
            self.run('cc', '-O1', '-s', '-D_GNU_SOURCE', f'-I{ROOT}', f'-I{build}', '-o', 'raft',
                     *sorted(self.project.glob('*.c')), muster,
                     '-lyaml', '-llua5.1', '-ljansson', '-lm')

    def run(self, *command: str | Path, codes: tuple[int, ...] = (0,)) -> str:
        done = subprocess.run(command, cwd=self.project, capture_output=True, text=True)
        if done.returncode not in codes:
            raise BenchError(f'{command[0]} exited with {done.returncode}:\n{done.stderr}')
        return done.stdout

    def campaign(self, seed_range: int, without: str = '') -> Campaign:
        path = self.results / f'{seed_range}-{self.runs}-{without or "all"}.json'
        if not path.exists():
            first, before = seed_range * RANGE_SIZE, cpu_seconds()
            with tempfile.TemporaryDirectory() as out:
                totals = json.loads(self.run(
                    self.program, 'fuzz', self.scenario, '-j1', '--fail-fast', '--shrink-time=0',
                    f'--seeds={first + 1}..{first + self.runs}', '--json=-', '-o', out,
                    *([f'--skip-strategy={without}'] if without else []), codes=(0, 1, 2)))
            found = (totals['findings'] or [{'property': '', 'strategy': ''}])[0]
            save(path, Campaign(cpu_seconds() - before, totals['runs'], found['property'],
                                strategy=found.get('pattern', found['strategy'])))
        return Campaign(**json.loads(path.read_text()))
