# SPDX-License-Identifier: Apache-2.0
"""A thread that a fault kills fails the run. In each program, a pause makes a heartbeat late."""
import shutil
import subprocess

import pytest

pytestmark = pytest.mark.ci

PYTHON = """
    import threading, time
    def beat():
        while True:
            before = time.time()
            time.sleep(0.5)
            if time.time() - before > LIMIT:
                try:
                    raise KeyError('first')
                except KeyError:
                    raise TimeoutError('late')
    while True:
        thread = threading.Thread(target=beat, name='beat-1')
        thread.start()
        thread.join()
        time.sleep(999)"""
JAVA = """
    public class Beat {
        public static void main(String[] words) throws Exception {
            new Thread(() -> {
                while (true) {
                    long before = System.nanoTime();
                    java.util.concurrent.locks.LockSupport.parkNanos(500_000_000);
                    if (System.nanoTime() - before > LIMIT * 1e9)
                        throw new IllegalStateException("late");
                }
            }, "beat-1").start();
            Thread.sleep(999_000);
        }
    }"""
RUST = """
    use std::{thread, time::{Duration, Instant}};
    fn main() {
        thread::Builder::new().name("beat-1".into()).spawn(|| loop {
            let before = Instant::now();
            thread::sleep(Duration::from_millis(500));
            assert!(before.elapsed().as_secs() < LIMIT, "late");
        }).unwrap();
        thread::sleep(Duration::from_secs(999));
    }"""
LOST = "app still lacks its thread 'beat-N', which died of"


def write(project, run='python3 beat.py', check='true', **keys):
    project.write('s.yaml', {
        'version': 2, 'seeds': 2, 'duration': '6s',
        'cluster': {'process': 'command', 'groups': {'app': {'run': run.split()}}}, **keys,
        'timeline': [{'at': '2s', 'pause': 'app', 'for': '2s'}],
        'finally': [{'on': 'app', 'run': [check]}]})


@pytest.mark.parametrize('name, source, build, run, error', [
    ('beat.py', PYTHON, 'true', 'python3 beat.py', 'TimeoutError'),
    pytest.param('Beat.java', JAVA, 'javac -J-XX:TieredStopAtLevel=1', 'java Beat',
                 'java.lang.IllegalStateException', marks=pytest.mark.slow),
    ('beat.rs', RUST, 'rustc', './beat', 'panicked at')], ids=['python', 'java', 'rust'])
def test_the_bug_is_reported_and_the_fix_is_not(project, name, source, build, run, error):
    def output(limit, verdict):
        project.write(name, source.replace('LIMIT', limit))
        subprocess.run([*build.split(), name], cwd=project.path, check=True)
        return ' '.join(verdict('run', 's.yaml', '--strict').split())

    if not shutil.which(build.split()[0]):
        pytest.skip(f'{build.split()[0]} is not installed')
    write(project, run)
    said = output('1', project.fails)
    assert f'{LOST} {error}' in said and 'add `allow: [{reason: dead_thread, of: app' in said
    assert 'beat-N' not in output('99', project.passes)


def test_a_campaign_names_the_thread(project):
    project.write('beat.py', PYTHON.replace('LIMIT', '1'))
    write(project)
    assert LOST in project.fails('fuzz', 's.yaml', '--runs', 1, '--shrink-time', 0)
    write(project, check='false')
    assert "thread 'beat-N' of app died: TimeoutError: late" in project.fails(
        'fuzz', 's.yaml', '--runs', 1, '--shrink-time', 0)


def test_a_thread_that_retires_without_an_exception_passes(project):
    project.write('beat.py', PYTHON.replace('LIMIT', '1').replace("raise KeyError('first')",
                                                                  'return'))
    write(project)
    project.passes('run', 's.yaml', '--strict')


def test_a_child_process_does_not_replace_a_thread(project):
    forks = PYTHON.replace('thread.join()', 'thread.join(); import os; os.fork()')
    project.write('beat.py', forks.replace('LIMIT', '1'))
    write(project)
    assert LOST in project.fails('run', 's.yaml')


@pytest.mark.parametrize('lifetime', [3, 9999])
def test_a_thread_for_other_work_hides_no_dead_one(project, lifetime):
    project.write('beat.py', PYTHON.replace('LIMIT', '1').replace("""
        thread.join()
        time.sleep(999)""", f"""
        for _ in range(1 if {lifetime} > 60 else 999):
            time.sleep(60)
            threading.Thread(target=time.sleep, args=[{lifetime}]).start()
        time.sleep(9999)"""))
    write(project)
    assert LOST in project.fails('run', 's.yaml')


@pytest.mark.parametrize('delay', ['0', '300'])
def test_a_thread_that_is_replaced_passes(project, delay):
    project.write('beat.py', PYTHON.replace('LIMIT', '1').replace('999', delay))
    write(project)
    assert 'beat-N' not in project.passes('run', 's.yaml', '--strict')


SERVER = """
    import socket, threading
    def talk(peer):
        peer.settimeout(1.5)
        while peer.recv(9):
            pass
    listener = socket.create_server(('', 8000))
    while True:
        threading.Thread(target=talk, args=[listener.accept()[0]]).start()"""
POOL = """
    import socket, time
    pool = [socket.create_connection(('db', 8000)) for _ in range(4)]
    while True:
        before = time.time()
        time.sleep(1)
        if time.time() - before > 2:
            idle, pool = pool, [socket.create_connection(('db', 8000))]
        try:
            for peer in pool:
                peer.send(b'x')
        except OSError:
            time.sleep(2)
            pool = [socket.create_connection(('db', 8000))]"""
TASKS = """
    import threading, time
    def task():
        before = time.time()
        time.sleep(0.9)
        assert time.time() - before < 2
    while True:
        threading.Thread(target=task).start()
        time.sleep(1.5)"""


@pytest.mark.parametrize('app', [POOL, TASKS], ids=['connection', 'task'])
def test_a_thread_for_one_purpose_needs_no_successor(project, app):
    project.write('db.py', SERVER)
    project.write('app.py', app)
    project.write('s.yaml', {
        'version': 2, 'seeds': 2, 'duration': '7400ms',
        'cluster': {'process': 'command', 'groups': {
            'db': {'run': ['python3', 'db.py'], 'ready': {'port': 8000}},
            'app': {'run': ['python3', 'app.py'], 'after': ['db']}}},
        'timeline': [{'at': '2s', 'pause': 'app', 'for': '3s'}]})
    assert 'Exception in thread' in project.passes('logs', 's.yaml')
    project.passes('run', 's.yaml', '--strict')


@pytest.mark.parametrize('limit, keys', [('0', {}), ('99 or not time.sleep(4)', {}),
                                         ('1', {'allow': [{'reason': 'dead_thread'}]})],
                         ids=['before the fault', 'also without it', 'allowed'])
def test_no_report(project, limit, keys):
    project.write('beat.py', PYTHON.replace('LIMIT', limit))
    write(project, **keys)
    assert 'Exception in thread' in project.passes('logs', 's.yaml')
    assert 'beat-N' not in project.passes('run', 's.yaml', '--strict')
