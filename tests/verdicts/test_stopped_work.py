# SPDX-License-Identifier: Apache-2.0
"""Work that stops fails a run, whatever else goes on. Work that has moved passes."""
import json
import shutil

import pytest

from program_pairs import PAIRS

pytestmark = pytest.mark.ci

SERVER = 'serve(sub { 1 })'
OUTAGE = [{'at': '5s', 'crash': 'db', 'for': '3s'}]
READY = {'ready': {'output': 'ready'}}


def write(project, programs, timeline=OUTAGE, **keys):
    """Each group runs a Perl program, which may come with the group's other keys."""
    shutil.copy(PAIRS / 'Pair.pm', project.path)
    groups = {}
    for name, program in ({'db': (SERVER, READY)} | programs).items():
        program, more = program if isinstance(program, tuple) else (program, {'after': ['db']})
        project.write(f'{name}.pl', f'require "./Pair.pm"; {program}')
        groups[name] = {'run': ['perl', f'{name}.pl'], **more} if program else more
    project.write('s.yaml', {'version': 2, 'seeds': 2, 'duration': '20s', 'timeline': timeline,
                             'cluster': {'process': 'command', 'groups': groups}, **keys})


def failure(project, *command):
    return ' '.join(project.fails(*(command or ['run']), 's.yaml').split())


def worker(beat, gives_up):
    return f'''for ($t = 0; ; $t++) {{
        $dead = {gives_up} unless $dead or ask("db", "NEXT");
        ask("db", "BEAT") if $t % {beat} == 0; nap(1) }}'''


def test_a_heartbeat_hides_no_stopped_consumer(project):
    write(project, {'app': worker(15, 1)})
    assert 'app no longer sends NEXT' in failure(project)
    write(project, {'app': worker(15, 0)})
    project.passes('run', 's.yaml', '--strict')


@pytest.mark.parametrize('reaction, fails',
                         [('exit(0)', True), ('idle()', True), ('nap(90)', False)])
def test_a_frequent_heartbeat_hides_no_consumer_with_a_thread(project, reaction, fails):
    write(project, {'app': f'''fork or do {{ ask("db", "NEXT") || {reaction}, nap(1) while 1 }};
                               ask("db", "BEAT"), nap(1) while 1'''})
    if fails:
        assert 'app no longer sends NEXT' in failure(project)
    else:
        project.passes('run', 's.yaml', '--strict')


def test_a_call_that_may_be_an_idle_ping_is_named_and_can_be_demanded(project):
    write(project, {'app': worker(1, 1)})
    assert "add `recurs: ['^NEXT$']`" in ' '.join(project.passes('run', 's.yaml').split())
    write(project, {'app': worker(1, 1)}, recurs=['^NEXT$'], allow=[{'reason': 'stopped_work'}])
    assert 'app no longer sends NEXT' in failure(project)
    write(project, {'app': worker(1, 0)}, recurs=['^NEXT$'])
    project.passes('run', 's.yaml', '--strict')


@pytest.mark.parametrize('keys', [{'recurs': ['NXET']}, {'recurs': ['NEXT'], 'recovery': False}])
def test_a_demand_that_checks_nothing_fails(project, keys):
    write(project, {'app': worker(1, 0)}, **keys)
    assert 'which was never checked' in failure(project)


def test_a_log_line_is_work_too(project):
    program = '''fork or do {{ ask("db", "BEAT"), nap(15) while 1 }};
        while (1) {{ ask("db", "BEAT") or {}; print "sent reading ", $n++, "\\n"; nap(1) }}'''
    write(project, {'app': program.format('idle()')})
    assert "app no longer prints 'sent reading N'" in failure(project)
    write(project, {'app': program.format(1)})
    project.passes('run', 's.yaml', '--strict')


def test_a_thread_that_only_logs_is_missed_beside_other_work(project):
    write(project, {'app': '''fork or do { ask("db", "BEAT"), nap(1) while 1 };
        while (1) { $at = time; nap(1); idle() if time > $at + 2; print "flushed\\n" }'''},
          [{'at': '5s', 'pause': 'app', 'for': '3s'}])
    assert "app no longer prints 'flushed'" in failure(project)


def test_a_worker_that_never_makes_its_first_call_fails(project):
    write(project, {'app': 'nap(6); ask("db", "NEXT") || idle(), nap(1) while 1'})
    assert 'app no longer sends NEXT' in failure(project)


def test_one_of_many_workers_may_not_stop(project):
    write(project, {'app': ('ask("db", "NEXT") || idle(), nap(1) while 1',
                            {'nodes': 3, 'after': ['db']}),
                    'quiet': ('ask("db", "HELLO"); idle()', {'nodes': 20, 'after': ['db']})},
          [{'at': '5s', 'partition': [['app2'], ['db']], 'for': '3s'}], seeds=1)
    assert 'app2 no longer sends NEXT' in failure(project)


@pytest.mark.parametrize('works', [True, False])
def test_a_standby_in_another_group_must_take_over_the_work(project, works):
    write(project, {
        'main': '''if (-e "started") { idle() } save("started", 1);
            while (1) { ask("spare", "BEAT"); ask("db", "WORK"); print "main works\\n"; nap(1) }''',
        'spare': (f'''write_file("seen", time + 2);
            fork or serve(sub {{ write_file("seen", time); 1 }});
            nap(1) while time < read_file("seen") + 3;
            while (1) {{ ask("db", "BEAT"); {int(works)} and ask("db", "WORK"); nap(1) }}''',
                  READY)}, [{'at': '8s', 'crash': 'main', 'for': '5s'}])
    if works:
        project.passes('run', 's.yaml', '--strict')
    else:
        assert 'main no longer sends WORK' in failure(project)


def test_a_proxy_whose_client_has_moved_is_only_idle(project):
    def proxy(name):
        return f'serve(sub {{ print "{name} forwards\\n"; ask("db", "ORDER") }})', READY

    write(project, {'east': proxy('east'), 'west': proxy('west'),
                    'app': ('''@hosts = qw(east west);
                            (ask($hosts[0], "ORDER") or @hosts = reverse @hosts), nap(1) while 1''',
                            {'after': ['db', 'east', 'west']})},
          [{'at': '5s', 'pause': 'east', 'for': '3s'}])
    project.passes('run', 's.yaml', '--strict')


@pytest.mark.parametrize('gives_up', [0, 1])
def test_work_that_only_requests_cause_is_compared_under_load(project, gives_up):
    project.write('send.pl', 'require "./Pair.pm"; exit !ask("app", "ORDER")')
    write(project, {'app': (f'serve(sub {{ $off or ask("db", "AUDIT") or $off = {gives_up}; 1 }})',
                            READY | {'after': ['db']}),
                    'client': ('', {'idle': True, 'after': ['app']})}, seeds=1,
          workload={'commands': [{'on': 'client', 'run': ['perl', 'send.pl'], 'every': '500ms'}]})
    if gives_up:
        assert 'app no longer sends AUDIT' in failure(project)
    else:
        project.passes('run', 's.yaml', '--strict')


@pytest.mark.parametrize('reaction', ['nap(20)', 'idle()'])
def test_an_outage_that_ends_on_progress_is_followed_up(project, reaction):
    write(project, {'db': (SERVER, READY | {'nodes': 2}),
                    'app': (f'ask("db1", "NEXT") || {reaction}, nap(1) while 1', {'after': ['db']}),
                    'client': ('', {'idle': True})},
          [{'at': '5s', 'crash': 'db1', 'until_progress': True}], tolerates={'db': 1}, seeds=1,
          duration='10s', workload={'commands': [{'on': 'client', 'run': ['true'], 'every': '1s'}]})
    if reaction == 'idle()':
        assert 'app no longer sends NEXT' in failure(project)
    else:
        project.passes('run', 's.yaml')


def test_a_harmless_stack_trace_hides_none_with_the_same_words(project):
    program = r'''while (1) { print "Error: refused\n    at report (stats.js:1:2)\n"; nap(0.5);
        $hurt = 1 unless ask("db", "NEXT");
        print "Error: refused\n    at poll (jobs.js:3:4)\n" if $hurt; nap(0.5) }'''
    write(project, {'app': program})
    assert 'app keeps printing a stack trace' in failure(project)


def test_a_back_off_in_one_input_excuses_no_hang_in_another(project):
    """Only an outage that outlasts the first back-off makes the worker hang."""
    program = 'ask("db", "NEXT") || do { nap(12); ask("db", "NEXT") or idle() }, nap(1) while 1'
    keys = {'timeline': [], 'seeds': 1, 'duration': '10s', 'fuzz': {'nodes': ['db']}}
    options = 'fuzz', '--runs', 30, '--fail-fast', '--shrink-time', 0, '-j1'
    write(project, {'app': program}, **keys)
    assert 'app no longer sends NEXT' in failure(project, *options)


def write_streaming_server(project, reaction):
    """It streams to a reader, logs often, and makes a rare call. It reacts to a pause."""
    streams = '''$in = new_socket(); bind $in, Socket::pack_sockaddr_in(7000, Socket::INADDR_ANY());
        listen $in, 1; print "ready\\n"; accept $peer, $in;
        syswrite($peer, "news\\n"), nap(0.2) while 1'''
    works = f'''for ($t = 0; ; $t++) {{ $at = time; nap(0.5); {reaction} if time > $at + 2;
        ask("db", "PROBE") if $t % 12 == 0; print "working\\n" unless $quiet }}'''
    reads = '''$s = new_socket();
        connect $s, Socket::pack_sockaddr_in(7000, Socket::inet_aton("app"));
        syswrite $s, "WATCH\\n"; 1 while <$s>; idle()'''
    write(project, {'app': (f'fork or do {{ {streams} }}; {works}', READY | {'after': ['db']}),
                    'reader': (reads, {'after': ['app']})}, [], seeds=1,
          fuzz={'faults': ['pause'], 'nodes': ['app'], 'from': '8s', 'until': '12s',
                'length': '3s..4s'})


def test_a_stream_hides_no_stopped_worker(project):
    write_streaming_server(project, 'idle()')
    assert 'app no longer sends PROBE' in failure(project, 'fuzz', '--runs', 4, '--shrink-time', 0)


def test_a_server_that_streams_needs_no_longer_run_for_a_line_that_stops(project):
    write_streaming_server(project, '$quiet = 1')
    project.passes('fuzz', 's.yaml', '--runs', 4, '-j1', '--json', 'r.json')
    assert json.loads(project.read('r.json'))['costs']['controls']['runs'] == 0
