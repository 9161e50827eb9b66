# SPDX-License-Identifier: Apache-2.0
"""A budget stops work that would take hours. These tests check what is kept, not the clock."""
import base64
import gzip
import json
import re

import pytest

ENDLESS = 'for (;;) { $x++ for 1..1e6; select undef, undef, undef, 0.001 }'


def write(project, code, **keys):
    project.write('s.yaml', {'version': 2, 'seeds': 1, 'duration': '10m', **keys, 'cluster': {
        'process': 'command', 'nodes': 1, 'config': {'run': ['perl', '-e', code]}}})


@pytest.mark.ci
def test_a_run_in_progress_is_stopped(project):
    """Only runs with several pauses are slow, and the first input is not among them."""
    write(project, 'while ($n < 2) { $t = time; sleep 1; $n++ if time - $t > 2 } ' + ENDLESS,
          fuzz={'faults': ['pause']})
    said = project.passes('fuzz', 's.yaml', '--cpu-time', '2s', '--json', 'out.json')
    assert 'the time was up during input' in said
    assert json.loads(project.read('out.json'))['cpu_ns'] > 2e9  # with the run that was killed


@pytest.mark.ci
@pytest.mark.parametrize('words', [('fuzz', '--fail-fast', '--shrink-time', '1s'),
                                   ('shrink', '--cpu-time', '1s', '-o', 'findings/a.yaml')])
def test_shrinking_stops_a_try_and_keeps_the_finding(project, words):
    """Every seed but one runs for hours."""
    write(project, 'sleep 1; die "broken" if $ENV{MUSTER_SEED} == 1; ' + ENDLESS)
    (project.path / 'findings').mkdir()
    project.write('inputs/s.yaml', project.read('s.yaml'))
    stored = ('--runs', 0, '--merge', 'inputs') if words[0] == 'fuzz' else ()
    assert 'not measured in time' in project.exits([0, 1], *words, *stored, 's.yaml')
    assert 'broken' in project.fails('run', 'findings', '--seed', 1)


@pytest.mark.slow
def test_the_trace_of_a_finding_is_bounded(project):
    write(project, 'sleep 1; print "\\1" x 900, "\\n" for 1..15000; sleep 1; die "broken"',
          fuzz={'from': '1m'})
    said = project.fails('fuzz', 's.yaml', '--runs', 1, '--shrink-time', 0, '--html', 'r.html')
    [trace] = project.glob('findings/*.jsonl')
    assert 'stops at 64 MiB' in said and trace.stat().st_size >> 20 == 64
    assert 'DIVERGED' not in project.passes('replay', trace)
    index = base64.b64decode(re.findall(r'H4sI[\w+/=]+', project.read('r.html'))[-1])
    assert json.loads(gzip.decompress(index))['runs'][0]['verdict'] == 'violated'


@pytest.mark.slow
def test_a_note_says_that_necessary_runs_have_exceeded_the_limit(project):
    """`check` runs on the host, in real time."""
    project.write('s.yaml', {'version': 2, 'seeds': 1, 'duration': '1s', 'cluster': {
        'process': 'command', 'nodes': 1,
        'config': {'run': ['sleep', '99'], 'check': ['sh', '-c', 'sleep 3.1']}}})
    said = project.passes('fuzz', 's.yaml', '--time', '1s')
    assert "s more than '--time'" in said and '\n1 run,' in said
