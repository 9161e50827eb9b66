# SPDX-License-Identifier: Apache-2.0
"""Keeps the results of campaigns, so that a benchmark resumes."""
import dataclasses
import hashlib
import json
import sys
from pathlib import Path

from packages import CACHE, SUITE, local_sources
from published_bug import Bug, Campaign, Version


@dataclasses.dataclass
class Shrunk:
    faults: int  # each repetition of a timeline entry counts
    seconds: float
    buggy: str  # the verdicts of the two versions
    fixed: str


def save(path: Path, result: Campaign | Shrunk) -> None:
    draft = path.with_suffix('.tmp')
    draft.write_text(json.dumps(dataclasses.asdict(result)))
    draft.replace(path)


def results_directory(muster: Path, bug: Bug) -> Path:
    digest = hashlib.sha256()
    paths = [muster, bug.directory / 'bug.json', *sorted(bug.scenario_path().parent.iterdir())]
    if bug.registry == 'Suite':
        paths += [SUITE / 'consensus.inc.yaml', *sorted(SUITE.glob('raft/*')),
                  *local_sources(f'Suite:{bug.buggy[0]}')]
    for path in paths:
        if path.is_file() and not path.name.endswith('reproduce.yaml'):
            digest.update(path.read_bytes())
    return CACHE / 'results' / f'{bug.directory.name}-{digest.hexdigest()[:8]}'


def campaign(version: Version, results: Path, mode: str, seed_range: int, limit: float) -> Campaign:
    """Runs a campaign, unless a stored one already tells what happens within the limit."""
    path = results / '-no-'.join([f'{mode}-{seed_range}', *version.skipped]) / 'result.json'
    result = Campaign(**json.loads(path.read_text())) if path.exists() else Campaign()
    if not result.finding and result.seconds < limit:
        result = version.fuzz(path.parent, seed_range, limit, mode == 'unguided')
        save(path, result)
        print(f'{path.parent}: {"found" if result.finding else "not found"} in '
              f'{result.seconds:.1f} s; runs: {result.runs}; other findings: {len(result.others)}',
              file=sys.stderr)
    return result
