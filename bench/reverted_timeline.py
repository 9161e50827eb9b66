# SPDX-License-Identifier: Apache-2.0
"""Checks that the written timeline of a reverted bug fails with the bug and passes with its fix."""
import json
import os
import subprocess
from pathlib import Path

from packages import BenchError
from reverted_build import STATE, RevertedBug


def run_timeline(muster: Path, node: Path, bug: RevertedBug, version: str,
                 option: str) -> tuple[int, str] | None:
    """Returns the first seed that fails, with "PROPERTY: message", or None if all pass."""
    path = STATE / 'timelines' / f'{bug.name}-{version}.yaml'
    report, log = path.with_suffix('.json'), path.with_suffix('.log')
    path.parent.mkdir(parents=True, exist_ok=True)
    report.unlink(missing_ok=True)
    config = {'env': {'BUG': f'{bug.name} {version} .'}}
    path.write_text(json.dumps({'version': 2, 'name': bug.name, 'include': str(bug.timeline),
                                'cluster': {'config': config}}, ensure_ascii=False))
    done = subprocess.run([muster, 'run', path, '-j1', '--json', report, option], cwd=path.parent,
                          env={**os.environ, 'PATH': f'{node}:{os.environ["PATH"]}'},
                          capture_output=True)
    log.write_bytes(done.stdout + done.stderr)
    if done.returncode == 0:
        return None
    for run in json.loads(report.read_text())[0]['runs'] if report.exists() else []:
        if 'property' in run:
            return run['seed'], f'{run["property"]}: {run["text"]}'
    raise BenchError(f'muster run exited with {done.returncode}; see {log}')


def reproduce(muster: Path, node: Path, bug: RevertedBug) -> tuple[int, str]:
    """Returns the seed and the failure that show the bug, or raises BenchError."""
    if not (found := run_timeline(muster, node, bug, 'buggy', '--fail-fast')):
        raise BenchError(f'{bug.timeline} passes with the bug')
    seed, failure = found
    if not bug.explains(failure):
        raise BenchError(f'seed {seed} has another symptom: {failure}')
    if with_fix := run_timeline(muster, node, bug, 'fixed', f'--seed={seed}'):
        raise BenchError(f'seed {seed} also fails with the fix: {with_fix[1]}')
    return found
