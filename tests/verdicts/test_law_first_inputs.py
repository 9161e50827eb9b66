# SPDX-License-Identifier: Apache-2.0
"""For each shape that `muster new` writes, the first dozen inputs hold the plain faults."""
import json
import shutil

import pytest

from build_directory import ROOT

pytestmark = pytest.mark.ci

RUNS = 5  # these shapes have no more plain inputs
SERVER = ['perl', 'key_server.pl']
GOALS = """
local function goal(event, node, disk)
  sometimes(event .. "_" .. node .. "_" .. (disk or "any"), function(e)
    if e.event ~= event then return false end
    if event == "partition" then return e.from == node end
    return e.member == node and (not disk or e.disk == disk)
  end)
end
"""
TORN = 'goal("crash", "app", 1)'  # `disk` is 1 if torn, and 0 in another power failure
WORKER = 'while sleep 2; do echo PING >/dev/tcp/redis/6379; done'


def client(host):
    return ['--write', f'PUT http://{host}:3000/$ID $ID', '--read', f'GET http://{host}:3000/']


def power_failure(node):
    return f'goal("crash", "{node}", 0)'


def outages(node):
    return [f'goal("{event}", "{node}")' for event in ('pause', 'crash', 'partition')]


SHAPES = {
    'server': ([*client('app'), '--', *SERVER], [power_failure('app'), TORN]),
    'database': ([*client('app'), '--', *SERVER, 'greets=redis:6379'], outages('redis')),
    'workers': (['--', 'bash', '-c', WORKER], outages('redis')),
    'cluster': (['--nodes', 3, *client('localhost'), '--', *SERVER, 'leader=app1',
                 'greets=app1:3000'],
                ['goal("partition", "app1")', *(power_failure(f'app{i}') for i in (1, 2, 3))]),
}


@pytest.fixture(autouse=True)
def server(project):
    shutil.copy(ROOT / 'tests/programs/key_server.pl', project.path)


@pytest.mark.parametrize('shape', SHAPES)
def test_plain_faults_come_first_and_have_an_effect(project, shape):
    words, goals = SHAPES[shape]
    project.passes('new', *words)
    project.write('s.yaml', {'include': 'scenario.yaml', 'tolerates': None,  # its leader is fixed
                             'cluster': {'script': GOALS + '\n'.join(goals)}})
    project.passes('fuzz', 's.yaml', '--runs', RUNS, '--strict', '--json', 'out.json')
    assert json.loads(project.read('out.json'))['search']['idle_runs'] == 0


@pytest.mark.parametrize('client_can_lead', [False, True])
def test_faults_follow_the_leader_unless_a_spared_node_can_lead(project, client_can_lead):
    """`muster new` spares the clients, which must not cost a cluster the faults for its leader."""
    leads = {'leads': {'output': 'leading'}}
    server = f'[ $MUSTER_INDEX != 1 ] || echo leading; exec {" ".join(SERVER)} greets=app1:3000'
    groups = {'app': {'nodes': 3, 'run': ['sh', '-c', server], 'ready': {'port': 3000}, **leads},
              'client': {'run': ['sleep', 999], **(leads if client_can_lead else {})}}
    spared = ('always("client_is_spared", function(e) return not (e.event == "partition" and '
              'e.from == "client" or e.event == "crash" and e.member == "client") end)')
    project.write('s.yaml', {
        'version': 2, 'duration': '4s',
        'cluster': {'process': 'command', 'groups': groups, 'script': spared},
        'workload': {'commands': [{'on': 'client', 'run': {'url': 'app2:3000/'}}], 'every': '1s',
                     'concurrency': 1, 'timeout': '1s'},
        'fuzz': {'nodes': ['app'], 'from': '1s', 'length': '100ms..2s'}})
    project.passes('fuzz', 's.yaml', '--runs', 16, '--json', 'out.json')
    runs = {s['name']: s['runs'] for s in json.loads(project.read('out.json'))['strategies']}
    assert (runs['succession'] == 0) == client_can_lead


def test_command_reaches_a_leader_that_has_just_been_cut_off(project):
    """The partitions are short, so a random node and time would rarely meet one."""
    server = f'[ $MUSTER_INDEX != 1 ] || echo leading; exec {" ".join(SERVER)} greets=app1:3000'
    evict = ('[ $MUSTER_INDEX = 1 ] || exit; for i in 2 3; do '
             'timeout 0.1 bash -c ": >/dev/tcp/app$i/3000" && exit; done; echo alone')
    app = {'nodes': 3, 'run': ['sh', '-c', server], 'ready': {'port': 3000},
           'leads': {'output': 'leading'}, 'events': {'split_brain': 'alone'}}
    project.write('s.yaml', {
        'version': 2, 'duration': '4s', 'never': ['split_brain'],
        'cluster': {'process': 'command', 'groups': {'app': app},
                    'commands': {'evict': ['sh', '-c', evict]}},
        'workload': {'commands': [{'on': 'app2', 'run': {'url': 'app2:3000/'}}], 'every': '1s',
                     'concurrency': 1, 'timeout': '1s'},
        'fuzz': {'faults': ['partition', 'exec'], 'from': '1s', 'length': '200ms..300ms'}})
    project.fails('fuzz', 's.yaml', '--runs', 48, '--fail-fast', '--shrink-time', 0)
    assert 'exec: leader' in project.glob('findings/*.yaml')[0].read_text()


@pytest.mark.parametrize('is_fixed', [False, True])
def test_power_fails_between_a_write_and_its_sync(project, is_fixed):
    """Only ext4 leaves zeros at the end of the log, whichever file system the first input has."""
    project.passes('new', *client('app'), '--', *SERVER, *['rejects_zeros=1'] * (not is_fixed))
    for first in 1, 2:
        code, output = project.muster('fuzz', 'scenario.yaml', '--seeds', f'{first}..{first + 3}',
                                      '--shrink-time', 0)
        assert (code == 0, 'the log is damaged' not in output) == (is_fixed, is_fixed)


@pytest.mark.parametrize('creates, code', [('current,manifest', 1), ('manifest,current', 0)])
def test_power_fails_during_the_first_start(project, creates, code):
    project.passes('new', *client('app'), '--', *SERVER, f'creates={creates}')
    output = project.exits([code], 'fuzz', 'scenario.yaml', '--runs', RUNS + 1, '--shrink-time', 0)
    assert ('when: file.synced' in output) == (code == 1)


def test_dependency_answers_after_the_timeout(project):
    """On a connection that is used again, each command then gets the reply to an earlier one."""
    project.passes('new', '--write', 'PUT http://app:3000/$ID $ID', '--read',
                   'GET http://app:3000/$ID', '--', *SERVER, 'redis=redis', 'reuses=1')
    output = project.fails('fuzz', 'scenario.yaml', '--runs', RUNS, '--fail-fast',
                           '--shrink-time', 0)
    assert 'no_lost_items' in output and 'pause: redis' in output
    project.write('scenario.yaml', project.read('scenario.yaml').replace('reuses=1', 'reuses=0'))
    project.passes('run', *project.glob('findings/*.yaml'), '--seed', 1)
    project.passes('fuzz', 'scenario.yaml', '--runs', RUNS)


def test_short_reads_meet_a_rare_reply(project):
    """No request precedes the reply, so there is none to aim at."""
    project.write('p.pl', """
        use IO::Socket::INET; $SIG{PIPE} = 'IGNORE';
        $server = @ARGV && IO::Socket::INET->new(LocalPort => 8000, Listen => 9, ReuseAddr => 1);
        while ($server) { syswrite $server->accept // next, 'x' x 1000 }
        for (; ; sleep 1) {
            my $peer = IO::Socket::INET->new(PeerAddr => 'api:8000', Timeout => 1) or next;
            my $size = sysread $peer, my $reply, 4096;
            die "cannot parse the reply\\n" if $size && $size < 1000;
        }""")
    groups = {'api': {'run': ['perl', 'p.pl', 'serve'], 'ready': {'port': 8000}},
              'client': {'run': ['perl', 'p.pl'], 'after': ['api']}}
    project.write('s.yaml', {'version': 2, 'duration': '5s',
                             'cluster': {'process': 'command', 'groups': groups}})
    assert 'cannot parse' in project.fails('fuzz', 's.yaml', '--runs', 24, '--fail-fast',
                                           '--shrink-time', 0)
