# SPDX-License-Identifier: Apache-2.0
"""`muster test`, stalls at places, and streaming. tests/verdicts/test_races.py has the races."""
import json
import os
import re
import signal
import subprocess
from pathlib import Path
from xml.etree import ElementTree

import pytest

LOCK_ORDER = Path(__file__).parents[1] / 'verdicts/races/lock_order.c'
# Exits with 1 if its 300 places take more than 25 ms.
DEADLINE = """#include <pthread.h>
#include <time.h>
#include <unistd.h>
int count;
void *idle(void *unused) { pause(); return 0; }
int main(void) {
    pthread_t t; struct timespec a, b;
    pthread_create(&t, 0, idle, 0); clock_gettime(CLOCK_MONOTONIC, &a);
""" + 'count++;\n' * 150 + """clock_gettime(CLOCK_MONOTONIC, &b);
    return (b.tv_sec - a.tv_sec) * 1000000000 + b.tv_nsec - a.tv_nsec > 25000000;
}"""
ENDLESS = ['perl', '-e', '$| = 1; print "begun\n"; select undef, undef, undef, 0.001 while 1']


@pytest.fixture(autouse=True)
def project(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.delenv('MALLOC_PERTURB_', raising=False)


def muster(code, *words):
    result = subprocess.run([os.environ['MUSTER'], *words], capture_output=True, text=True,
                            timeout=600)
    assert result.returncode == code, result.stdout[-3000:] + result.stderr
    return result


def compile_c(source, *flags):
    Path('x.c').write_text(source)
    subprocess.run(['cc', '-g', '-pthread', '-o', 'x', 'x.c', *flags], check=True)


def write_scenario(command, *timeline):
    Path('x.yaml').write_text(json.dumps({
        'version': 2, 'duration': '24h', 'seeds': 1,
        'timeline': [{'at': '0s', 'stall': 'n1', **entry} for entry in timeline],
        'cluster': {'process': 'command', 'nodes': 1, 'config': {'run': command, 'test': True}}}))


def test_arguments_variables_and_both_streams_pass_unchanged(monkeypatch):
    monkeypatch.setenv('PORT', 'red')
    words = ['${X}', '$(PORT)', '$(MUSTER_NODE)', '$(UNSET)', '', 'null', '--help', 'a: "b" #c',
             'é' * 20000]
    result = muster(0, 'test', '--seeds', '1..3', '--', 'sh', '-c',
                    'printf "%s\\n" "$@"; echo $PORT`printenv REDIS_URLS` >&2; touch new',
                    'sh', *words)
    assert result.stdout.splitlines() == words
    assert result.stderr.startswith('red\npassed  sh  3 runs')
    assert 'says little about races' in result.stderr
    assert os.listdir() == []


def test_the_run_ends_with_the_command():
    result = muster(0, 'test', '--seed', '1', '--', 'sh', '-c',
                    'while sleep 1; do echo tick; done & sleep 2.5')
    assert result.stdout == 'tick\ntick\n'
    assert '2.5 s of virtual time' in result.stderr


def test_much_output_is_no_flood():
    assert muster(0, 'test', '--seed', '1', '--', 'seq', '25000').stdout.count('\n') == 25000


@pytest.mark.parametrize('command, text', [
    (['sh', '-c', 'exit 5'], 'exited with status 5'), (['no-such-program'], 'no-such-program'),
    (['sleep', '11'], 'waits in clock_nanosleep, with a timeout.*hangs'),
    (['python3', '-c', 'import threading\ndef stuck(): threading.Event().wait()\nstuck()'],
     'line 2 in stuck.*deadlock')])
def test_a_failure_without_stalls(command, text):
    errors = muster(1, 'test', '--timeout', '10s', '--junit', 'r.xml', '--', *command).stderr
    assert re.search(text, errors, re.S) and 'seed 1, without stalls' in errors
    assert ElementTree.parse('r.xml').getroot().get('failures') == '1'
    assert os.listdir() == ['r.xml']


@pytest.mark.parametrize('words, text', [
    ('', 'no command'), ('x.yaml', 'muster run'), ('--seed 2 --seeds 1..3 -- true', 'excludes'),
    ('--timeout 0 -- true', 'duration'), ('--json - -- true', 'standard output')],
    ids=lambda value: value[:12])
def test_usage(words, text):
    assert text in muster(64, 'test', *words.split()).stderr


@pytest.mark.ci
def test_stalls_do_not_add_up_to_a_timeout():
    compile_c(DEADLINE)
    assert re.search(r' \d{3,} stalls', muster(0, 'test', '--seeds', '1..30', '--', './x').stderr)
    assert 'FLAKY' in muster(1, 'test', '--max-stall', '1s', '--', './x').stderr


@pytest.mark.ci
def test_a_finding_is_the_same_for_any_jobs_and_outlives_a_renamed_function():
    compile_c(LOCK_ORDER.read_text())
    muster(0, 'test', '--max-stall', '0', '--seeds', '1..10', '--', './x')
    for jobs in '12':
        muster(1, 'test', '-j', jobs, '--json', 'r.json', '--', './x')
    assert (Path('findings/x.yaml').read_text()
            == Path('findings/x-2.yaml').read_text().replace('x-2', 'x'))
    assert 'run findings/x-2.yaml' in json.dumps(json.loads(Path('r.json').read_text()))
    compile_c(LOCK_ORDER.read_text().replace('transfer', 'pay'))
    assert 'similar ones fail' in muster(1, 'run', 'findings/x.yaml').stdout
    compile_c('int main(void) { return 0; }')  # as if the test skipped itself
    assert 'no thread stalls any more' in muster(2, 'run', 'findings/x.yaml').stdout


@pytest.mark.ci
def test_address_sanitizer_needs_no_option(monkeypatch):
    monkeypatch.delenv('ASAN_OPTIONS', raising=False)
    compile_c('int main(void) { return 0; }', '-fsanitize=address')
    muster(0, 'test', '--seed', '1', '--', './x')


@pytest.mark.ci
def test_each_test_of_a_go_binary_runs_alone():
    Path('x.test').write_text("""#!/bin/sh
        case $1:$MUSTER_SEED in
        -test.list*) printf 'TestAlone\\nTestA\\nTestB\\nBenchmarkC\\n' ;;
        *Alone* | *TestA*[369] | *TestB*[468] | *Benchmark*) exit 1 ;;
        esac""")
    os.chmod('x.test', 0o755)
    errors = muster(1, 'test', '--keep-going', '--seeds', '1..6', '--', './x.test').stderr
    assert re.findall(r'(\w+) fails alone', errors) == ['TestAlone']
    assert sorted(os.listdir('findings')) == ['TestA.yaml', 'TestB.yaml']
    Path('x.test').write_text('#!/bin/sh\necho TestA; echo TestB')
    assert ' 2 runs' in muster(0, 'test', '--seeds=2', '--', './x.test', '--test.run=A/b').stderr


def test_a_stall_at_a_line_and_held_threads():
    compile_c(DEADLINE)
    for entry in {'place': 'x.c:20', 'by': '3s'}, {'places': 30, 'draw': 1, 'for': '3s'}:
        write_scenario(['./x'], entry)
        assert 'violated at 3.0' in muster(1, 'run', 'x.yaml').stdout
    muster(0, 'shrink', 'x.yaml', '-o', 'small.yaml')
    assert 'main+' in Path('small.yaml').read_text()
    write_scenario(['./x'], {'place': 'x.c:20', 'pass': 2, 'by': '3s'})
    assert 'no thread reached this' in ' '.join(muster(0, 'run', 'x.yaml').stdout.split())


@pytest.mark.parametrize('keys, text', [
    ({'place': 'main'}, 'FILE:LINE'), ({'place': []}, 'FILE:LINE'), ({'places': 0}, 'from 1'),
    ({'places': 1, 'call': 'read'}, 'only one'), ({'pass': 2}, "needs 'place'"),
    ({'draw': 2}, "needs 'places'")])
def test_invalid_entries(keys, text):
    write_scenario(['true'], {'by': '1s', **keys})
    assert text in muster(65, 'lint', 'x.yaml').stderr


def test_the_python_hook_leaves_sitecustomize_and_tracers_alone(monkeypatch):
    monkeypatch.setenv('PYTHONPATH', '.')
    Path('sitecustomize.py').write_text('print("customized")')
    script = ('import sys, threading; own = lambda *_: None; sys.settrace(own); '
              'threading.Thread().start(); assert sys.gettrace() is own')
    assert muster(0, 'test', '--seed', '2', '--', 'python3', '-c', script).stdout == 'customized\n'


@pytest.mark.parametrize('words', [['logs', 'x.yaml'], ['test', '--timeout=24h', '--', *ENDLESS]])
def test_output_comes_while_the_program_runs(words):
    write_scenario(ENDLESS)
    with subprocess.Popen(['timeout', '120', os.environ['MUSTER'], *words], text=True,
                          stdout=subprocess.PIPE) as process:
        line = process.stdout.readline()
        process.send_signal(signal.SIGTERM)
    assert line.endswith('begun\n') and process.returncode not in (0, 124)


@pytest.mark.ci
def test_the_search_abandons_a_run_that_outlasts_it():
    script = 'select undef, undef, undef, 0.001 while $ENV{MUSTER_SEED} > 1'
    result = muster(3, 'test', '-j1', '--cpu-time=1s', '--timeout=24h', '--', 'perl', '-e', script)
    assert 'NO VERDICT  perl  seed 2: it outlasted' in result.stderr
