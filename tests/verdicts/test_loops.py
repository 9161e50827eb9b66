# SPDX-License-Identifier: Apache-2.0
"""A tight loop is slowed, with a note. One that outlasts the faults is a finding, like a spin."""
import json
import re
import shutil
import subprocess
from pathlib import Path

import pytest

SOURCE = Path(__file__).with_name('tight_loops.c')
OUTAGE = {'at': '2s', 'crash': 'db', 'disk': 'cached', 'for': '3s'}
SLOWED = '; muster slows this loop down'
ENDLESS = {
    'wrong-port': 'retries without a pause while localhost:8001 refuses connections',
    'reads': 'calls recvfrom without a pause, although its input has ended',
    'writes': "retries sendto without a pause, while that fails with 'Broken pipe'",
    'logs': 'prints the same text again and again, without a pause',
    'polls': 'has a thread that runs without waiting, and moves no data',
}
GO_CLIENT = '''
    package main

    import ("log"; "net")

    func main() {
        c, _ := net.Dial("tcp", "localhost:8000")
        for {
            _, err := c.Read(make([]byte, 1))
            log.Println(err)
        }
    }
'''
# It connects once a second. After ten failures, it waits by reading the clock.
GO_WAITER = '''
    package main

    import ("net"; "time")

    var garbage []byte

    func main() {
        for failures := 0; ; failures++ {
            if c, err := net.Dial("tcp", "localhost:8000"); err == nil {
                c.Write([]byte("ping\\n"))
                c.Close()
                failures = 0
            }
            for began := time.Now(); time.Since(began) < time.Second; garbage = make([]byte, 999) {
                if failures < 10 {
                    time.Sleep(time.Second)
                }
            }
        }
    }
'''


def write(project, *mode, host='localhost', timeline=(OUTAGE,), config=None, **keys):
    project.compile(str(SOURCE), 'p')
    db = {'run': ['./p'], 'ready': {'port': 8000}}
    if host == 'localhost':
        db['network'] = 'app'
    groups = {'app': {'run': ['./p', host, *mode], 'after': ['db']}, 'db': db}
    scenario = {'version': 2, 'seeds': 1, 'duration': '8s', 'timeline': list(timeline), **keys,
                'cluster': {'process': 'command', 'groups': groups, 'config': config or {}}}
    project.write('s.yaml', scenario)


def words(output):
    return ' '.join(output.split())


def run(project):
    """Returns the output, and the time in seconds and the attempts of the last reconnection."""
    said = project.passes('run', 's.yaml', '--strict', '--check-determinism', '--trace-dir', '.')
    [trace] = project.glob('*.jsonl')
    records = [json.loads(line) for line in trace.read_text().splitlines()]
    printed = [r for r in records if r.get('k') == 'printed']
    assert not [r for r in printed if r['data'] == 'timeout']
    last = printed[-1]
    return words(said), last['t'] / 1e9, int(re.search(r'\d+', last['data'])[0])


@pytest.mark.parametrize('host', ['localhost', 'db'])
@pytest.mark.parametrize('mode', ['blocking', 'nonblocking'])
def test_refused_connections_are_few_and_the_client_is_back_in_time(project, mode, host):
    write(project, mode, host=host)
    said, at, attempts = run(project)
    assert f'app retries without a pause while {host}:8000 refuses connections{SLOWED}' in said
    assert 128 < attempts < 250 and 5 < at < 5.05


@pytest.mark.ci
@pytest.mark.parametrize('mode, most', [('blocking', 1200), ('nonblocking', 5000)])
def test_a_long_outage(project, mode, most):
    """The second has a timeout of 200 ms, which each refusal must precede."""
    write(project, mode, timeline=[{**OUTAGE, 'for': '15m'}], duration='16m')
    _, at, attempts = run(project)
    assert attempts < most and 902 < at < 902.05


@pytest.mark.parametrize('fault, note', [
    ({'answer': 'db', 'error': 503}, 'db:8000 answers 503'),
    ({'dns': 'fail'}, 'DNS answers with an error')])
def test_errors_from_a_server(project, fault, note):
    write(project, 'nonblocking', host='db', duration='25s',
          timeline=[{'at': '2s', 'for': '20s', **fault}])
    said, at, attempts = run(project)
    assert f'app retries without a pause while {note}{SLOWED}' in said
    assert attempts < 400 and 22 < at < 22.05


@pytest.mark.ci
def test_a_loop_before_any_fault_is_slowed_later(project):
    write(project, 'wrong-port', 'always', timeline=[], duration='4s')
    assert ENDLESS['wrong-port'] + SLOWED in words(project.passes('run', 's.yaml'))


def test_a_loop_with_a_pause_is_left_alone(project):
    write(project, 'paced')
    said, _, attempts = run(project)
    assert SLOWED not in said and attempts > 270


def test_a_loop_that_ends_late_passes(project):
    write(project, 'detour', recovery=True)
    said, at, _ = run(project)
    assert SLOWED in said and at > 8


@pytest.mark.ci
@pytest.mark.parametrize('mode', ENDLESS)
def test_a_loop_that_outlasts_the_faults_fails(project, mode):
    write(project, mode)
    said = words(project.exits([2], 'run', 's.yaml'))
    assert re.search(r'recovery.* waited \d+ s after the last fault, and app still ', said)
    assert f'still {ENDLESS[mode]}' in said


@pytest.mark.ci
@pytest.mark.parametrize('mode', ['wrong-port', 'reads', 'polls'])
def test_a_loop_that_needs_no_fault_passes(project, mode):
    write(project, mode, 'always', duration='6s')
    assert SLOWED in project.passes('run', 's.yaml')


@pytest.mark.ci
def test_the_ends_of_many_connections_are_no_loop(project):
    write(project, 'hangs-up', recovery=True)
    assert SLOWED not in run(project)[0]


@pytest.mark.parametrize('keys', [{'recovery': False}, {'timeline': [{'at': '2s', 'crash': 'db'}]}])
def test_a_loop_is_excused_like_any_lack_of_recovery(project, keys):
    write(project, 'wrong-port', **keys)
    assert SLOWED in project.passes('run', 's.yaml')


def campaign(project, *options):
    code, said = project.muster('fuzz', 's.yaml', '--json', 'report.json', *options)
    return code, words(said), json.loads(project.read('report.json'))


SEARCH = {'timeline': [], 'fuzz': {'nodes': ['db'], 'faults': ['crash'], 'try_checks': False}}


@pytest.mark.ci
def test_a_search_judges_every_run_of_a_retry_loop(project):
    write(project, 'nonblocking', **SEARCH)
    reports = []
    for jobs in 1, 2:
        code, said, report = campaign(project, '--runs', 8, '--jobs', jobs)
        assert code == 0 and SLOWED in said and 'only in part' not in said
        reports.append([report[key] for key in ('runs', 'stopped', 'simulated_ns')])
    assert reports[0] == reports[1] and reports[0][:2] == [8, 0]


def check_finding(project, message):
    """It is shrunk to one fault, fails from its file, and passes with the fix."""
    [finding] = project.glob('findings/*.yaml')
    assert finding.read_text().count('crash:') == 1
    assert re.search(message, words(project.exits([2], 'run', finding)))
    project.write('p.c', SOURCE.read_text().replace('handle_failure();', ''))
    project.compile('p.c', 'p')
    project.passes('run', finding, '--strict')


@pytest.mark.slow
def test_a_search_shrinks_an_endless_loop(project):
    write(project, 'wrong-port', **SEARCH)
    assert campaign(project, '--runs', 4)[0] == 2
    check_finding(project, ENDLESS['wrong-port'])


@pytest.mark.slow
def test_a_spin_after_a_fault_is_a_finding_and_the_search_goes_on(project):
    write(project, 'spins', **SEARCH)
    message = r'after a fault, a thread of app spins without a system call, in handle_failure \('
    code, said, report = campaign(project, '--runs', 8)
    assert code == 2 and re.search(message, said) and 'does not show a bug' not in said
    assert report['runs'] == 8 and report['failed'] > 1
    check_finding(project, message)


@pytest.mark.slow
def test_a_long_computation_is_no_spin(project):
    write(project, 'computes', **SEARCH)
    assert campaign(project, '--runs', 2)[0] == 0


@pytest.mark.ci
@pytest.mark.skipif(not shutil.which('go'), reason='needs Go')
def test_a_goroutine_that_reads_a_closed_connection(project):
    """It moves to another thread whenever Go preempts it."""
    write(project)
    project.write('client.go', GO_CLIENT)
    subprocess.run(['go', 'build', 'client.go'], cwd=project.path, check=True)
    project.write('s.yaml', project.read('s.yaml').replace('"./p", "localhost"', '"./client"'))
    assert 'app still calls read without a pause' in words(project.exits([2], 'run', 's.yaml'))


@pytest.mark.slow
@pytest.mark.skipif(not shutil.which('go'), reason='needs Go')
def test_a_go_loop_that_only_reads_the_clock_does_not_use_up_the_campaign(project):
    write(project, **SEARCH)
    project.write('client.go', GO_WAITER)
    subprocess.run(['go', 'build', 'client.go'], cwd=project.path, check=True)
    project.write('s.yaml', project.read('s.yaml').replace('"./p", "localhost"', '"./client"'))
    said = words(project.passes('fuzz', 's.yaml', '--runs', 6))
    assert 'gets shorter outages, because a long run was stopped' in said


@pytest.mark.slow
def test_a_spin_that_needs_no_fault_has_no_verdict(project):
    write(project, 'spins', 'always')
    assert 'cannot preempt a thread' in words(project.exits([70], 'run', 's.yaml'))
