# SPDX-License-Identifier: Apache-2.0
"""A restart policy hides no uncaught error of a running program. Each program ends only once."""
import re
import shutil
import subprocess

import pytest

pytestmark = pytest.mark.ci

DIED = 'app died of an uncaught error'
CATCH = ('import sys, traceback\ndef main():\n try: {}[1]\n except KeyError:\n'
         '  traceback.print_exc(); sys.exit(1)\nmain()')


def write(project, run, *, wait=2, top=(), **keys):
    script = f'[ -e /ran ] && echo up && exec sleep 999; : >/ran; sync; sleep {wait}; exec "$@"'
    group = {'run': ['sh', '-c', script, 'sh', *run], 'restart_after': '1s', **keys}
    return project.write('s.yaml', {
        'version': 2, 'seeds': 1, 'duration': '8s',
        'cluster': {'process': 'command', 'groups': {'app': group, 'other': {'idle': True}}},
        **dict(top)})


def python(code):
    return ['python3', '-S', '-c', code]


def need(program):
    if not shutil.which(program):
        pytest.skip(f'needs {program}')


@pytest.mark.parametrize('run, error', [
    (python('{}[17]'), 'KeyError: 17'),
    (python('try: {}[1]\nexcept KeyError: raise OSError("a\\nb")'), 'OSError: a'),
    (python('raise ExceptionGroup("all", [OSError("a")])'), ''),
    (python('import atexit; atexit.register(print, "bye"); 1 / 0'), 'ZeroDivisionError'),
    (python('import atexit, time; atexit.register(time.sleep, 3); {}[3]'), 'KeyError: 3'),
    (python('raise ValueError("it\'s [long] " * 60)'), 'ValueError'),
    (['python3', '-S', '-m', 'app'], 'KeyError: 2'),
    (['sh', '-c', 'python3 -S app.py || { echo the script has failed; exit 3; }'], 'KeyError: 2'),
    (['node', '-e', 'Promise.reject(new TypeError("no pool"))'], 'TypeError: no pool')])
def test_it_fails_until_the_printed_entry_is_added(project, run, error):
    need(run[0])
    project.write('app.py', '{}[2]')
    output = project.fails('run', write(project, run))
    assert DIED in output and error in output
    entry = re.search(r'`(allow: \[\{reason: uncaught_error, of: app, about: .*?\}\])`', output)[1]
    project.write('allowed.yaml', f'include: s.yaml\n{entry}\n')
    project.passes('run', '--strict', 'allowed.yaml')
    write(project, python('raise LookupError("another")'))
    assert DIED in project.fails('run', 'allowed.yaml')


def test_an_entry_allows_no_equal_error_from_another_place(project):
    project.write('app.py', 'import sys\ndef poll(): {}[1]\ndef store(): {}[1]\n'
                            'globals()[sys.argv[1]]()')
    output = project.fails('run', write(project, ['python3', '-S', 'app.py', 'poll']))
    project.write('allowed.yaml', f"include: s.yaml\n{re.search('`(allow: .*?])`', output)[1]}\n")
    project.passes('run', 'allowed.yaml')
    write(project, ['python3', '-S', 'app.py', 'store'])
    assert DIED in project.fails('run', 'allowed.yaml')


@pytest.mark.parametrize('file, source, build, run', [
    ('a.go', 'package main\nfunc main() { panic("late") }', 'go build -o a a.go', './a'),
    ('a.rs', 'fn main() { panic!("late") }', 'rustc a.rs', './a'),
    ('A.java', 'class A { public static void main(String[] w) { throw new Error("late"); } }',
     'javac A.java', 'java A')], ids=['Go', 'Rust', 'JVM'])
def test_compiled_languages(project, file, source, build, run):
    need(build.split()[0])
    project.write(file, source)
    subprocess.run(build.split(), cwd=project.path, check=True)
    output = project.fails('run', write(project, run.split(), restart='always'))
    assert DIED in output and 'late' in output


@pytest.mark.parametrize('run', [
    python('raise SystemExit("fatal: lost the database")'),
    python(CATCH),
    ['sh', '-c', 'python3 -S -c 1/0; sleep 2; exit 1'],
    ['sh', '-c', 'python3 -S -c 1/0; exit 0'],
    ['node', '-e', 'console.error(new Error("lost")); process.exit(1)']])
def test_an_exit_on_purpose_is_left_to_the_policy(project, run):
    need(run[0])
    project.passes('run', write(project, run))


@pytest.mark.parametrize('keys', [
    {'ready': {'output': 'up'}}, {'wait': 0},
    {'top': {'timeline': [{'at': '500ms', 'partition': [['app'], ['other']], 'for': '1s'}]}}],
    ids=['not ready', 'at once', 'fault during the start'])
def test_an_error_during_the_start_is_left_to_the_policy(project, keys):
    project.passes('run', write(project, python('1 / 0'), **keys))


def test_a_program_that_is_ready_needs_no_second(project):
    run = python('print("up", flush=True); 1 / 0')
    assert DIED in project.fails('run', write(project, run, wait=0, ready={'output': 'up'}))


def test_a_restart_after_a_crash_is_an_undisturbed_start(project):
    top = {'timeline': [{'at': '500ms', 'crash': 'app', 'for': '1s'}]}
    file = project.write('s.yaml', {'version': 2, 'duration': '5s', **top, 'cluster': {
        'process': 'command', 'groups': {'app': {
            'run': python('import time; time.sleep(2); 1 / 0'), 'restart_after': '1s'}}}})
    assert re.search(r'at 3\.\d+s', project.fails('run', file))
