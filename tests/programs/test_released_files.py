# SPDX-License-Identifier: Apache-2.0
"""Every trace, recording and scenario in tests/released opens.

test_released.py checks what they mean, and reads the other kinds of file.
"""
import json
import subprocess

import pytest

from build_directory import built
from releases import LAST_RELEASE, RELEASED, assert_replays_or_names_release, unpack

pytestmark = pytest.mark.ci

STORED = sorted(path.name for path in RELEASED.glob('[0-9]*'))
SIMULATOR = built('tests/musterd/policy/policy_sim')  # muster, with the recorded policies


def header(trace):
    with trace.open() as lines:
        return json.loads(next(lines))


def test_the_last_release_has_stored_its_files():
    assert LAST_RELEASE in STORED


@pytest.mark.parametrize('release', STORED)
def test_traces_and_recordings_open(project, release):
    traces = sorted(unpack(release, project.path).rglob('*.jsonl*'))
    assert traces
    for trace in traces:
        lines = trace.read_text().splitlines()
        project.passes('export', trace, '--jsonl', '-o', 'copy')
        assert len(project.read('copy').splitlines()) == len(lines), trace
        project.passes('logs', trace)
        project.passes('report', trace, '-o', 'report.html')
        if header(trace)['process'] != 'command':
            assert_replays_or_names_release(SIMULATOR, trace, release)


@pytest.mark.parametrize('release', [name for name in STORED
                                     if any((RELEASED / name).glob('*-recordings'))])
def test_recordings_become_scenarios(project, release):
    project.program = SIMULATOR
    parts = unpack(release, project.path).glob('*-recordings/**/n?*.jsonl')
    directories = {part.parent for part in parts}
    assert directories
    for directory in directories:
        first = min(directory.glob('n?*.jsonl'))
        code, output = project.muster('new', '--recording', first, '--since', '500ms', '-')
        if "no policy 'failover' version" in output:  # the example has changed since
            assert f'version {release} has recorded' in output
        else:
            assert code == 0 and 'tags: [incident]' in output


@pytest.mark.parametrize('release', STORED)
def test_scenarios_findings_and_corpora_load(project, release):
    paths = [path for path in unpack(release, project.path).rglob('*.yaml')
             if path.name not in ('raft.yaml', 'musterd.yaml')]  # test_released.py completes them
    project.passes('lint', *paths)


@pytest.fixture
def diverging(project):
    """Writes a trace of 0.8.0 whose model has changed, which no version replays."""
    trace = (RELEASED / '0.8.0/model.jsonl').read_text()
    project.write('old.jsonl', trace[:trace.index('{"end"')].replace('ttl: 1s', 'ttl: 2s'))
    return project


@pytest.mark.parametrize('code, words', [
    (3, ['replay']), (3, ['replay', '--at', '2s']), (3, ['replay', '--node', 'n1']),
    (0, ['report', '-o', 'report.html'])])
def test_only_a_trace_of_another_release_names_it(diverging, code, words):
    assert 'replay this trace with muster 0.8.0, which' in diverging.exits([code], *words,
                                                                           'old.jsonl')
    version = subprocess.check_output([built('tools/muster'), '--version'], text=True).split()[1]
    diverging.write('new.jsonl', diverging.read('old.jsonl').replace('0.8.0', version))
    assert 'which recorded it' not in diverging.exits([code], *words, 'new.jsonl')


def test_a_damaged_trace_is_not_blamed_on_its_release(project):
    trace = (RELEASED / '0.8.0/model.jsonl').read_text()
    project.write('old.jsonl', trace.replace('{"i":20,', '{"i":20,,'))
    assert 'which recorded it' not in project.exits([65], 'replay', 'old.jsonl')
