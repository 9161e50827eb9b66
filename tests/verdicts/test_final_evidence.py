# SPDX-License-Identifier: Apache-2.0
"""A run ends with enough requests and reads to judge it."""
import json

import pytest

pytestmark = pytest.mark.ci

# `refuses` returns a status for a request, or 0. `keeps` says whether a write is stored.
SERVER = r'''use Socket; $SIG{PIPE} = 'IGNORE'; chdir $ENV{MUSTER_STATE};
    $restarted = -e "mark"; open F, ">mark"; close F;
    if (open F, "items") { chomp, $item{$_} = 1 for <F> }
    sub refuses { 0 } sub keeps { 1 }
    eval shift; die $@ if $@;
    socket S, AF_INET, SOCK_STREAM, 0; setsockopt S, SOL_SOCKET, SO_REUSEADDR, 1;
    bind S, pack_sockaddr_in(80, INADDR_ANY); listen S, 99; $/ = "\r\n\r\n";
    for (; accept C, S; close C) {
        ($verb, $id) = <C> =~ m{ /(\w+)/(\w+)} or next;
        $status = refuses() || ($verb eq "add" || $item{$id} ? 200 : 404);
        print "$verb $id $status\n"; STDOUT->flush;
        if ($verb eq "add" && $status == 200 && keeps(++$writes)) {
            $item{$id} = 1; open F, ">>items"; print F "$id\n"; close F;
        }
        syswrite C, "HTTP/1.0 $status X\r\n\r\n" . ($status == 200 ? $id : "");
    }'''
ITEMS = {'write': {'url': 'app:80/add/$ID'}, 'read': {'url': 'app:80/get/$ID'},
         'clients': ['client'], 'every': '200ms'}


def write(project, code, workload=ITEMS, app=None, client=None, **keys):
    project.write('server.pl', SERVER)
    groups = {'app': {'run': ['perl', 'server.pl', code], 'ready': {'port': 80}, **(app or {})},
              'client': {'idle': True, 'after': ['app'], **(client or {})}}
    project.write('s.yaml', {'version': 2, 'seeds': 1, 'duration': '8s', 'workload': workload,
                             **keys, 'cluster': {'process': 'command', 'groups': groups}})


def restart(at):
    return [{'at': at, 'crash': 'app', 'disk': 'cached', 'for': '100ms'}]


COMMAND = {'commands': [{'on': 'client', 'run': {'url': 'app:80/add/$ID'}, 'concurrency': 1}]}


@pytest.mark.parametrize('workload', [ITEMS, COMMAND], ids=['write', 'command'])
@pytest.mark.parametrize('is_broken', [0, 1])
def test_damage_by_a_fault_at_the_end_of_the_load(project, workload, is_broken):
    write(project, f'sub refuses {{ {is_broken} && $restarted && $verb eq "add" && ++$n % 8 == 0 '
                   '? 500 : 0 }', workload, timeline=restart('7800ms'))
    assert ('stays degraded' in project.exits([2 * is_broken], 'run', 's.yaml')) == is_broken


def test_a_load_that_has_sent_enough_is_not_extended(project):
    def writes(**keys):
        write(project, '', {**COMMAND, 'every': '200ms'}, **keys)
        return project.passes('logs', 's.yaml').count('| add ')

    assert writes(timeline=restart('1s')) <= writes()
    assert writes(timeline=restart('7900ms')) - writes() in range(10, 15)


LIMITS = {
    'each second': 'sub refuses { ++$count{+time} > 8 ? 429 : 0 }',
    'each minute': 'sub refuses { $verb eq "get" && ++$count{int(time / 60)} > 20 ? 429 : 0 }',
    'shedding': 'sub refuses { $verb eq "get" && ++$n % 12 == 0 ? 503 : 0 }'}


@pytest.mark.parametrize('limit', LIMITS)
@pytest.mark.parametrize('loses', [0, 1])
def test_a_final_read_gets_past_refusals(project, limit, loses):
    write(project, f'{LIMITS[limit]} %item = () if {loses};', timeline=restart('2s'))
    assert ('no_lost_items' in project.exits([loses], 'run', 's.yaml')) == loses


def clients(project, read, lost):
    """Each of two servers has all items, but app2 may deny one."""
    write(project, 'sub refuses { $verb eq "get" && $id ne "item0x" or return 0; $item{$id} = 1; '
                   f'$ENV{{MUSTER_NODE}} eq "app2" && $id eq "item{lost}x" ? 404 : 0 }}',
          {**ITEMS, 'write': {'url': 'app1:80/add/$ID'}, 'read': read}, {'nodes': 2},
          {'nodes': 2, 'env': {'APP': {'client1': 'app1', 'client2': 'app2'}}})


@pytest.mark.parametrize('read', [{'url': 'http://$APP:80/get/$ID'}, 'bash get.sh $ID'],
                         ids=['request', 'script'])
@pytest.mark.parametrize('lost', [0, 20, 21])
def test_each_replica_is_read_in_full(project, read, lost):
    project.write('get.sh', r'exec 3<>/dev/tcp/$APP/80; printf "GET /get/$1\r\n\r\n" >&3; cat <&3')
    clients(project, read, lost)
    project.exits([2 if lost else 0], 'run', 's.yaml')


def test_clients_of_one_server_share_the_reads(project):
    clients(project, {'url': 'app1:80/get/$ID'}, 0)
    log = project.passes('logs', 's.yaml')
    assert log.count('| get ') < 1.5 * log.count('| add ')


@pytest.mark.parametrize('lost', [0, 9])
def test_a_loss_that_only_a_burst_reaches_is_no_paging(project, lost):
    write(project, f'sub keeps {{ $_[0] != {lost} }}', {**ITEMS, 'every': '1s..2s'},
          fuzz={'without': ['crash', 'restart', 'stop'], 'length': '1ms..4s', 'try_checks': False})
    project.exits([int(lost > 0)], 'fuzz', 's.yaml', '--runs', 12, '--fail-fast', '--shrink-time',
                  0, '--json', 'r.json')
    report = json.loads(project.read('r.json'))
    assert report['excused'] == []
    assert [each['property'] for each in report['findings']] == ['no_lost_items'] * (lost > 0)


def test_commands_that_never_reach_the_server_test_nothing(project):
    write(project, '', {**ITEMS, 'write': 'echo $ID >>/ids', 'read': 'cat /ids'})
    assert 'nothing was tested' in project.exits([2], 'run', 's.yaml')


def test_a_control_that_cannot_finish_excuses_no_degraded_service(project):
    write(project, '$SIG{ALRM} = sub { exec "yes" }; alarm 30 unless $restarted; '
                   'sub refuses { $restarted && ++$n % 2 ? 500 : 0 }', COMMAND,
          timeline=restart('2s'))
    assert 'reason: requests_fail' in ' '.join(project.exits([2], 'run', 's.yaml').split())


LIST = {**ITEMS, 'read': {'url': 'app:80/list/all'}}


def write_list_server(project, code, workload, page=999):
    write(project, code, workload, timeline=restart('7800ms'))
    project.write('server.pl', SERVER.replace('$verb eq "add" ||', '$verb ne "get" ||').replace(
        '? $id :', f'? ($verb eq "list" ? join "\\n", (sort keys %item)[0 .. {page}] : $id) :'))


@pytest.mark.parametrize('workload', [ITEMS, LIST], ids=['by id', 'list'])
@pytest.mark.parametrize('is_broken', [0, 1])
def test_the_writes_after_the_last_fault_are_read_back(project, workload, is_broken):
    write_list_server(project, f'sub keeps {{ !({is_broken} && $restarted) }}', workload)
    assert ('no_lost_items' in project.exits([is_broken], 'run', 's.yaml')) == is_broken


def test_they_may_overfill_a_page(project):
    write_list_server(project, '', LIST)
    writes = project.passes('logs', 's.yaml').count('| add ')
    write_list_server(project, '', LIST, writes - 5)
    project.passes('run', 's.yaml')
