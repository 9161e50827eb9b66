# SPDX-License-Identifier: Apache-2.0
"""A limit of the machine is no finding, and costs no earlier result."""
import shlex

import pytest

CORE = {'version': 2, 'duration': '60s', 'seeds': 1, 'cluster': {'nodes': 3}}


def limit(project, option):
    """Applies to the project's later commands."""
    wrapper = project.write('limited', f"""
        #!/bin/bash
        trap '' XFSZ; ulimit {option}; exec {shlex.quote(str(project.program))} "$@"
        """)
    wrapper.chmod(0o755)
    project.program = wrapper


@pytest.mark.parametrize('option', ['-v 200000', '-d 200000'])
@pytest.mark.parametrize('words', ['run s.yaml', 'fuzz s.yaml --runs 2', 'explore s.yaml',
                                   'shrink s.yaml'])
def test_a_worker_without_memory(project, option, words):
    project.write('s.yaml', CORE)
    limit(project, option)
    assert 'memory' in project.exits([70], *words.split())
    assert not project.glob('findings/*')


@pytest.mark.ci
@pytest.mark.parametrize('option, code, remedy', [
    ('-v 4000000', 'my $n = 5e9; my $x = "x" x $n', 'ulimit -v'),
    ('-S -t 1', 'for (;;) { $x++ for 1..1e6; select undef, undef, undef, 0.001 }', 'ulimit -t')])
def test_a_program_that_inherits_a_limit(project, option, code, remedy):
    project.write('s.yaml', CORE | {'cluster': {
        'process': 'command', 'nodes': 1, 'config': {'run': ['perl', '-e', code]}}})
    limit(project, option)
    assert remedy in project.exits([70], 'fuzz', 's.yaml', '--runs', 1)
    assert not project.glob('findings/*')


@pytest.mark.ci
def test_a_worker_at_its_cpu_limit_is_replaced(project):
    project.write('s.yaml', CORE)
    limit(project, '-S -t 1')
    project.passes('run', 's.yaml', '--seeds', '1..1500', '--quiet')


@pytest.mark.parametrize('report', ['--junit', '--json', '--html'])
@pytest.mark.parametrize('words', ['run s.yaml', 'fuzz s.yaml --runs 1'])
def test_a_report_is_replaced_whole_or_not_at_all(project, words, report):
    project.write('s.yaml', CORE)
    project.write('report', 'old').chmod(0o640)
    project.passes(*words.split(), report, 'report')
    earlier = project.read('report')
    assert earlier != 'old' and (project.path / 'report').stat().st_mode & 0o777 == 0o640
    limit(project, '-f 0')  # as on a full disk, files can be created, but not written
    assert "cannot write 'report'" in project.exits([74], *words.split(), report, 'report')
    assert project.read('report') == earlier
    assert not project.glob('*.tmp')
