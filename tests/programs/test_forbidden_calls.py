# SPDX-License-Identifier: Apache-2.0
"""A system call that the machine forbids is never blamed on the program."""
import functools
import re
import shlex
import subprocess

import pytest

from build_directory import ROOT

pytestmark = pytest.mark.uninstrumented('b_sanitize')  # the leak checker needs ptrace itself

LISTENS = ['perl', '-MIO::Socket', '-e',
           '$s = IO::Socket::INET->new(Listen => 1, LocalPort => 80) or die; sleep']
FAILS = ['sh', '-c', 'exit 3']


@functools.cache
def numbers():
    macros = subprocess.check_output(['cc', '-E', '-dM', '-include', 'sys/syscall.h', '-'],
                                     input='', text=True)
    values = dict(re.findall(r'#define (__NR\w+) (\w+)', macros))
    return {name[5:]: values.get(value, value) for name, value in values.items()}


@pytest.fixture(scope='module')
def sandbox(tmp_path_factory):
    program = tmp_path_factory.mktemp('sandbox') / 'forbid_call'
    subprocess.run(['cc', ROOT / 'tests/programs/forbid_call.c', '-o', program], check=True)
    return program


def forbid(project, sandbox, call, how='error', run=('sleep', 'infinity'), **more):
    project.write('s.yaml', {'version': 2, 'duration': '2s', 'seeds': 1, 'cluster': {
        'process': 'command',
        'groups': {'app': {'nodes': 2, 'run': run, 'files': {'app.conf': {'text': 'x'}}}}},
        **more})
    filters = [word for name in call.split() for word in (sandbox, numbers()[name], how)]
    words = shlex.join(map(str, [*filters, project.program]))
    project.program = project.write('muster', f'#!/bin/sh\nexec {words} "$@"\n')
    project.program.chmod(0o755)


@pytest.mark.parametrize('call, how', [
    ('ptrace', 'error'), ('ptrace', 'kill'), ('seccomp', 'error'), ('process_vm_readv', 'error'),
    ('process_vm_writev', 'error')])
def test_every_command_names_the_call(project, sandbox, call, how):
    forbid(project, sandbox, call, how)
    for words in 'run s.yaml', 'fuzz s.yaml --runs 2', 'explore s.yaml', 'test -- true':
        output = project.exits([3 if words.startswith('test') else 70], *words.split())
        assert call in output and "'time: real'" in output and 'violated' not in output
    assert project.glob('**/*.yaml') == [project.path / 's.yaml']


def test_a_program_that_needs_the_call_gets_no_verdict(project, sandbox):
    forbid(project, sandbox, 'bind', run=LISTENS)
    assert 'system call bind' in project.exits([70], 'run', 's.yaml')


def test_a_failure_at_the_end_of_the_run_gets_no_verdict_either(project, sandbox):
    usual = project.program
    forbid(project, sandbox, 'bind', workload={
        'write': "perl -MIO::Socket -e 'exit !IO::Socket::INET->new(Listen => 1, LocalPort => 80)'"
                 ' && echo $ID >>items; true',
        'read': 'cat items', 'clients': ['app1'], 'concurrency': 1})
    assert 'system call bind' in project.exits([70], 'run', 's.yaml')
    project.program = usual
    project.passes('run', 's.yaml')


def test_a_program_that_does_without_it_passes(project, sandbox):
    forbid(project, sandbox, 'bind')
    assert 'system call bind' in project.passes('run', 's.yaml', '--strict')


@pytest.mark.parametrize('call', [
    'fsync', 'fdatasync', 'flock', 'fallocate', 'msync', 'mlock', 'epoll_create1', 'eventfd2',
    'timerfd_create', 'inotify_init1', 'shmget', 'setuid'])
def test_calls_that_only_programs_make_are_tried_too(project, sandbox, call):
    forbid(project, sandbox, call, run=FAILS)
    output = project.exits([70], 'run', 's.yaml')
    assert f'system call {call},' in output
    assert re.search('the failure of service_runs: app. exited with .*3', output)


def test_a_deadly_call_that_no_program_makes_is_only_noted(project, sandbox):
    forbid(project, sandbox, 'shmget', 'kill')
    assert 'system call shmget' in project.passes('run', 's.yaml')


def test_a_bug_gets_its_verdict_in_a_usual_container(project, sandbox):
    forbid(project, sandbox, 'mount umount2 unshare setns chroot bpf io_uring_setup keyctl add_key '
           'clone3 personality userfaultfd perf_event_open vmsplice kcmp mbind', run=FAILS)
    assert 'service_runs violated' in project.fails('run', 's.yaml')


@pytest.mark.parametrize('call', ['sync', 'pipe2', 'ftruncate'])  # a program's, and the worker's
def test_death_by_the_filter_gets_no_verdict(project, sandbox, call):
    forbid(project, sandbox, call, 'kill', run=['sync'])
    for words in 'run s.yaml', 'fuzz s.yaml --runs 2':
        output = project.exits([70], *words.split())
        assert 'seccomp filter' in output and 'violated' not in output
    assert project.glob('**/*.yaml') == [project.path / 's.yaml']


@pytest.mark.ci
def test_nor_does_it_in_real_time(project, sandbox):
    forbid(project, sandbox, 'sync', 'kill', run=['sync'])
    project.write('s.yaml', {'version': 2, 'duration': '2s', 'cluster': {
        'process': 'command', 'nodes': 1,
        'config': {'run': ['sync'], 'time': 'real', 'root': 'shared'}}})
    assert 'seccomp filter' in project.exits([70], 'run', 's.yaml')
