# SPDX-License-Identifier: Apache-2.0
"""Damage that outlasts its wait fails a run. Slow recoveries and other ways of working pass."""
import json
import shutil

import pytest

from program_pairs import PAIRS

pytestmark = pytest.mark.ci

LEADS = {'output': 'leading', 'until': 'resigned'}
OUTAGE = [{'at': '5s', 'crash': 'db', 'for': '3s'}]
# In each program, $hurt holds for SPAN seconds after a request has failed.
LOOP = '''while (1) {{
    $hurt = time < $until;
    {}
}}'''
PING = '$until = time + SPAN unless ask("db", "PING");'
DAMAGE = {
    'stopped_work': (f'unless ($hurt) {{ {PING} }} nap(1)', 'app no longer sends PING'),
    'leaderless': (f'print $hurt ? "resigned\\n" : "leading\\n"; {PING} nap(1)',
                   'still no node leads'),
    'throwing': (f'print "Error: stale\\n    at poll (a.js:1:2)\\n" if $hurt; {PING} nap(1)',
                 'app keeps printing a stack trace: Error: stale;'),
    'flooding': (f'{PING} nap($hurt ? 0.02 : 3)', 'app still sends PING'),
}


def write(project, program, timeline=OUTAGE, db=None, app=None, **keys):
    shutil.copy(PAIRS / 'Pair.pm', project.path)
    project.write('db.pl', 'require "./Pair.pm"; serve(sub { 1 })')
    project.write('app.pl', f'require "./Pair.pm"; {program}')
    project.write('s.yaml', {
        'version': 2, 'seeds': 2, 'duration': '20s', 'timeline': timeline, **keys,
        'cluster': {'process': 'command', 'groups': {
            'db': {'run': ['perl', 'db.pl'], 'ready': {'output': 'ready'}, **(db or {})},
            'app': {'run': ['perl', 'app.pl'], 'after': ['db'], **(app or {})}}}})


def write_damage(project, kind, span, app=None, **keys):
    app = {'leads': LEADS} | (app or {}) if kind == 'leaderless' else app
    write(project, LOOP.format(DAMAGE[kind][0]).replace('SPAN', str(span)), app=app, **keys)


def words(output):
    return ' '.join(output.split())


def fuzz(project, *more):
    project.muster('fuzz', 's.yaml', '--json', 'out.json', *more)
    return json.loads(project.read('out.json'))


@pytest.mark.parametrize('kind', DAMAGE)
def test_damage_fails_unless_it_is_allowed(project, kind):
    write_damage(project, kind, 1e9)
    said = words(project.fails('run', 's.yaml'))
    assert DAMAGE[kind][1] in said and f'add `allow: [{{reason: {kind}, of: app' in said
    write_damage(project, kind, 1e9, allow=[{'reason': other} for other in DAMAGE if other != kind])
    project.fails('run', 's.yaml')
    write_damage(project, kind, 1e9, allow=[{'reason': kind, 'of': 'app'}])
    project.passes('run', 's.yaml', '--strict')


@pytest.mark.parametrize('kind', DAMAGE)
def test_a_slow_recovery_passes(project, kind):
    write_damage(project, kind, 60 if kind == 'flooding' else 400)
    project.passes('run', 's.yaml', '--strict')


@pytest.mark.parametrize('kind', ['stopped_work', 'leaderless', 'throwing'])
@pytest.mark.parametrize('after', [10, 100])
def test_what_time_alone_brings_about_passes(project, kind, after):
    body = f'$hurt ||= time > $^T + {after}; {DAMAGE[kind][0]}'.replace('SPAN', '1e9')
    write(project, LOOP.format(body), app={'leads': LEADS} if kind == 'leaderless' else None)
    project.passes('run', 's.yaml')


@pytest.mark.parametrize('keys', [{'recovery': False}, {'timeline': [{'at': '5s', 'crash': 'db'}]}])
def test_a_system_that_need_not_recover_passes(project, keys):
    write_damage(project, 'stopped_work', 1e9, **keys)
    project.passes('run', 's.yaml')


@pytest.mark.parametrize('trace, error', [
    ('Traceback (most recent call last):\n  File "a.py", line 1, in f\n    g()\nKeyError: 1',
     'KeyError: 1'),
    ('WARN poll failed\njava.io.IOException: gone\n\tat a.B.c(B.java:1)\nCaused by: a.C\n\tat d(e)',
     'java.io.IOException: gone'),
    ('TypeError: gone\nfor good\n    at f (/a.js:1:2)\n    at /b.js:3:4', 'TypeError: gone'),
    ('http: panic serving: gone\ngoroutine 7 [running]:\nmain.f()\n\t/a.go:1 +0x1',
     'http: panic serving: gone'),
    ("thread 'worker' panicked at a.rs:1:2:\ngone\nstack backtrace:\n   0: f\n      at a.rs:1:2",
     'panicked at a.rs:1:2: gone'),
    (r'{"stack":"Error: gone\n    at f (/a.js:1:2)"}', 'Error: gone'),
    ('Traceback (most recent call last):\n  File "a.py", line 1, in f\n    g("a\\nb")\nOSError: 9',
     'OSError: 9'),
    ('error: retrying\n  at 12 o clock', None),
], ids=['python', 'jvm', 'node', 'go', 'rust', 'json', 'an escape in the source', 'no trace'])
def test_the_message_quotes_the_exception(project, trace, error):
    project.write('trace.txt', trace + '\n')
    body = f'print read_file("$ARGV[0]") if $hurt; {PING} nap(3)'.replace('SPAN', '1e9')
    write(project, LOOP.format(body),
          app={'run': ['perl', 'app.pl', str(project.path / 'trace.txt')]})
    if error:
        assert f'a stack trace: {error};' in words(project.fails('run', 's.yaml'))
    else:
        project.passes('run', 's.yaml')


@pytest.mark.parametrize('body', [
    '$host = "db2" unless ask($host // "db1", $host ? "WEST" : "EAST"); nap(1)',
    '$polls = 1 unless ask("db1", $polls ? "POLL" : "STREAM"); nap($polls ? 0.2 : 2)',
    '$broke = 1 unless ask("db1", "PING"); print "error: degraded\\n" if $broke; nap(1)',
    '$pause = ask("db1", "PING") ? 1 : 300; nap($pause)',
    '$shrunk = 1 unless ask("db1", "QUERY"); ask("db1", "PING") unless $shrunk; nap(1)',
    '$wary = 1 unless ask("db1", "PING"); ask("db1", "ITEM") if $wary; nap(1)',
], ids=['another server', 'polling', 'a new line', 'backoff', 'one call less', 'a new call'])
def test_another_way_of_working_passes(project, body):
    write(project, LOOP.format(body), [{'at': '5s', 'crash': 'db1', 'for': '3s'}], {'nodes': 2})
    project.passes('run', 's.yaml', '--strict')


def test_a_silent_standby_may_swap_roles(project):
    """The first node works until a request fails, and then hands over through the server."""
    write(project, '''if ($ENV{MUSTER_NODE} eq "app1") {
        nap(1) while ask("db", "PING"); nap(1) until ask("db", "PING"); ask("app2", "GO"); idle() }
        serve(sub { fork or do { ask("db", "PING"), nap(1) while 1 }; 1 })''', app={'nodes': 2})
    project.passes('run', 's.yaml')


def test_a_confirmation_that_cannot_finish_is_no_pass(project):
    """An endless script is beyond the limits of the simulated Redis."""
    program = r"""nap(1) while ask("db", "PING"); nap(100); $r = new_socket();
        connect $r, Socket::pack_sockaddr_in($ENV{REDIS_PORT}, Socket::inet_aton($ENV{REDIS_HOST}));
        syswrite $r, qq(EVAL "while true do end" 0\r\n); idle()"""
    write(project, program)
    code, said = project.muster('run', 's.yaml')
    assert code != 0 and 'whether that lasts could not finish' in words(said)
    write(project, program, [], fuzz={'nodes': ['db'], 'length': '1s..3s'})
    options = 'fuzz', 's.yaml', '--runs', 8, '-j1'
    assert 'not judged (unconfirmed)' in project.passes(*options, '--json', 'out.json')
    assert project.glob('findings/unshrunk/unconfirmed-*.yaml')
    assert '"not_judged"' in project.read('out.json')
    assert 'an input was not judged' in words(project.fails(*options, '--strict'))


@pytest.mark.slow
@pytest.mark.parametrize('kind', DAMAGE)
def test_a_finding_fails_by_itself_and_passes_on_the_fix(project, kind):
    keys = {'timeline': [], 'fuzz': {'faults': ['crash'], 'nodes': ['db']}}
    write_damage(project, kind, 1e9, **keys)
    project.fails('fuzz', 's.yaml', '--runs', 8, '--fail-fast', '--shrink-time', 0)
    [finding] = project.glob('findings/*.yaml')
    assert DAMAGE[kind][1] in words(project.fails('run', finding, '--trace-dir', 'traces'))
    assert 'identical' in project.passes('replay', *project.glob('traces/*'))
    write_damage(project, kind, 30, **keys)
    project.passes('run', finding, '--strict')
    project.passes('fuzz', 's.yaml', '--runs', 8)


def test_a_load_that_begins_with_the_faults_needs_no_control(project):
    write(project, 'nap(2); $gap = 1 / (12 + rand 30); while (1) { ask("db", "PING"); nap($gap) }',
          [], duration='6s', fuzz={'faults': ['pause'], 'from': '1s', 'until': '2s',
                                   'length': '10ms..100ms'})
    report = fuzz(project, '--runs', 20, '-j1')
    assert report['failed'] == 0 and report['costs']['controls']['runs'] == 0


@pytest.mark.slow
def test_the_runs_that_confirm_a_sign_share_a_start(project, monkeypatch):
    """The written run, the three controls together, and the repeat start once each."""
    project.write('host/starts', '')
    (project.path / 'host/starts').chmod(0o666)
    db = {'setup': ['perl', '-e', '`echo >>/host/starts`; for (1..4e7) {}'],
          'mounts': {'/host': {'host': str(project.path / 'host'), 'writable': True}}}
    keys = {'timeline': [], 'seeds': 1, 'recovery': True,
            'fuzz': {'from': '2s', 'faults': ['crash'], 'nodes': ['db']}}
    options = '--runs', 4, '--fail-fast', '--shrink-time', 0, '-j1'
    write_damage(project, 'stopped_work', 1e9, db=db, **keys)
    report = fuzz(project, *options)
    assert report['failed'] == 1 and report['costs']['controls']['runs'] >= 3
    assert project.read('host/starts').count('\n') == 3
    write_damage(project, 'stopped_work', 1e9, db={'setup': ['true']}, **keys)
    monkeypatch.setenv('MUSTER_SNAPSHOTS', 'check')
    assert 'ran differently' not in project.fails('fuzz', 's.yaml', *options, '-o', 'checked')


@pytest.mark.slow
def test_a_flood_is_not_postponed_for_its_cost(project):
    """The flood makes each input that causes it many times as costly as the baseline."""
    write(project, LOOP.format(f'{PING} nap($hurt ? 0.005 : 1)').replace('SPAN', '1e9'), [],
          duration='120s', fuzz={'faults': ['reset'], 'until': '10s', 'try_checks': False})
    report = fuzz(project, '-j1', '--cpu-time', '15s', '--runs', 1, '--shrink-time', 0)
    assert report['postponed'] == 0 and 'app still sends PING' in json.dumps(report)


@pytest.mark.parametrize('latency', ['400ms', '600ms'])
def test_a_link_that_stays_slow_is_not_restored(project, latency):
    """The poller is correct: each of its requests now takes longer than it waits."""
    poll = 'print "Error: timeout\\n    at poll (a.js:1:2)\\n" if time > $began + 0.5'
    write(project, f'use Time::HiRes "time"; while (1) {{ nap(5); $began = time; '
                   f'ask("db", "PING"); {poll} }}',
          [{'at': '2s', 'link': 'app-db', 'latency': latency}])
    project.passes('run', 's.yaml')


@pytest.mark.parametrize('kind', DAMAGE)
def test_a_link_that_stays_slow_excuses_no_other_damage(project, kind):
    write_damage(project, kind, 1e9,
                 timeline=[{'at': '2s', 'link': 'app-db', 'latency': '1ms'}, *OUTAGE])
    assert DAMAGE[kind][1] in words(project.fails('run', 's.yaml'))
