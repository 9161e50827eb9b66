# SPDX-License-Identifier: Apache-2.0
"""Each release's own scenarios pass, except those that expected a wrong result.

They come from the Git history. One that today's tree or a later release has, too, runs only there.
"""
import functools
import json
import re
import subprocess

import pytest

from build_directory import ROOT, built
from releases import CORRECTIONS, RELEASES, extract

pytestmark = [pytest.mark.ci, pytest.mark.xdist_group('released-scenarios')]

# Meson runs today's version of each directory with all its seeds.
SUITES = {'scenarios': 'tools/muster', 'tests/findings': 'tools/muster',
          'examples/scenarios': 'examples/token_ring',
          'examples/raft/scenarios': 'examples/raft/raft'}
CORRECTED = {(release, row['path']): row
             for row in CORRECTIONS['scenario'] for release in row['releases']}


@pytest.fixture(scope='module')
def trees(tmp_path_factory):
    return {release: extract(release, tmp_path_factory.mktemp(release), *SUITES)
            for release in RELEASES}


@functools.cache
def content(path):
    """Of a file and those that it names, without their descriptions."""
    text = re.sub(r'(?m)^(#|defends:).*\n', '', path.read_text())
    named = [path.parent / name for name in re.findall(r'[\w./-]+\.(?:yaml|lua)\b', text)]
    return text, *(content(other) for other in named if path.suffix == '.yaml' and other.exists())


def scenarios(tree, suite):
    return [path for path in sorted((tree / suite).rglob('*.yaml'))
            if not path.name.endswith('.inc.yaml')]


def failures(program, tree, paths, *options):
    """The messages of the failed runs, by scenario."""
    done = subprocess.run([built(program), 'run', *paths, '-j1', '--json', '-', *options],
                          cwd=tree, text=True, capture_output=True)
    assert done.returncode in (0, 1, 2), done.stderr
    report = [one for one in json.loads(done.stdout) if 'path' in one]
    assert {one['path'] for one in report} == set(paths)
    return {one['path']: [run['text'] for run in one['runs'] if run['verdict'] != 'passed']
            for one in report if one['verdict'] != 'passed'}


@pytest.mark.parametrize('release', RELEASES)
def test_scenarios_pass(trees, release):
    tree = trees[release]
    later = list(RELEASES)[list(RELEASES).index(release) + 1:]
    failed = {}
    for suite, program in SUITES.items():
        passing = {content(path) for path in scenarios(ROOT, suite)}
        passing |= {content(path) for other in later for path in scenarios(trees[other], suite)
                    if (other, str(path.relative_to(trees[other]))) not in CORRECTED}
        own = {str(path.relative_to(tree)): content(path) for path in scenarios(tree, suite)}
        assert own
        rest = [path for path in own if own[path] not in passing
                and (release, path) not in CORRECTED]
        if rest:
            failed |= failures(program, tree, rest)
    assert failed == {}


@pytest.mark.parametrize('release, path', CORRECTED)
def test_only_the_corrected_result_fails(trees, release, path):
    row, tree = CORRECTED[release, path], trees[release]
    assert row['failure'] in failures('tools/muster', tree, [path], '--fail-fast')[path][0]
    text = (tree / path).read_text()
    for old, new in row['edits']:
        assert text.count(old) == 1
        text = text.replace(old, new)
    edited = path.removesuffix('.yaml') + '.yml'  # beside its includes, but not among `scenarios`
    (tree / edited).write_text(text)
    assert failures('tools/muster', tree, [edited]) == {}


def test_every_failure_names_its_wrong_result():
    names = [row['wrong_results'] for kind in ('scenario', 'program', 'combination')
             for row in CORRECTIONS.get(kind, ())]
    assert all(names) and set().union(*names) == set(CORRECTIONS['wrong_results'])


def test_every_earlier_release_is_listed():
    versions = re.findall(r'(?m)^## (\d+\.\d+\.\d+)', (ROOT / 'CHANGELOG.md').read_text())
    assert set(RELEASES) >= set(versions[1:]) > set()
