# SPDX-License-Identifier: Apache-2.0
"""What `muster test` does with a project's home, reports, servers, failing tests and start-up."""
import json
import os
import pwd
import re
import shutil
import socket
import subprocess
from pathlib import Path

import pytest

from build_directory import SYSTEM_PYTHON

PYTHON = SYSTEM_PYTHON
PYTEST = (PYTHON, '-m', 'pytest', '-q', '--tb=short')
LOCK_ORDER = (Path(__file__).parents[1] / 'verdicts/races/lock_order.c').read_text()
RACE = '''import threading
total = 0
def add():
    global total
    seen = total
    total = seen + 1
def test_race():
    threads = [threading.Thread(target=add) for _ in range(3)]
    for t in threads: t.start()
    for t in threads: t.join()
    assert total == 3
'''
FIXED = RACE.replace('total = seen + 1', 'total += 1')


@pytest.fixture(autouse=True)
def environment(monkeypatch):
    for name in 'MALLOC_PERTURB_', 'RUST_BACKTRACE', 'CARGO_TARGET_DIR':
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setenv('PYTEST_DISABLE_PLUGIN_AUTOLOAD', '1')


def once(project, *command):
    return project.passes('test', '--seed', 1, '--', *command)


def test_both_kinds_of_home_are_the_users(project, tmp_path_factory, monkeypatch):
    home = tmp_path_factory.mktemp('home')
    (home / 'settings').write_text('mine\n')
    monkeypatch.setenv('HOME', str(home))
    said = once(project, 'sh', '-c', 'cat ~/settings; getent passwd `id -u` | cut -d: -f6')
    assert said.splitlines()[:2] == ['mine', pwd.getpwuid(os.geteuid()).pw_dir]


def test_a_user_without_an_account_has_the_home_of_the_variable(tmp_path):
    stranger = 'unshare', '--map-user=54321', '--map-group=54321'
    if subprocess.call([*stranger, 'true']) != 0:
        pytest.skip('not applicable: no user namespaces')
    said = subprocess.check_output(
        [*stranger, os.environ['MUSTER'], 'test', '--seed', '1', '--', 'sh', '-c',
         'getent passwd `id -u` | cut -d: -f6'],
        cwd=tmp_path, env={**os.environ, 'HOME': str(tmp_path)}, text=True)
    assert said.splitlines()[0] == str(tmp_path)


def test_timestamps_differ_by_a_microsecond(project):
    once(project, PYTHON, '-c', 'from datetime import datetime as d\n'
                                'assert len({d.now() for _ in range(99)}) == 99')


def test_a_server_on_the_host_is_named_and_the_remedy_works(project):
    with socket.create_server(('127.0.0.1', 0)) as server:
        port = server.getsockname()[1]
        client = f'bash -c ": </dev/tcp/127.0.0.1/{port}"'
        note = f'localhost:{port} is outside the simulation'
        assert note in once(project, 'sh', '-c', client + ' || echo skipped')
        said = project.fails('test', '--', 'sh', '-c', client)
        assert note in said
        project.write('server.py', f'import socket; socket.create_server(("", {port})).accept()')
        remedy = re.search(r"start it inside: muster test -- sh -c '(.*)'", said)[1]
        remedy = remedy.replace('SERVER', f'{PYTHON} server.py').replace('TESTS', client)
        assert note not in once(project, 'sh', '-c', f'{client}; {remedy}')
    said = project.fails('test', '--', 'sh', '-c', client)
    assert note not in said
    assert re.search(rf'FAILED.*\n  .*{port}.*\n  reproduce', said)


def test_a_failed_lookup_is_in_the_summary(project):
    said = project.fails('test', '--', 'getent', 'hosts', 'db.invalid')
    assert re.search(r'FAILED.*\n  .*db\.invalid.*\n  reproduce', said)


# ---- reports ----

WRITER = ('--seeds', '1..3', '--', 'sh', '-ec', '''
    [ "`cat junit.xml`" = old ]; echo $MUSTER_SEED >junit.xml
    mkdir -p cache new .pytest_cache "$REPORTS"; echo >.pytest_cache/x; echo >$TMPDIR/scratch
    echo c >cache/cover.out; echo r >"$REPORTS/r.xml"; echo >gone; rm gone
    for i in `seq 20`; do echo $i >new/$i; done; mv new html''')


@pytest.mark.ci
def test_reports_are_named_or_collected(project, tmp_path_factory, monkeypatch):
    outside = tmp_path_factory.mktemp('reports')
    monkeypatch.setenv('REPORTS', str(outside))
    project.write('junit.xml', 'old')
    assert (f'discarded cache/cover.out, 20 files in html/, junit.xml, {outside}/r.xml, which'
            in project.passes('test', *WRITER))
    assert 'discarded' not in project.passes('test', '--collect', 'out', *WRITER)
    assert project.read('out/junit.xml') == '1\n' and project.read(f'out{outside}/r.xml') == 'r\n'
    assert project.read('junit.xml') == 'old' and not list(outside.iterdir())
    project.passes('test', '--collect', '.', *WRITER)
    assert [project.read(name) for name in ('junit.xml', 'html/20', outside / 'r.xml')] == [
        '1\n', '20\n', 'r\n']
    assert [path.name for path in project.glob('*')] == ['cache', 'html', 'junit.xml', 'out']


def test_collecting_after_a_failure_and_from_a_subdirectory(project):
    top = project.path
    project.write('.git/HEAD', '')
    project.path = project.write('sub/write.py', f'''
        import mmap
        with open("../mapped", "w+b") as f: f.truncate(2); mmap.mmap(f.fileno(), 2)[:] = b"ok"
        print("ok", file=open("{top}/sub/absolute", "w"), end="", flush=True)
        exit(1)''').parent
    project.exits([1], 'test', '--collect', '.', '--', PYTHON, 'write.py')
    assert project.read('../mapped') == project.read('absolute') == 'ok'


def test_collected_text_has_the_paths_of_the_host(project):
    said = project.passes('test', '--seed', 1, '--collect', 'out', '--', 'sh', '-c',
                          r'echo SF:$PWD/a.c x$PWD >text; printf "$PWD\0$PWD" >data')
    assert project.read('out/text') == f'SF:{project.path}/a.c x/muster/project\n'
    assert project.read('out/data') == '/muster/project\0/muster/project'
    assert 'data is binary' in said


def test_collecting_says_what_it_cannot_do(project):
    collect = 'test', '--seed', 1, '--collect'
    project.write('out/a/file', '')
    assert 'no files to collect' in project.passes(*collect, 'out', '--', 'true')
    assert 'ran' not in project.exits([74], *collect, 'out/a/file', '--', 'echo', 'ran')
    said = project.exits([74], *collect, 'out', '--', 'sh', '-c', 'echo 1 | tee a b')
    assert "cannot write 'out/a'" in said and project.read('out/b') == '1\n'


# ---- tests that fail without stalls ----

@pytest.mark.ci
def test_a_race_is_found_beside_a_broken_test(project):
    def write(race):
        project.write('t.py', race + 'import unittest\nclass T(unittest.TestCase):\n'
                      '    def test_broken(self): assert False\n'
                      '    def test_race(self): test_race()\nunittest.main()')

    write(RACE)
    assert 'pass --keep-going' in project.fails('test', '--', PYTHON, 't.py')
    said = project.fails('test', '--keep-going', '--', PYTHON, 't.py')
    assert re.search('FAILED.*without stalls.*test_broken', said)
    assert re.search('FLAKY.*failed test: test_race', said)
    assert 'test_race' in project.fails('run', 'findings', '--fail-fast')
    write(FIXED)
    project.passes('run', 'findings', '--seeds', '1..3')
    said = project.exits([1], 'test', '--keep-going', '--seeds', '1..4', '--', PYTHON, 't.py')
    assert 'no other test failed in 3 runs' in said


@pytest.mark.parametrize('script, code', [
    ('fail A; exit 1', 0), ('true', 0), ('exit 1', 1), ('fail A; fail AB; exit 1', 1),
    ('fail A; exit 2', 1), ('fail A; kill -SEGV $$', 1),
    ('fail A; sleep 1; echo panic: x; exit 1', 1)])
def test_an_ignored_test_excuses_nothing_else(project, script, code):
    config = {'run': ['sh', '-c', 'fail() { echo "--- FAIL: Test$1 (0s)"; echo FAIL; }; ' + script],
              'ignored_tests': ['TestA']}
    for keys, expected in ({'test': True}, code), ({}, 65):
        project.write('s.yaml', {'version': 2, 'duration': '9s', 'seeds': 2, 'cluster': {
            'process': 'command', 'nodes': 1, 'config': config | keys}})
        project.exits([expected], 'run', 's.yaml')


def test_after_a_panic_only_separate_tests_can_go_on(project):
    project.write('x.test', '''#!/bin/sh
        case $1:$MUSTER_SEED in
        -test.list*) printf 'TestPanics\\nTestB\\n' ;;
        :* | *Panics* | *TestB*[468]) exit 2 ;;
        esac''').chmod(0o755)
    assert 'cannot keep going' in project.fails('test', '--keep-going', '--', 'sh', 'x.test')
    assert 'TestPanics fails alone' in project.fails('test', '--keep-going', '--', './x.test')
    assert [path.name for path in project.glob('findings/*')] == ['TestB.yaml']


# ---- other tracers ----

@pytest.mark.ci
@pytest.mark.parametrize('tracer', [[], ['--timid']])
def test_stalls_and_coverage_py_work_together(project, tracer):
    def measured():
        arcs = ('import coverage, os; d = coverage.CoverageData(); d.read(); print(sorted('
                '(os.path.basename(name), sorted(d.arcs(name))) for name in d.measured_files()))')
        return subprocess.check_output([PYTHON, '-c', arcs], cwd=project.path, text=True)

    if subprocess.run([PYTHON, '-c', 'import coverage']).returncode != 0:
        pytest.skip('needs the package python3-coverage')
    command = PYTHON, '-m', 'coverage', 'run', '--branch', *tracer, 'race.py'
    project.write('race.py', FIXED + 'test_race()\nadd()\n')
    subprocess.run(command, cwd=project.path, check=True)
    native = measured()
    assert 'race.py' in native
    said = project.passes('test', '--seed', 2, '--collect', '.', '--', *command)
    assert 'collected .coverage' in said and 'Warning' not in said and measured() == native
    project.write('race.py', RACE + 'test_race()\n')
    project.write('s.yaml', {
        'version': 2, 'duration': '9s', 'seeds': 2,
        'timeline': [{'at': '0s', 'stall': 'n1', 'place': 'race.py:6', 'by': '5ms'}],
        'cluster': {'process': 'command', 'nodes': 1, 'config': {'run': command, 'test': True}}})
    assert 'AssertionError' in project.fails('run', 's.yaml')


# ---- stale binaries ----

@pytest.mark.ci
def test_a_finding_does_not_pass_before_a_rebuild(project, monkeypatch):
    def build(source):
        project.write('x.c', source)
        project.compile('x.c', 'x', '-pthread')

    monkeypatch.setenv('XDG_CACHE_HOME', str(project.path / 'cache'))
    build(LOCK_ORDER)
    project.fails('test', '--', './x')
    project.write('x.c', 'the fix')
    assert 'stale' in project.exits([1], 'run', 'findings')
    build(LOCK_ORDER.replace('FIXED = 0', 'FIXED = 1'))
    project.passes('run', 'findings', '--strict')
    fixed = project.read('x.c')
    project.write('x.c', LOCK_ORDER)
    assert re.search(r'x\.c\s+has\s+changed', project.exits([2], 'run', 'findings', '--seed', 1))
    subprocess.run(['touch', '-d', '2001-01-01', project.path / 'x.c'], check=True)
    assert 'stale' in project.exits([2], 'run', 'findings', '--seed', 1)
    project.write('x.c', fixed)  # as a checkout does
    assert 'newer' not in project.passes('run', 'findings', '--strict', '--seed', 1)
    shutil.rmtree(project.path / 'cache')
    assert 'x.c is newer' in project.passes('run', 'findings', '--strict', '--seed', 1)


@pytest.mark.slow
@pytest.mark.skipif(not shutil.which('cargo'), reason='needs cargo')
def test_a_finding_does_not_pass_on_an_earlier_build_of_cargo(project):
    def cargo(*words):
        return subprocess.run(['cargo', *words, '-q', '--offline'], cwd=project.path).returncode

    race = (Path(__file__).parents[1] / 'verdicts/races/ticket.rs').read_text() + 'fn main() {}'
    manifest = '[package]\nname = "r"\nedition = "2021"\nversion = "0.1.%d"\n'
    project.write('Cargo.toml', manifest % 0)
    project.write('src/lib.rs', '')
    project.write('src/main.rs', race)
    assert cargo('test', '--bins', '--config',
                 f"target.'cfg(unix)'.runner='{project.program} test -j1 --'")
    project.write('src/main.rs', race.replace('FIXED = 0', 'FIXED = 1'))
    assert not (cargo('test', '--bins') or cargo('test', '--lib') or cargo('build'))
    project.passes('run', 'findings', '--strict')  # the newer files are other targets
    project.write('Cargo.toml', manifest % 1)
    project.write('src/main.rs', race)
    assert not cargo('test', '--bins', '--no-run')
    old, new = re.search(r'(?s)r-(\w{16})\s+is\s+stale.*?hash\s+(\w{16})',
                         project.exits([2], 'run', 'findings')).groups()
    [finding] = project.glob('findings/*.yaml')
    finding.write_text(finding.read_text().replace(old, new))
    project.exits([1], 'run', 'findings')


# ---- snapshots ----

def hashes(project, *words):
    said = project.passes('test', '--json', 'r.json', *words)
    return said, re.findall(r'"hash": "(\w+)"', json.dumps(json.loads(project.read('r.json'))))


@pytest.mark.ci
def test_seeds_continue_after_collection_and_equal_runs_from_scratch(project, monkeypatch):
    project.write('test_a.py', 'def test_plain(): pass')
    monkeypatch.setenv('MUSTER_SNAPSHOTS', 'check')
    said = project.passes('test', '--seeds', '1..3', '--', *PYTEST)
    assert '2 runs started from a snapshot; 2 match' in said
    project.write('t.py', FIXED + 'test_race()')
    said, searched = hashes(project, '--seeds', '16..19', '--', PYTHON, 't.py')
    assert '4 runs started from a snapshot; 4 match' in said
    assert hashes(project, '--seed', 19, '--', PYTHON, 't.py')[1][-1] == searched[-1]
    assert 'snapshot' not in project.passes('test', '--seeds', 2, '--fresh-starts', '--', PYTHON,
                                            't.py')


@pytest.mark.parametrize('seeding, values', [('', 2), ('random.seed(1);', 1)])
def test_a_shared_start_has_new_random_numbers_unless_it_seeds_them(project, seeding, values):
    code = f'import random, threading; {seeding} threading.Thread().start(); print(random.random())'
    assert len({project.passes('test', '--seed', seed, '--', PYTHON, '-c', code).split()[0]
                for seed in (2, 3)}) == values


@pytest.mark.ci
def test_threads_before_python_still_stall(project):
    project.write('x.c', LOCK_ORDER)
    project.compile('x.c', 'x', '-pthread')
    said = project.fails('test', '--', 'sh', '-c',
                         f'./x; {PYTHON} -c "import threading; threading.Thread().start()"')
    assert re.search(r'needs [12] stall', said)


@pytest.mark.ci
def test_a_finding_does_not_depend_on_the_length_of_start_up(project):
    project.write('t.py', RACE + 'import time; time.sleep(2.5); test_race()')
    project.fails('test', '--', PYTHON, 't.py')
    project.write('t.py', RACE + 'test_race()')
    project.exits([1], 'run', 'findings', '--seeds', '1..9', '--fail-fast')
