# SPDX-License-Identifier: Apache-2.0
"""Findings and traces are saved under names of their own and can be read, or muster says why."""
import json
import os
import shlex
import subprocess

import pytest

LOSES_ITEMS = {
    'version': 2, 'duration': '6s', 'seeds': 1,
    'cluster': {'process': 'command', 'groups': {'app': {'run': ['sleep', 'infinity']}}},
    'workload': {'write': 'echo $ID >> items', 'read': 'cat items || true', 'clients': ['app']}}
FUZZ = 'fuzz', 's.yaml', '--runs', 1, '--shrink-time', 0
SERVER = ('$s = IO::Socket::INET->new(Listen => 1, LocalPort => 80);'
          'while ($c = $s->accept) { <$c>; print $c "HTTP/1.0 200 OK\\r\\n\\r\\n"; close $c }')


def first_finding(project):
    """Finds it, and removes it with its trace."""
    project.write('s.yaml', LOSES_ITEMS)
    project.fails(*FUZZ)
    trace, finding = project.glob('findings/*.*')
    trace.unlink()
    finding.unlink()
    return finding


@pytest.mark.ci
def test_a_name_that_another_campaign_is_writing_is_left_to_it(project):
    finding = first_finding(project)
    draft = project.write(f'{finding}.tmp', 'of the other campaign')
    project.fails(*FUZZ)
    assert draft.read_text() == 'of the other campaign'
    assert [path.name for path in project.glob('findings/*.*') if path != draft] == \
        [f'{finding.stem}-2.jsonl', f'{finding.stem}-2.yaml']


@pytest.mark.ci
@pytest.mark.parametrize('block, reason', [
    (os.mkdir, 'Is a directory'), (lambda path: os.symlink('/dev/full', path), 'No space left')])
def test_a_campaign_reports_a_trace_that_it_cannot_save(project, block, reason):
    finding = first_finding(project)
    block(finding.with_suffix('.jsonl'))
    output = project.exits([74], *FUZZ, '--json', 'r.json')
    assert f"cannot write the trace 'findings/{finding.stem}.jsonl': {reason}" in output
    assert finding.exists() and '.jsonl' not in project.read('r.json')


@pytest.mark.ci
@pytest.mark.parametrize('command, timeline', [
    ('explore', []), ('shrink', [{'at': '3s', 'crash': 'app', 'for': '1s'}])])
def test_other_searches_report_it_too(project, command, timeline):
    project.write('s.yaml', LOSES_ITEMS | {'timeline': timeline})
    (project.path / 'out.jsonl').symlink_to('/dev/full')
    output = project.exits([74], command, 's.yaml', '-o', 'out.yaml')
    assert output.count("cannot write the trace 'out.jsonl': No space left") == 1
    assert project.glob('out.yaml')


@pytest.mark.ci
def test_the_input_stays_if_the_disk_has_no_room_for_its_finding(project):
    mount = 'mount -t tmpfs -o size=$(getconf PAGESIZE) none findings'
    (project.path / 'findings').mkdir()
    if subprocess.run(['unshare', '-rm', 'sh', '-c', mount], cwd=project.path).returncode:
        pytest.skip('not applicable: this user cannot mount a small disk')
    project.write('s.yaml', LOSES_ITEMS)
    usual = project.program
    script = f'{mount}; "$@"; code=$?; cp -r findings kept; exit $code'
    words = shlex.join(['unshare', '-rm', 'sh', '-c', script, 'sh', str(usual)])
    project.program = project.write('muster', f'#!/bin/sh\nexec {words} "$@"\n')
    project.program.chmod(0o755)
    output = project.exits([74], *FUZZ)
    assert "cannot write 'findings/no_lost_items-1.yaml'" in output
    assert 'run findings/no_lost_items' not in output and ', not written' in output
    (kept,) = project.glob('kept/**/*.yaml')
    assert str('findings' / kept.relative_to(project.path / 'kept')) in output
    project.program = usual
    project.fails('run', kept)


def test_a_node_named_dns_has_a_readable_trace(project):
    project.write('s.yaml', {
        'version': 2, 'duration': '2s', 'seeds': 1,
        'cluster': {'process': 'command', 'groups': {
            'dns': {'run': ['perl', '-MIO::Socket', '-e', SERVER], 'ready': {'port': 80}},
            'client': {'idle': True, 'after': ['dns']}}},
        'workload': {'commands': [{'on': 'client', 'run': ['getent', 'hosts', 'dns']},
                                  {'on': 'client', 'run': {'url': 'http://dns/'}}]}})
    output = project.passes('logs', 's.yaml', '--network')
    assert 'dns:80' in output and 'looks up dns A' in output
    project.passes('run', 's.yaml', '--trace-dir', '.')
    (trace,) = project.glob('*.jsonl')
    lines = trace.read_text().replace('"dns server"', '"dns"').splitlines(keepends=True)
    assert json.loads(lines[0])['endpoints'].count('dns') == 2  # as 0.8.0 wrote it
    trace.write_text(''.join(lines[:-1]))  # the last line has a digest
    assert 'dns:80' in project.passes('logs', trace, '--network')
