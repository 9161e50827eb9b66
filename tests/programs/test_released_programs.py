# SPDX-License-Identifier: Apache-2.0
"""Each release's examples of real programs, and the fixed half of its pairs, pass `--strict`.

One that a later release has unchanged runs only there.
"""
import functools
import os
import re
from pathlib import Path

import pytest

from build_directory import built
from program_pairs import Pair
from releases import CORRECTIONS, RELEASES, extract, files_of, git_lines

pytestmark = pytest.mark.ci

NOT_SCENARIOS = r'\.inc\.yaml|^examples/(config|service/locks)/'
NEED_POLICIES = r'^examples/(policy|failover)/'  # tests/musterd/policy builds those of releases
NEED_DOWNLOADS = r'^examples/(published|consensus|kubernetes|service/javascript)/|/s3-claim'
NEED_SERVERS = r'^examples/(servers|transactions)/'
# These failed in their release, too. The examples show a failure on purpose.
FAILING = {
    'redis-py': 'one_leader', 'reconfigure': 'finally', 'wrong-address': 'never became ready',
    **dict.fromkeys(['at-a-line', 'at-a-sync', 'mid-transfer'], 'the accounts hold 99'),
    'countdown': 'Assertion `counter < 5', 'mariadb': 'G-single',
    **dict.fromkeys(['transactions-partial-commit', 'mariadb-undone-read'],
                    '1 warning: no run reached the goal')}
CORRECTED = {(release, row['path']): row['failure']
             for row in CORRECTIONS.get('program', ()) for release in row['releases']}


@functools.cache
def object_ids(release):
    """Git's, for each file and directory."""
    lines = git_lines('ls-tree', '-rt', RELEASES[release], 'examples', 'tests/verdicts')
    return {path: about.split()[2] for about, path in (line.split('\t') for line in lines)}


def is_repeated(release, path, *sources):
    """Whether the next release has the same sources, and the same result."""
    following = dict(zip(RELEASES, list(RELEASES)[1:])).get(release)
    return (following and CORRECTED.get((release, path)) == CORRECTED.get((following, path))
            and all(object_ids(release)[each] == object_ids(following).get(each)
                    for each in sources))


def examples():
    for release, commit in RELEASES.items():
        for line in git_lines('grep', '-lE', 'process: *command|^include', commit, '--',
                              'examples/*.yaml', ':!examples/*raft/*'):
            path = line.partition(':')[2]
            is_slow = re.search(NEED_SERVERS, path) or release == '0.2.0'  # it has only real time
            if not (re.search(f'{NOT_SCENARIOS}|{NEED_POLICIES}|{NEED_DOWNLOADS}', path)
                    or is_repeated(release, path, '/'.join(path.split('/')[:2]))):
                yield pytest.param(release, path, marks=pytest.mark.release if is_slow else [])


def pairs():
    return [(release, path) for release in RELEASES for path in files_of(release, 'tests/verdicts')
            if path.endswith('/faults.yaml')
            and not is_repeated(release, path, os.path.dirname(path), 'tests/verdicts/Pair.pm')]


def or_skip(cases):
    reason = 'not applicable: this checkout lacks the history of the releases'
    return list(cases) or [pytest.param('', '', marks=pytest.mark.skip(reason=reason))]


def judge(project, failure, *words):
    if failure:
        assert failure in project.exits((1, 2), 'run', '--strict', *words)
    else:
        project.passes('run', '--strict', *words)


@pytest.mark.parametrize('release, path', or_skip(examples()))
def test_example(project, monkeypatch, release, path):
    extract(release, project.path, 'examples')
    for source in project.glob(str(Path(path).with_suffix('.c'))):
        project.compile(source, source.with_suffix(''))
    if path.endswith('/postgres.yaml'):  # in its release, too, the final reads may come too late
        project.write(path, project.read(path).partition('recovery:')[0] + 'recovery: true')
    monkeypatch.setenv('PATH', built('tools'), prepend=os.pathsep)
    judge(project, CORRECTED.get((release, path)) or FAILING.get(Path(path).stem), path,
          '--seed', 1)


@pytest.mark.parametrize('release, path', or_skip(pairs()))
def test_fixed_program(project, tmp_path, release, path):
    source = (extract(release, tmp_path, 'tests/verdicts') / path).parent
    pair = Pair(source.name, project.path, source.parent)
    pair.fix()
    judge(pair, CORRECTED.get((release, path)) or FAILING.get(source.name), 'faults.yaml')
