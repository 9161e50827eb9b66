# SPDX-License-Identifier: Apache-2.0
"""Neither an excuse nor a known finding makes another failure disappear."""
import json
import re

import pytest

pytestmark = pytest.mark.ci

# Each connection gets a process. `handle` returns the body, or undef for an error.
SERVER = r'''use Socket; $SIG{CHLD} = $SIG{PIPE} = 'IGNORE'; chdir $ENV{MUSTER_STATE};
    $restarted = -e "mark"; open F, ">mark"; close F;
    sub nap { select undef, undef, undef, shift }
    sub load { open my $f, "items" or return ""; join "", <$f> }
    sub save { open my $f, shift; print $f @_; close $f }
    sub add { save(">>items", "@_\n") }
    eval shift; die $@ if $@;
    socket S, AF_INET, SOCK_STREAM, 0;
    setsockopt S, SOL_SOCKET, SO_REUSEADDR, 1;
    bind S, pack_sockaddr_in(80, INADDR_ANY);
    listen S, 99;
    for (;; close C) {
        accept C, S and !fork or next;
        ($_, $/) = (undef, "\r\n\r\n");
        $body = handle(<C> =~ m{ /(\w*)/?(\w*) .*\n\z}s ? ($1, $2) : exit);
        syswrite C, defined $body ? "HTTP/1.0 200 OK\r\n\r\n$body" : "HTTP/1.0 404 No\r\n\r\n";
        exit;
    }'''
ITEMS = {'write': {'url': 'app:80/add/$ID'}, 'read': {'url': 'app:80/list'}, 'clients': ['client']}
LIST = 'sub handle { add($_[1]) if $_[0] eq "add"; load() }'


def write(project, code, **keys):
    project.write('server.pl', SERVER)
    groups = {'app': {'run': ['perl', 'server.pl', code], 'ready': {'port': 80}},
              'client': {'idle': True, 'after': ['app']}}
    project.write('s.yaml', {'version': 2, 'duration': '5s', 'workload': ITEMS, **keys,
                             'cluster': {'process': 'command', 'groups': groups}})


def fuzz(project, code, runs, *words):
    said = project.exits([code], 'fuzz', 's.yaml', '--runs', runs, '--json', 'out.json', *words)
    return said, json.loads(project.read('out.json'))


# ---- excuses ----

@pytest.mark.parametrize('is_racy', [0, 1])
def test_a_burst_that_loses_writes_is_a_finding(project, is_racy):
    write(project, 'sub handle { return load() if $_[0] ne "add"; $old = load(); nap(0.005); '
                   f'{is_racy} ? save(">items", "$old$_[1]\\n") : add($_[1]); "" }}',
          workload={**ITEMS, 'every': '1s..2s'}, fuzz={'without': ['crash', 'restart', 'stop']})
    _, report = fuzz(project, is_racy, 4, '--strict', '--fail-fast')
    assert report['excused'] == []
    for finding in report['findings']:
        assert (finding['property'], finding['pattern']) == ('no_lost_items', 'burst')
        project.fails('run', finding['path'])


LONG = {'faults': ['partition'], 'try_checks': False}


@pytest.mark.parametrize('at_five_minutes', ['kill SEGV => $$', 'die "broken\\n"'])
def test_a_crash_that_only_needs_time_is_a_finding(project, at_five_minutes):
    write(project, f'$SIG{{ALRM}} = sub {{ {at_five_minutes} }}; alarm 300; {LIST}', fuzz=LONG)
    _, report = fuzz(project, 1, 6, '--fail-fast', '--shrink-time', 0)
    assert report['excused'] == [] and report['findings'][0]['property'].startswith('service_')


def test_an_excused_input_is_saved_and_reported(project):
    write(project, f'$SIG{{ALRM}} = sub {{ exit }}; alarm 300; {LIST}', fuzz=LONG)
    said, report = fuzz(project, 0, 6, '--strict', '--junit', 'junit.xml')
    [excused] = report['excused']
    assert excused['reason'] == 'length' and report['warnings'] == []
    assert re.search(rf'excused \(length\): .*; see {excused["path"]}', said)
    assert len(project.glob('findings/unshrunk/excused-*.yaml')) == excused['count']
    assert re.search(r'name="length".*?<skipped', project.read('junit.xml'), re.S)
    assert 'exited with status 0' in project.fails('run', excused['path'])


@pytest.mark.parametrize('bug, property', [
    ('0', None), ('$late && add("item9999x")', 'no_unexpected_items'),
    ('$late && $_[0] eq "add" && return undef', 'recovery')])
def test_items_that_expire_hide_no_other_failure(project, bug, property):
    """The bug needs five minutes without a request, which only a fault brings."""
    write(project, '$SIG{ALRM} = sub { unlink "items" }; alarm 120; sub handle { '
                   'save(">late") if -e "last" && time - (stat _)[9] > 300; save(">last", 1); '
                   f'$late = -e "late"; {bug}; add($_[1]) if $_[0] eq "add"; load() }}', fuzz=LONG)
    _, report = fuzz(project, {None: 0, 'recovery': 2}.get(property, 1), 4, '--fail-fast',
                     '--shrink-time', 0)
    assert [finding['property'] for finding in report['findings']] == [property] * bool(property)
    assert property or report['excused'][0]['reason'] == 'length'


# ---- known findings ----

def request(path):
    return {'on': 'client', 'run': {'url': f'app:80/{path}'}, 'timeout': '1s'}


def check(name):
    return {'on': 'app', 'run': ['sh', '-c', f'[ ! -e $MUSTER_STATE/{name} ]']}


@pytest.mark.parametrize('known, new, text', [
    ('one', 'two', 'app:80/two'), ('first', 'second', 'second'), ('first', 'two', 'app:80/two'),
    ('items', 'ghost', 'item9999x')])
def test_a_known_failure_hides_no_other(project, known, new, text):
    def broken(*names):
        load = ITEMS if known == 'items' else {'commands': [request('one'), request('two')]}
        write(project, f'save(">$_") for $restarted ? qw({" ".join(names)}) : (); '
                       'sub handle { add($_[1]) if $_[1]; add("item9999x") if unlink "ghost"; '
                       '-e $_[0] ? undef : load() }', workload=load,
              fuzz={'faults': ['kill'], 'nodes': ['app'], 'from': '2s', 'length': '10ms..1s'},
              **{'finally': [check('first'), check('second')]})

    options = ('--runs', 1, '--shrink-time', 0)
    broken(known)
    project.fails('fuzz', 's.yaml', *options, '-o', 'known')
    project.passes('fuzz', 's.yaml', *options, '--known', 'known')
    broken(known, new)
    project.fails('fuzz', 's.yaml', *options, '--known', 'known')
    [finding] = project.glob('findings/*.yaml')
    assert text in project.fails('run', finding)


def test_a_known_loss_hides_no_failed_check(project):
    def forgetful(check):
        write(project, f'unlink "items"; save(">broken") if {check}; {LIST}',
              fuzz={'faults': ['kill'], 'nodes': ['app'], 'from': '2s', 'length': '10ms..1s'},
              **{'finally': [{'on': 'app', 'run': ['sh', '-c', '[ ! -e $MUSTER_STATE/broken ]']}]})

    forgetful('0')
    fuzz(project, 1, 3, '--fail-fast', '--shrink-time', 0, '-o', 'known')
    assert 'finally' in fuzz(project, 0, 3, '--known', 'known')[0]
    forgetful('$restarted')
    _, report = fuzz(project, 2, 3, '--known', 'known')
    [finding] = report['findings']
    assert finding['property'] == 'finally' and finding['shrunk']
    assert report['known'][0]['count'] == finding['count']
    assert 'finally' in project.exits([2], 'run', finding['path'])
    fuzz(project, 0, 3, '--known', 'known', '--known', 'findings')


SCRIPT = """assert(redis("INCR", "starts:" .. me) ~= 2)
while true do
  local before = now()
  sleep(100)
  assert(now() - before < 1000)
end
"""


@pytest.mark.parametrize('cluster', [{'process': 'm.lua'}, {'process': 'lua', 'script': SCRIPT}])
@pytest.mark.parametrize('shrinking', [(), ('--shrink-time', 0)])
def test_lua_errors_differ_by_their_lines(project, cluster, shrinking):
    def scenario(*faults):
        project.write('s.yaml', {'version': 2, 'duration': '20s', 'fuzz': {'faults': faults},
                                 'cluster': {**cluster, 'nodes': 2}})

    project.write('m.lua', SCRIPT)
    scenario('pause')
    fuzz(project, 1, 20, '-o', 'known')
    fuzz(project, 0, 20, '--known', 'known', *shrinking)
    scenario('pause', 'crash')
    _, report = fuzz(project, 1, 40, '--known', 'known', *shrinking)
    assert [finding['identity'].split(';')[0] for finding in report['findings']] == ['script:1']


# ---- reads ----

@pytest.mark.parametrize('status, code', [(503, 0), (404, 1)])
def test_an_unavailable_server_has_lost_nothing(project, status, code):
    write(project, 'sub handle { return add($_[1]) && "" if $_[0] eq "add"; '
                   'return undef if $restarted && time < $^T + 40; load() =~ /$_[1]/ ? $& : "" }',
          workload={**ITEMS, 'read': {'url': 'app:80/get/$ID'}}, recovery=True, seeds=1,
          timeline=[{'at': '3s', 'crash': 'app', 'disk': 'cached', 'for': '100ms'}])
    project.write('server.pl', SERVER.replace('404', str(status)))
    project.exits([code], 'run', 's.yaml')


@pytest.mark.ci
@pytest.mark.parametrize('gives_up', [False, True])
def test_an_exit_is_excused_only_once_some_program_would_have_finished(project, gives_up):
    """With the server away, its client is the first to finish, or it gives up long before."""
    server = ('$s = IO::Socket::INET->new(Listen => 9, LocalPort => 80, ReuseAddr => 1); '
              '$SIG{ALRM} = sub { exit }; alarm 600; print $c scalar <$c> while $c = $s->accept')
    client = ('for ((n = 0; SECONDS < 600; n++)); do { echo PING >&3; read <&3; } 3<>/dev/tcp/db/80'
              f' && n=0; (({int(gives_up)} && n > 99)) && exit; sleep 2; done; exit 0')
    project.write('s.yaml', {
        'version': 2, 'duration': '20s',
        'fuzz': {'faults': ['crash'], 'nodes': ['db'], 'try_checks': False},
        'cluster': {'process': 'command', 'groups': {
            'db': {'run': ['perl', '-MIO::Socket', '-e', server], 'ready': {'port': 80}},
            'app': {'run': ['bash', '-c', client], 'after': ['db']}}}})
    said = project.exits([int(gives_up)], 'fuzz', 's.yaml', '--runs', 5, '--shrink-time', 0)
    assert ('app exited with status 0' if gives_up else 'excused (length)') in said
