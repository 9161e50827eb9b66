# SPDX-License-Identifier: Apache-2.0
"""A thread that a fault kills is reported. In each program, a pause makes a heartbeat late."""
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
LOST = "thread 'beat-N' of app died after a fault, and was not replaced"


def write(project, run='python3 beat.py', check='true', **keys):
    project.write('s.yaml', {
        'version': 2, 'seeds': 2, 'duration': '6s',
        'cluster': {'process': 'command', 'groups': {'app': {'run': run.split(), **keys}}},
        'timeline': [{'at': '2s', 'pause': 'app', 'for': '2s'}],
        'finally': [{'on': 'app', 'run': [check]}]})


@pytest.mark.parametrize('name, source, build, run, error', [
    ('beat.py', PYTHON, 'true', 'python3 beat.py', 'TimeoutError'),
    pytest.param('Beat.java', JAVA, 'javac -J-XX:TieredStopAtLevel=1', 'java Beat',
                 'java.lang.IllegalStateException', marks=pytest.mark.slow),
    ('beat.rs', RUST, 'rustc', './beat', 'panicked at')], ids=['python', 'java', 'rust'])
def test_the_bug_is_reported_and_the_fix_is_not(project, name, source, build, run, error):
    def output(limit):
        project.write(name, source.replace('LIMIT', limit))
        subprocess.run([*build.split(), name], cwd=project.path, check=True)
        return ' '.join(project.passes('run', 's.yaml', '--strict').split())

    if not shutil.which(build.split()[0]):
        pytest.skip(f'{build.split()[0]} is not installed')
    write(project, run)
    said = output('1')
    assert LOST in said and error in said
    assert 'beat-N' not in output('99')


def test_a_campaign_names_the_thread(project):
    project.write('beat.py', PYTHON.replace('LIMIT', '1'))
    write(project)
    assert LOST in project.passes('fuzz', 's.yaml', '--runs', 1)
    write(project, check='false')
    assert "thread 'beat-N' of app died: TimeoutError: late" in project.fails(
        'fuzz', 's.yaml', '--runs', 1, '--shrink-time', 0)


def test_a_child_process_does_not_replace_a_thread(project):
    forks = PYTHON.replace('thread.join()', 'thread.join(); import os; os.fork()')
    project.write('beat.py', forks.replace('LIMIT', '1'))
    write(project)
    assert LOST in project.passes('run', 's.yaml')


def test_a_thread_that_is_replaced_is_not_called_lost(project):
    project.write('beat.py', PYTHON.replace('LIMIT', '1').replace('999', '0'))
    write(project)
    said = project.passes('run', 's.yaml', '--strict')
    assert "only under faults, thread 'beat-N'" in said and LOST not in said


@pytest.mark.parametrize('limit, keys', [('0', {}), ('99 or not time.sleep(4)', {}),
                                         ('1', {'child_crash': 'ignore'})],
                         ids=['before the fault', 'also without it', 'allowed'])
def test_no_report(project, limit, keys):
    project.write('beat.py', PYTHON.replace('LIMIT', limit))
    write(project, **keys)
    assert 'Exception in thread' in project.passes('logs', 's.yaml')
    assert 'beat-N' not in project.passes('run', 's.yaml', '--strict')
