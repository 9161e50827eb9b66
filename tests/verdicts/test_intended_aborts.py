# SPDX-License-Identifier: Apache-2.0
"""The old key `may_abort` excuses the abort that a node announces, and nothing else."""
import pytest


def write(project, death, **config):
    script = f'echo up; [ -e /ran ] && exec sleep 999; : >/ran; sync; sleep 1; {death}'
    return project.write('s.yaml', {
        'version': 2, 'duration': '6s', 'recovery': True, 'fuzz': {'faults': ['pause']},
        'cluster': {'process': 'command', 'nodes': 1, 'config': {
            'run': ['sh', project.write('app.sh', script).name], 'ready': {'output': 'up'},
            'restart': 'always', **config}}})


@pytest.mark.ci
@pytest.mark.parametrize('command', [['run'], ['fuzz', '--runs', 8, '--shrink-time', 0]])
@pytest.mark.parametrize('value', ['lost .* lease', True])
def test_an_announced_abort_passes(project, command, value):
    death = 'echo lost the lease; kill -ABRT $$'
    assert 'aborted' in project.fails(*command, write(project, death))
    project.passes(*command, '--strict', write(project, death, may_abort=value))


@pytest.mark.parametrize('death, value, failure', [
    ('echo assertion failed; kill -ABRT $$', 'lease', 'SIGABRT'),
    ('echo lease; sleep 2; kill -ABRT $$', 'lease', 'SIGABRT'),
    ('echo false; kill -ABRT $$', False, 'SIGABRT'),
    ('kill -SEGV $$', True, 'SIGSEGV'),
    ('rm /ran; kill -ABRT $$', True, 'crash loop')])
def test_other_deaths_still_fail(project, death, value, failure):
    assert failure in project.fails('run', write(project, death, may_abort=value))


def test_a_failed_assertion_needs_its_own_pattern(project):
    death = """echo lease; echo 'a: a.c:3: f: Assertion `n > 0'"' failed."; kill -ABRT $$"""
    assert 'aborted' in project.fails('run', write(project, death, may_abort='lease'))
    project.passes('run', '--strict', write(project, death, may_abort='lease|n > 0'))


def test_a_pause_between_the_line_and_the_abort_does_not_matter(project):
    write(project, 'echo lease; sleep .2; kill -ABRT $$', may_abort='lease')
    project.write('s.yaml', project.read('s.yaml') + 'timeline: [{at: 1100ms, pause: n1, for: 3s}]')
    project.passes('run', '--strict', 's.yaml')


def test_a_later_fault_does_not_renew_the_line(project):
    write(project, 'echo lease; sleep 3; kill -ABRT $$', may_abort='lease')
    project.write('s.yaml', project.read('s.yaml') + 'timeline: [{at: 3.8s, pause: n1, for: 9ms}]')
    assert 'SIGABRT' in project.fails('run', 's.yaml')


def test_bad_values_are_refused(project):
    project.exits([65], 'run', write(project, '', may_abort='('))
