# SPDX-License-Identifier: Apache-2.0
"""The fuzzer begins with ordinary failures, and then changes a run's length and load."""
import json
import re
import shutil

import pytest

from program_pairs import PAIRS

pytestmark = pytest.mark.ci

WIPES = {'store_flushall', 'store_restore', 'store_evict'}
PROGRAM = r"""
    require './Pair.pm';
    sub dial {
        my $peer = new_socket();
        my $address = Socket::inet_aton($_[0]) // return;
        connect($peer, Socket::pack_sockaddr_in($_[1], $address)) ? $peer : undef;
    }
    sub redis {
        my $peer = dial($ENV{REDIS_URL} =~ m{//(.*):(\d+)}) // return;
        syswrite $peer, "@_\r\nQUIT\r\n";
        join '', <$peer>;
    }
    eval shift;
    die $@ if $@;
"""
LIST = 'serve(sub { save("all", load("all") . " $_[0]") if $_[0] ne "list"; load("all") })'
ITEMS = {'write': """perl p.pl 'exit !ask("app", $ENV{ID})' """,
         'read': """perl p.pl 'print ask("app", "list") // die' """,
         'clients': ['client'], 'every': '1s'}
REDIS_ITEMS = {**ITEMS, 'write': """perl p.pl 'exit(redis("SADD s $ENV{ID}") !~ /^:/)' """,
               'read': """perl p.pl '($_ = redis("SMEMBERS s")) =~ /^[*].*OK/s or die; print' """}


def perl(code, **keys):
    return {'run': ['perl', 'p.pl', code], **keys}


def write(project, groups, **keys):
    shutil.copy(PAIRS / 'Pair.pm', project.path)
    project.write('p.pl', PROGRAM)
    client = {'client': {'idle': True}} if 'workload' in keys else {}
    project.write('s.yaml', {'version': 2, 'duration': '8s', **keys,
                             'cluster': {'process': 'command', 'groups': {**groups, **client}}})


def fuzz(runs, *more):
    return 'fuzz', 's.yaml', '--runs', runs, '--shrink-time', 0, *more


def edit(project, name, old, new):
    assert old in project.read(name)
    project.write(name, project.read(name).replace(old, new))


def with_pair(name):
    return pytest.mark.parametrize('pair', [name], indirect=True)


# ---- ordinary failures first ----

def test_first_input_is_a_late_power_failure(project):
    write(project, {'app': perl(LIST.replace('save', 'write_file').replace('load', 'read_file'))},
          workload=ITEMS)
    assert 'no_lost_items' in project.fails(*fuzz(1))
    [finding] = project.glob('findings/*.yaml')
    assert re.search(r'after: 3\S+ until: \S+ when: op_ok, for: \S+ crash: app}',
                     finding.read_text())


@pytest.mark.parametrize('entry, breaks', [
    ({}, False), ({'silent': True}, False), ({'endpoint': 'db'}, True)])
def test_reset_spares_localhost_unless_it_is_named(project, entry, breaks):
    echo = ('$l = new_socket(); bind $l, Socket::pack_sockaddr_in(7000, Socket::INADDR_ANY());'
            'listen $l, 1; accept $p, $l; syswrite $p, $_ while <$p>; idle()')
    ping = ('sleep 1; $p = dial("127.0.0.1", 7000);'
            'while (sleep 1) { syswrite $p, "x\\n"; line_in_time(sub { <$p> }) or die }')
    write(project, {'app': perl(ping), 'db': perl(echo, network='app')},
          timeline=[{'at': '3500ms', 'reset': 'app', 'optional': True, **entry}])
    (project.fails if breaks else project.passes)('run', 's.yaml')


def test_items_in_redis_are_wiped_only_on_request(project):
    write(project, {}, workload=REDIS_ITEMS)
    output = project.passes(*fuzz(8, '--left-out'))
    assert all(kind in output for kind in WIPES) and 'opt-in' in output
    write(project, {}, workload=REDIS_ITEMS, fuzz={'often': ['store_flushall']})
    assert 'no_lost_items' in project.fails(*fuzz(12, '--fail-fast'))


@pytest.mark.slow
def test_leader_gets_wipes_that_do_not_count_against_items(project):
    write(project, {'app': perl('print "leading\\n"; idle()', leads={'output': 'leading'})},
          workload=REDIS_ITEMS, fuzz={'without': ['exec'], 'length': '10ms..1s'})
    assert 'loses items when Redis is wiped' in project.passes(*fuzz(24))


@pytest.mark.slow
def test_wipes_come_late_and_make_a_finding_of_their_own(project):
    count = ('while (1) { sleep 1; line_in_time(sub { redis("INCR n") }) =~ /^:(\\d+)/ or next;'
             'die "gap\\n" if $n && $1 != $n + 1; $n = $1 }')
    write(project, {'app': perl(count)}, fuzz={'length': '10ms..2s'})
    assert not re.search(r'store_(flushall|evict|restore) \d', project.fails(*fuzz(20), '-v'))
    output = project.fails('fuzz', 's.yaml', '--runs', 90, '--json', 'out.json')
    ordinary, wiped = json.loads(project.read('out.json'))['findings']
    assert not WIPES & set(ordinary['faults']) and WIPES & set(wiped['faults'])
    assert ordinary['id'] != wiped['id']
    assert 'without: [store_flushall, store_restore, store_evict]' in output


def test_new_restarts_only_a_program_with_a_dependency(project):
    write(project, {})
    project.passes('new', 'with.yaml', '--', 'perl', 'p.pl', 'redis("PING"); idle()')
    project.passes('new', 'without.yaml', '--', 'perl', 'p.pl', 'idle()')
    assert 'restart_after: 1s' in project.read('with.yaml')
    assert 'restart_after' not in project.read('without.yaml')


@with_pair('lease-ignores-refusal')
def test_correct_lease_needs_overlap(pair):
    pair.fix()
    edit(pair, 'tenant.pl', 'nap(1);', 'nap(0.1) for 1 .. 10;')
    pair.passes('run', 'faults.yaml', '--strict')
    edit(pair, 'scenario.yaml', ', overlap: 15s', '')
    assert 'one_leader' in pair.exits((1,), 'run', 'faults.yaml')


TAKES_OVER = r'print "got\n"'
TAKES_TURNS = r'for (1 .. 8) { print "got\n"; nap(0.4); print "lost\n"; nap(0.1) }'


def write_lease(project, seconds, rival, *timeline):
    """n1 leads for so long, n2 is its rival after a second, and n3 is a bystander."""
    code = ('$_ = $ENV{MUSTER_NODE};'
            rf'if (/1/) {{ print "got\n"; nap({seconds}); print "lost\n" }}'
            f'elsif (/2/) {{ nap(1); {rival} }} idle()')
    leads = {'output': 'got', 'until': 'lost', 'overlap': '2s', 'grace': '2s'}
    write(project, {})
    project.write('s.yaml', {
        'version': 2, 'seeds': 1, 'duration': '8s', 'timeline': timeline, 'recovery': True,
        'cluster': {'process': 'command', 'nodes': 3, 'config': perl(code, leads=leads)}})


@pytest.mark.parametrize('rival, timeline', [
    (TAKES_TURNS, []),
    (TAKES_OVER, [{'at': '2s', 'every': '1s', 'count': 4, 'pause': 'n1', 'for': '1ms'}]),
    (TAKES_OVER, [{'at': '500ms', 'slow': 'n3', 'by': '1ms', 'for': '7s'}])],
    ids=['short turns', 'short pauses', 'slow bystander'])
def test_overlaps_add_up(project, rival, timeline):
    write_lease(project, 5, rival, *timeline)
    said = project.fails('run', 's.yaml')
    assert 'n1 and its successor n2' in said and ('leads.until' in said) == (rival == TAKES_OVER)
    write_lease(project, 2.5, rival, *timeline)
    project.passes('run', 's.yaml')


def test_overlap_after_the_duration_gets_its_time(project):
    write_lease(project, 999, TAKES_OVER, {'at': '500ms', 'pause': 'n1', 'for': '20s'})
    assert 'check `leads.until`' in project.fails('run', 's.yaml')


def test_holder_that_stays_slow_is_excused(project):
    write_lease(project, 5, TAKES_OVER, {'at': '500ms', 'slow': 'n1', 'by': '1s'})
    project.write('s.yaml', project.read('s.yaml').replace('recovery: true', ''))  # it never ends
    assert 'is slowed down' in project.passes('run', 's.yaml')


# ---- stretched runs ----

@with_pair('outage-outlasts-retries')
@pytest.mark.parametrize('old, new', [
    ('1', '600'), ('100', '700'), ('1', '1200; alarm 1200; alarm 0')])
@pytest.mark.slow
def test_raising_a_timeout_is_no_fix(pair, old, new):
    edit(pair, 'gateway.pl', '= 300;', f'= {old};')
    pair.fails('fuzz', 'scenario.yaml', '--fail-fast', '--runs', 12, '--shrink-time', '10m')
    [finding] = pair.glob('findings/*.yaml')
    assert 'by: 20m' not in finding.read_text()
    edit(pair, 'gateway.pl', f'PATIENCE = {old};', f'PATIENCE = {new};')
    pair.passes('run', finding, '--seed', 1)
    pair.fails('run', finding)


@with_pair('outage-outlasts-retries')
def test_limit_on_length_rules_out_a_stretch(pair):
    pair.write('s.yaml', {'include': 'scenario.yaml', 'fuzz': {'length': '1ms..5s'}})
    pair.passes(*fuzz(12))
    pair.write('s.yaml', {'include': 'scenario.yaml', 'fuzz': {'until': '5s'}})
    pair.fails(*fuzz(24))


def test_long_outage_begins_in_the_middle_of_a_request(project):
    """The client's greeting has a timeout, so an outage between two requests is harmless."""
    server = ('$l = new_socket(); bind $l, Socket::pack_sockaddr_in(7000, Socket::INADDR_ANY());'
              'listen $l, 9; print "ready\\n"; while (1) { accept my $p, $l or next;'
              'syswrite $p, "hello\\n"; line_in_time(sub { <$p> }) and syswrite $p, "done\\n" }')
    client = ('$SIG{ALRM} = sub { die "the request hangs\\n" }; while (sleep 2) { my $p;'
              'line_in_time(sub { $p = dial("api", 7000) and <$p> }) or next;'
              'syswrite $p, "work\\n"; alarm 300; scalar <$p>; alarm 0 }')
    groups = {'api': perl(server, ready={'output': 'ready'}), 'app': perl(client, after=['api'])}
    write(project, groups, fuzz={'faults': ['partition']})
    output = project.fails(*fuzz(24, '--fail-fast'))
    assert 'the request hangs' in output
    assert re.search(r'when: net.received, of: api, for: \d{3,}s', output)
    [finding] = project.glob('findings/*.yaml')
    edit(project, 's.yaml', 'scalar <$p>', 'line_in_time(sub { <$p> })')
    project.passes('run', finding, '--seed', 1)


def simulated_seconds(project):
    return json.loads(project.read('out.json'))['simulated_ns'] / 1e9


def test_busy_cluster_is_not_stretched(project):
    write(project, {'app': perl('nap(0.002) while 1', nodes=2)}, duration='2s')
    project.passes(*fuzz(4, '--json', 'out.json'))
    assert simulated_seconds(project) < 20


def test_run_that_gets_busy_in_an_outage_is_stopped(project):
    poll = 'while (1) { redis("PING") ? sleep 1 : map { nap(0.001) } 1 .. 100 }'
    write(project, {'app': perl(poll)}, duration='4s')
    assert 'too busy' in project.passes(*fuzz(12, '--json', 'out.json'))
    assert simulated_seconds(project) < 200


def test_steady_retries_may_still_back_off(project):
    """They would exceed the limit if they went on for the whole outage."""
    poll = ('while (1) { if (redis("PING")) { sleep 1; $failed = 0 }'
            'elsif ($failed++ < 80) { nap(0.001) for 1 .. 100 } else { sleep 30 } }')
    write(project, {'app': perl(poll)}, duration='4s')
    assert 'too busy' not in project.passes(*fuzz(12, '--json', 'out.json'))
    assert simulated_seconds(project) > 900


def test_program_that_ends_in_a_long_run_is_no_finding(project):
    write(project, {'app': perl('sleep 200', nodes=2)})
    assert 'a long run fails without faults' in project.passes(*fuzz(6))


def test_stretch_has_few_requests_and_restarts(project):
    write(project, {'app': perl('print "started\\n"; sleep 1 while redis("PING")',
                                restart_after='1s')},
          workload={'commands': [{'on': 'client', 'run': ['echo', 'asked'], 'every': '1s',
                                  'concurrency': 1}]},
          stretch={'at': '2s', 'by': '1h'}, timeline=[{'at': '2s', 'for': '1h', 'store': 'crash'}])
    output = project.passes('logs', 's.yaml')
    assert 16 < output.count('| asked') < 50 and 16 < output.count('| started') < 50


@pytest.mark.slow
def test_snapshots_and_corpus_serve_inputs_that_change_the_load(project, monkeypatch):
    monkeypatch.setenv('MUSTER_SNAPSHOTS', 'check')
    # The corpus keeps a long outage, because only that makes the server print its line.
    server = LIST.replace('{', '{ warn "long silence\\n" if $last && time - $last > 60;'
                               '$last = time;', 1)
    write(project, {'app': perl(server)}, workload=ITEMS, fuzz={'from': '1s'},
          **{'finally': [{'on': 'client', **perl('exit !ask("app", "list")')}]})
    assert re.search(r'(1[0-3]) runs started from a snapshot; \1 match',
                     project.passes(*fuzz(12, '--corpus', 'corpus')))
    saved = {path: path.read_text() for path in project.glob('corpus/*.yaml')}
    assert 'stretch:' in ''.join(saved.values())
    project.passes(*fuzz(0, '--corpus', 'corpus'))
    assert project.glob('corpus/*.yaml') == list(saved)


# ---- bursts and reconnections ----

BURST = {'at': '2s', 'every': '1us', 'count': 20, 'exec': 'client', 'run': 'workload.write',
         'may_fail': True}


def test_extra_writes_are_checked(project):
    write(project, {'app': perl('serve(sub { $all .= " $_[0]" })')}, workload=ITEMS,
          timeline=[BURST, {'at': '2500ms', 'crash': 'app', 'for': '100ms'}])
    assert 'lacks 22 ' in project.fails('run', 's.yaml')


@pytest.mark.slow
def test_page_that_only_a_burst_overfills_is_no_finding(project):
    paged = LIST.replace('; load("all")', '; join " ", (split " ", load("all"))[0 .. 14]')
    write(project, {'app': perl(paged)}, workload=ITEMS, fuzz={'length': '10ms..1s'})
    assert 'gets no more bursts' in project.passes(*fuzz(10))


@pytest.mark.parametrize('keys, message', [
    ({'timeline': [{**BURST, 'run': 'workload.1'}]}, "there is no 'workload.1'"),
    ({'timeline': [{**BURST, 'exec': 'app'}]}, 'must name nodes on which'),
    ({'timeline': [{**BURST, 'may_fail': False}]}, "needs 'may_fail: true'"),
    ({'stretch': {'at': '9s', 'by': '1m'}}, 'before the end'),
    ({'stretch': {'at': '1s'}}, "'by'")])
def test_bad_keys_are_refused(project, keys, message):
    write(project, {'app': perl(LIST)}, workload=ITEMS, **keys)
    assert message in project.exits((65,), 'run', 's.yaml')


def test_redis_fails_again_during_the_reconnection(project):
    client = ('sub ping { syswrite $p, "PING\\r\\n"; <$p> }'
              'while (1) { nap(0.2); $p = dial($ENV{REDIS_URL} =~ m{//(.*):(\\d+)}) or next;'
              'ping() or die "in the handshake\\n" for 1 .. 3; nap(0.2) while ping() }')
    write(project, {'app': perl(client)}, fuzz={'faults': ['store_crash', 'store_reset']})
    assert 'in the handshake' in project.fails(*fuzz(9, '--fail-fast'))
    assert 'net.opened' in project.glob('findings/*.yaml')[0].read_text()


def test_redis_fails_during_the_first_requests_of_a_process(project):
    """Only the first connection has this handshake, and the first start precedes the faults."""
    client = ('sub ping { syswrite $p, "PING\\r\\n"; <$p> }'
              'while (1) { nap(0.2); $p = dial($ENV{REDIS_URL} =~ m{//(.*):(\\d+)}) or next;'
              'if (!$is_set_up++) { ping() or die "in the setup\\n" for 1 .. 3 }'
              'nap(0.2) while ping() }')
    write(project, {'app': perl(client)},
          fuzz={'from': '1s', 'faults': ['crash', 'store_crash', 'store_reset']})
    assert 'in the setup' in project.fails(*fuzz(40, '--fail-fast'))
    [finding] = project.glob('findings/*.yaml')
    assert 'crash: app' in finding.read_text() and 'net.opened' in finding.read_text()
    edit(project, 's.yaml', 'ping() or die', 'ping() or print')
    project.passes('run', finding, '--seed', 1)
