# SPDX-License-Identifier: Apache-2.0
"""What muster has seen to be broken, or unable to fail, fails without any option. The waiver in
the message lifts the failure, and the corrected program needs none."""
import os
import re

import pytest

from build_directory import built

FUZZ = ('fuzz', '--runs', 4, '--shrink-time', 0)


def write(project, script, config=None, **keys):
    project.write('app.sh', script)
    return project.write('s.yaml', {
        'version': 2, 'duration': '5s',
        'cluster': {'process': 'command', 'nodes': 1,
                    'config': {'run': ['sh', 'app.sh'], **(config or {})}}, **keys})


def failure(project, code, file, command=('run',)):
    return ' '.join(project.exits([code], *command, file).split())


# ---- crashes ----

CHILD = 'ulimit -c 0; sleep 1; sh -c "kill -%s \\$\\$"; %s'


@pytest.mark.parametrize('signal', ['SEGV', 'ABRT'])
def test_a_child_that_crashes(project, signal):
    script = CHILD % (signal, 'exec sleep 99')
    said = failure(project, 1, write(project, script))
    assert f'child process of n1 died of SIG{signal}' in said and 'child_crash' in said
    project.passes('run', '--strict', write(project, script, {'child_crash': 'ignore'}))
    project.passes('run', '--strict', write(project, CHILD % ('TERM', 'exec sleep 99')))


def test_a_wrapper_passes_the_crash_on_as_its_own(project):
    assert 'child process' not in failure(project, 1, write(project, CHILD % ('SEGV', 'exit')))


def test_a_restart_hides_no_crash(project):
    script = '[ -e /ran ] && exec sleep 99; : >/ran; ' + CHILD % ('SEGV', 'exit 1')
    for keys in {}, {'recovery': False}:
        file = write(project, script, {'restart': 'always'}, **keys)
        assert 'SIGSEGV' in failure(project, 1, file)


def test_a_test_runner_judges_its_own_children(project):
    script = CHILD % ('ABRT', 'sleep 1')
    project.passes('run', '--strict', write(project, script, {'test': True}))
    failure(project, 1, write(project, script, {'test': True, 'child_crash': 'fail'}))


# ---- never ----

def forbids(project, script, pattern):
    return write(project, script + '; exec sleep 99', {'events': {'bad': pattern}}, never=['bad'])


@pytest.mark.parametrize('pattern', ['PANIC\npage', r'PANIC\npage', r'(a\nb|c[\n]+d)'])
def test_a_pattern_that_spans_lines(project, pattern):
    assert 'needs a line break' in failure(project, 2, forbids(project, 'echo up', pattern))


@pytest.mark.parametrize('pattern', [r'PANIC\n?', r'PANIC[^\n]*page', r'a\nb|PANIC', r'a\sb'])
def test_a_pattern_that_only_mentions_a_line_break(project, pattern):
    project.passes('run', '--strict', forbids(project, 'echo up', pattern))


def test_a_silent_program_that_logs_to_a_file(project):
    said = failure(project, 2, forbids(project, 'echo a PANIC >>/tmp/app.log', 'PANIC'))
    assert 'matches `events.bad` to /tmp/app.log' in said


@pytest.mark.parametrize('path', ['app.log', 'app.log.1', 'error_log', 'logs/today'])
def test_a_banner_hides_no_log_file(project, path):
    script = f'mkdir logs; echo up; echo %s >>{path}'
    assert path in failure(project, 2, forbids(project, script % 'PANIC', 'PANIC'))
    project.passes('run', '--strict', forbids(project, script % 'fine', 'PANIC'))


@pytest.mark.parametrize('script', [
    'echo fine >>old.log', r'printf "\0PANIC\n" >/tmp/data', 'echo up; echo PANIC >/tmp/data'])
def test_other_files_are_no_log(project, script):
    project.write('old.log', 'PANIC\n')
    project.passes('run', '--strict', forbids(project, script, 'PANIC'))


# ---- load ----

def load(project, period, **keys):
    script = f'echo >>/tmp/n; [ $(($(wc -l </tmp/n) % {period})) = 1 ]'
    return write(project, 'exec sleep 99', duration='4s', workload={'commands': [
        {'run': ['sh', '-c', script], 'every': '200ms', 'concurrency': 1, **keys}]})


@pytest.mark.ci
@pytest.mark.parametrize('words, count', [((), 2), (('--trace-failures',), 1)])
def test_seeds_that_fail_together_leave_failed_traces(project, words, count):
    run = ('run', '--seeds', '1..2', '--trace-dir', 'traces', *words)
    assert 'traces/s-2.jsonl' in failure(project, 2, load(project, 4), run)
    ends = [path.read_text().splitlines()[-1] for path in project.glob('traces/*')]
    assert len(ends) == count and all('mostly fails' in end and 'passed' not in end for end in ends)
    project.passes('replay', 'traces/s-2.jsonl')


@pytest.mark.ci
@pytest.mark.parametrize('command', [('run',), FUZZ])
def test_a_load_that_mostly_fails(project, command):
    for period in 4, 100:
        said = failure(project, 2, load(project, period), command)
        assert 'command 1 mostly fails' in said and 'mostly_fails' in said
    project.passes(*command, load(project, 4, expects_errors=True))
    project.passes(*command, load(project, 2))


@pytest.mark.ci
def test_writes_that_mostly_fail(project):
    workload = {'write': 'echo >>/tmp/n; [ $(($(wc -l </tmp/n) % 4)) = 1 ] && echo $ID >>/tmp/ids',
                'read': 'cat /tmp/ids', 'clients': 'n1', 'every': '100ms'}
    assert 'operations fail without faults' in failure(
        project, 2, write(project, 'exec sleep 99', workload=workload))
    project.passes('run', write(project, 'exec sleep 99',
                                workload=workload | {'expects_errors': True}))


# ---- lenient ----

@pytest.mark.parametrize('keys', [{}, {'lenient': True}])
def test_lenient_does_not_lift_recovery(project, keys):
    project.write('app.sh', '[ -e /ran ] || echo up; : >/ran; sync; exec sleep 999')

    def run(code, *timeline):
        return failure(project, code, project.write('s.yaml', keys | {
            'version': 2, 'duration': '20s', 'recovery': True, 'timeline': list(timeline),
            'cluster': {'process': 'command', 'nodes': 2, 'config': {
                'run': ['sh', 'app.sh'], 'ready': {'output': 'up'}}}}))

    hang = {'at': '2s', 'crash': 'n1', 'for': '1s'}
    assert 'n1 is still not ready' in run(2, hang, hang | {'crash': 'n2', 'disk': 'lost'})
    assert '`recovery` could not be checked' in run(2, hang, {'at': '2s', 'crash': 'n2'})


# ---- fencing ----

LEADERS = """
if me == "n1" then leading(true, 1); act("write", 1); sleep(3000); %s
else sleep(1000); leading(true, 2); act("write", 2) end
sleep(99000)
"""


def deposed(project, action, **keys):
    project.write('m.lua', LEADERS % action)
    return project.write('s.yaml', {'version': 2, 'duration': '9s', 'always': ['no_stale_effect'],
                                    **keys,
                                    'cluster': {'process': 'm.lua', 'nodes': 2}})


def test_a_deposed_leader_without_a_token(project):
    assert 'without a token' in failure(project, 1, deposed(project, 'act("write")'))
    for action in 'act("write", 1)', 'leading(false); act("write")':
        project.passes('run', deposed(project, action))
    project.passes('run', deposed(project, 'act("log")', targets={'log': {'runs': 'log'}}))


def test_a_holder_that_reports_no_term_and_forgets_its_token(project):
    def without_terms(action):
        file = deposed(project, action)
        project.write('m.lua', re.sub(r'leading\(true, .\);', '', project.read('m.lua')))
        return file

    assert 'without a token' in failure(project, 1, without_terms('act("write")'))
    for action in 'act("write", 1)', 'act("log")':
        project.passes('run', without_terms(action))


# ---- singleton services ----

@pytest.fixture(autouse=True)
def finds_musterd(monkeypatch):
    monkeypatch.setenv('PATH', os.path.dirname(built('tools/musterd')), prepend=':')


def singleton(project, script, **keys):
    project.write('service.sh', script)
    project.write('musterd.yaml', {
        'node': '${HOSTNAME}', 'members': ['n1'], 'bootstrap': 'all', 'state': '/var/lib/state',
        'store': {'host': 'redis.internal'}, 'lease_ttl': '4s', 'heartbeat_every': '1s',
        'while_leading': ['sh', 'service.sh']})
    return project.write('s.yaml', {'version': 2, 'duration': '40s', **keys, 'cluster': {
        'process': 'command', 'groups': {'daemon': {
            'nodes': ['n1'], 'daemon': {'include': 'musterd.yaml'}, 'env': {'HOSTNAME': 'n1'}}}}})


@pytest.mark.ci
@pytest.mark.parametrize('code', [0, 3])
def test_a_singleton_that_never_runs(project, code):
    said = failure(project, 1, singleton(project, f'exit {code}'))
    assert f'never kept running: it last exited with code {code} on n1' in said


@pytest.mark.ci
def test_a_singleton_may_need_a_few_attempts(project):
    project.passes('run', '--strict', singleton(
        project, 'echo >>/tmp/n; [ $(wc -l </tmp/n) -gt 2 ] && exec sleep 999'))


@pytest.mark.ci
def test_a_singleton_must_run_again_after_a_crash(project):
    crash = [{'at': '25s', 'crash': 'n1', 'for': '1s'}]
    script = 'mkdir %s /var/lib/lock && sync && exec sleep 999'
    assert 'still in a crash loop' in failure(
        project, 2, singleton(project, script % '', timeline=crash, recovery=True))
    project.passes('run', singleton(project, script % '-p', timeline=crash, recovery=True))
