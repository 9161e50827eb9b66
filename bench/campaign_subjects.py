# SPDX-License-Identifier: Apache-2.0
"""The rows of compare-campaigns: buggy and correct systems from the other benchmarks."""
import dataclasses
import hashlib
import json
import re
import shutil
from collections.abc import Callable
from pathlib import Path

from cpu_limit import run_limited
from packages import CACHE, BenchError, require
from planted_bug import ROOT, PlantedBug, sources
from published_bug import BUGS, Bug, Campaign, Version
from stored_results import campaign, results_directory, save

# Limits are CPU seconds. A bug's is about three times what it usually takes, or more.
PLANTED_LIMIT, FIXED_PAIR_LIMIT = 60, 8
PUBLISHED = {'ioredis-1718': 30, 'portalocker-115': 30, 'redis-py-2624': 30, 'rq-2338': 30,
             'redlock-169': 40, 'redis-10726': 40, 'nats-6600': 40, 'rq-1716': 45,
             'etcd-15271': 45, 'redis-10798': 45, 'celery-9054': 60, 'etcd-11456': 60,
             'pysyncobj-133': 60, 'pysyncobj-166': 60, 'redis-py-3034': 120}
# With the packages that they need.
HEALTHY = {'etcd': ['etcd-server'], 'postgres': ['postgresql'], 'sentinel': ['redis-server']}
HEALTHY_LIMIT = 40
FIXED_PUBLISHED = ('redis-py-3034',)
FIXED_PAIRS = ('burst-leaks-slots', 'finally-healed-by-next-write', 'lease-ignores-refusal',
               'load-half-still-fail', 'outage-outlasts-retries', 'service-double-charge',
               'write-read-unsynced-item')
LEFT_OUT = ('model/raft-', 'pair/deadlock-in-recovery')  # they need a compiler
OVERRUN = 1.5  # a campaign may finish its last input, but is interrupted at this times its limit
SYSTEM = {'PATH': '/usr/bin:/usr/sbin:/usr/local/bin'}


@dataclasses.dataclass
class Subject:
    """One row for one build."""
    is_buggy: bool
    limit: float
    measure: Callable[[], Campaign]  # `others` has the false alarms of a correct system


def subject_names() -> list[str]:
    """Cheap rows come first."""
    return [*(name for name in sources() if not name.startswith(LEFT_OUT)),
            *(f'correct/{name}' for name in (*FIXED_PAIRS, *HEALTHY, *FIXED_PUBLISHED)),
            *(f'published/{name}' for name in PUBLISHED)]


def fuzz(muster: Path, scenario: Path, env: dict[str, str], out: Path, limit: float,
         is_buggy: bool) -> Campaign:
    """Runs a campaign in which any failure counts, unless `out` has its result."""
    path, totals, log = out / 'result.json', out / 'totals.json', out / 'log'
    if not path.exists():
        shutil.rmtree(out, ignore_errors=True)
        out.mkdir(parents=True)
        seconds, _ = run_limited(
            [muster, 'fuzz', scenario, '-j1', '--shrink-time=0', f'--cpu-time={limit:g}s',
             '-o', out / 'findings', '--json', totals, *['--fail-fast'] * is_buggy],
            env, log, limit * OVERRUN)
        report = json.loads(totals.read_text() or '{}') if totals.exists() else {}
        failed = [each['property'] for each in report.get('findings', ())]
        if not report.get('runs') and not failed or report['exit_code'] in range(64, 128):
            raise BenchError(f'the campaign did not run:\n{log.read_text()}')
        if not failed and report['exit_code'] in (1, 2):
            failed = ['a failure without a finding']
        save(path, Campaign(seconds, report['runs'], failed[0] if failed and is_buggy else '',
                            [] if is_buggy else failed))
    return Campaign(**json.loads(path.read_text()))


def planted(build: Path, name: str, is_buggy: bool) -> Subject:
    bug = PlantedBug(build, sources()[name])
    project, limit = bug.project, PLANTED_LIMIT if is_buggy else FIXED_PAIR_LIMIT
    if not is_buggy:
        project = shutil.copytree(project, project.with_name('fixed'), dirs_exist_ok=True)
        for path in filter(Path.is_file, project.iterdir()):
            path.write_text(re.sub(r'(?m)^(\$?FIXED ?= ?)0\b', r'\g<1>1', path.read_text()))
    return Subject(is_buggy, limit, lambda: fuzz(
        bug.program, project / bug.scenario, SYSTEM, bug.results / f'{project.name}-{limit}s',
        limit, is_buggy))


def healthy(muster: Path, scenario: Path, env: dict[str, str], results: Path) -> Subject:
    return Subject(False, HEALTHY_LIMIT, lambda: fuzz(
        muster, scenario, env, results / f'correct-{HEALTHY_LIMIT}s', HEALTHY_LIMIT, False))


def load_subject(name: str, build: Path) -> Subject:
    """Installs what the row needs. Raises BenchError if that fails."""
    kind, _, stem = name.partition('/')
    muster = build / 'tools/muster'
    if name in sources():
        return planted(build, name, True)
    if stem in FIXED_PAIRS:
        return planted(build, f'pair/{stem}', False)
    if stem in HEALTHY:
        require(HEALTHY[stem])
        scenario = ROOT / f'bench/healthy/healthy-{stem}.yaml'
        inputs = filter(Path.is_file, (muster, scenario, *sorted(ROOT.glob('examples/servers/*'))))
        digest = hashlib.sha256(b''.join(path.read_bytes() for path in inputs)).hexdigest()[:8]
        return healthy(muster, scenario, SYSTEM, CACHE / 'results' / f'{scenario.stem}-{digest}')
    bug = Bug.load(BUGS / stem)
    results = results_directory(muster, bug)
    if kind == 'correct':
        return healthy(muster, bug.scenario_path(), bug.environment(bug.fixed or []), results)
    version = Version(muster, bug, bug.environment(bug.buggy))
    return Subject(True, PUBLISHED[stem],
                   lambda: campaign(version, results, 'guided', 0, PUBLISHED[stem]))
