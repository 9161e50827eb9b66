# SPDX-License-Identifier: Apache-2.0
"""From a command line to a verdict: `muster new`, `write` and `read`, and the failure's causes."""
import glob
import json
import os
import shutil

import pytest
import yaml

from build_directory import ROOT
from image_case import saved, tar, programs

pytestmark = pytest.mark.ci

SERVER = ['perl', 'item_server.pl']
# Much cheaper than curl, and like `curl -f` it fails unless the status is 200.
GET = r"""exec 3<>/dev/tcp/${2:-app}/3000 &&
printf 'GET /%s HTTP/1.1\r\n\r\n' $1 >&3 || exit
read -rd '' -u3 _ status body; printf %s "$body"; [ "$status" = 200 ]"""
WRITE, LIST, ONE = 'bash get put/$ID', 'bash get list', 'bash get get/$ID'
CLIENT = ['--write', WRITE, '--read', LIST]
CRASH = [{'at': '2s', 'crash': 'app', 'for': '100ms'}]


@pytest.fixture(autouse=True)
def files(project):
    shutil.copy(ROOT / 'tests/programs/item_server.pl', project.path)
    project.write('get', GET)


def new(project, *traits, client=CLIENT):
    output = project.passes('new', *client, '--', *SERVER, *traits)
    return output, yaml.safe_load(project.read('scenario.yaml'))


def scenario(project, *traits, app=None, workload=None, **keys):
    groups = {'app': {'run': [*SERVER, *traits], 'ready': {'port': 3000}, **(app or {})},
              'client': {'idle': True}}
    if workload is not None:
        keys['workload'] = {'write': WRITE, 'read': LIST, 'clients': ['client'], 'every': '700ms',
                            **workload}
    return project.write('s.yaml', {'version': 2, 'seeds': 1, 'duration': '5s', **keys,
                                    'cluster': {'process': 'command', 'groups': groups}})


def unwrapped(output):
    return ' '.join(output.split())


# ---- muster new ----

def test_two_commands_find_lost_data(project):
    output, keys = new(project, 'start=20', 'admin=2000', client=[
        '--write', 'bash get "put/${ID}" # port: 3000', '--read', LIST])
    assert 'port 3000 after 20' in output and 'warning' not in output
    assert keys['fuzz'] == {'nodes': ['app'], 'proxied': ['app']} and keys['duration'] == '39s'
    assert 'network' not in keys['cluster']['groups']['client']
    assert 'no_lost_items' in project.fails('fuzz', 'scenario.yaml', '--fail-fast', '--runs', 9,
                                            '--shrink-time', 0)


def test_a_write_that_ignores_errors_gets_a_warning(project):
    output, keys = new(project, client=['--write', 'curl -s app:3000/put/$ID | cat', *CLIENT[2:]])
    assert 'status 503' in output and 'proxied' not in keys['fuzz']


@pytest.mark.parametrize('trait', ['host=127.0.0.1', 'protected=1'])
def test_a_server_for_localhost_works(project, trait):
    assert '0.0.0.0' in new(project, trait)[0]
    project.passes('run', 'scenario.yaml', '--strict')


def test_a_probe_explains_a_listener_on_loopback(project):
    assert 'only on localhost' in unwrapped(
        project.fails('run', scenario(project, 'host=127.0.0.1')))
    assert "belongs to 'port'" in project.exits(
        [65], 'lint', scenario(project, app={'ready': {'output': 'a', 'loopback': True}}))


@pytest.mark.parametrize('trait, option, passes', [
    ('status=200', 'url', True), ('dies=1', '-c', False),
    pytest.param('status=404', '-c', True, marks=pytest.mark.slow),
    pytest.param('status=503', 'url', False, marks=pytest.mark.slow),
    pytest.param('silent=1', '-c', True, marks=pytest.mark.slow)])
def test_a_server_gets_a_client(project, trait, option, passes):
    output, keys = new(project, trait, client=[])
    command = keys['workload']['commands'][0]['run']
    assert ('url' if 'url' in command else command[1]) == option
    assert ('does not pass' not in output) == passes
    assert (project.muster('run', 'scenario.yaml', '--strict').code == 0) == passes


@pytest.mark.ci
def test_a_server_that_rejects_the_default_request_still_fails_on_server_errors(project):
    new(project, 'status=404', client=[])
    project.passes('run', 'scenario.yaml', '--strict')
    project.write('scenario.yaml', project.read('scenario.yaml').replace('=404', '=500'))
    project.fails('run', 'scenario.yaml')


@pytest.fixture
def redis(project, monkeypatch):
    """It only has to accept connections."""
    project.write('bin/redis-server', """
        #!/usr/bin/perl
        socket S, 2, 1, 0; bind S, pack 'Snx12', 2, 6379; listen S, 9;
        warn "Ready to accept connections\\n"; 1 while accept C, S""").chmod(0o755)
    monkeypatch.setenv('PATH', f'{project.path}/bin:{os.environ["PATH"]}')


@pytest.mark.parametrize('trait', ['needs=127.0.0.1:6379', 'needs=cache.internal:6379',
                                   'lazily=redis:6379'])
def test_a_database_gets_a_group(project, redis, trait):
    output, keys = new(project, trait)
    assert keys['fuzz']['nodes'] == ['app', 'redis'] and 'warning' not in output
    project.passes('run', 'scenario.yaml', '--strict')


def test_three_workers_share_their_database(project, redis):
    project.passes('new', '--', 'bash', '-ec', 'echo >/dev/tcp/localhost/6379; exec sleep 999')
    assert '5 nodes' in project.passes('run', 'scenario.yaml', '--strict')
    assert 'nodes: [app1, app2, app3, redis]' in project.read('scenario.yaml')


@pytest.mark.slow
@pytest.mark.parametrize('server, query', [
    ('/usr/lib/postgresql/*/bin/postgres', 'psql -h db -U shop my-orders -c'),
    ('/usr/lib/postgresql/*/bin/postgres', 'psql -U shop -c'),
    ('/usr/sbin/mariadbd', 'mariadb -h 127.0.0.1 -u shop -psecret my-orders -e')])
def test_a_real_database_has_the_programs_login(project, server, query):
    if not glob.glob(server):
        pytest.skip(f'needs {server}')
    assert 'warning' not in project.passes('new', '--', 'sh', '-ec',
                                           f'{query} "select 1"; exec sleep 999')
    project.passes('run', 'scenario.yaml', '--seed', 1)


@pytest.mark.parametrize('command, reason', [
    (['absent'], 'absent'), ([*SERVER, 'needs=queue:9092'], 'reach queue:9092'),
    (['sh', '-c', r'printf "no \377\342\200\250: [config\n"; exit 3'], '[config')])
def test_a_program_that_cannot_run_gets_a_file_and_the_reason(project, command, reason):
    output = project.passes('new', '--', *command)
    assert reason in output and 'does not pass yet' in output
    assert reason in project.read('scenario.yaml').split('version:')[0]
    project.passes('lint', 'scenario.yaml')


def test_without_a_port_the_commands_run_beside_the_program(project):
    (project.path / 'sub').mkdir()
    project.passes('new', 'sub/s.yaml', '--write', 'echo $ID >>ids', '--read', 'cat get ids',
                   '--', 'sleep', '999')
    project.passes('run', 'sub/s.yaml', '--strict')
    assert not project.glob('ids')


@pytest.mark.needs('muster-images')
def test_compose(project):
    server = r"""socket S, 2, 1, 0; setsockopt S, 1, 2, 1; bind S, pack 'Snx12', 2, 3000;
        listen S, 9; while (accept C, S) { $all .= <C>; <C>; print C "- 200 $all"; close C }"""
    (project.path / 'app.tar').write_bytes(
        saved(tar({**programs('perl'), 's': server}), Entrypoint=['/bin/perl', '/s']))
    ports = [{'published': '3000', 'target': 3000}, {'published': '80', 'target': 3000}]
    project.write('c.json', json.dumps(
        {'services': {'client': {'image': './app.tar', 'ports': ports}}}))
    for name, host in ('a.yaml', 'client'), ('b.yaml', '127.0.0.1 # or localhost:3000'):
        project.passes('new', name, '--compose', 'c.json', '--write', f'{WRITE} {host}',
                       '--read', f'{LIST} {host}')
        project.write(name, project.read(name).replace('until: 35s\n', 'until: 4s\n'))
        project.passes('run', name, '--strict')
    project.write('x.yaml', {'version': 2, 'include': ['a.yaml'],
                             'timeline': [{**CRASH[0], 'crash': 'client'}]})
    assert 'no_lost_items' in project.fails('run', 'x.yaml')
    project.passes('new', 'i.yaml', '--compose', 'c.json', '--init', 'false', *CLIENT)
    assert 'step 1 of `prepare` still fails' in project.fails('run', 'i.yaml')
    output = project.passes('new', '--compose', 'c.json', '--write', 'curl localhost:80',
                            '--read', 'redis-cli keys')
    for remedy in 'use client:3000', 'curl -f', 'redis-cli -e', 'single quotes':
        assert remedy in output


@pytest.mark.parametrize('words', [CLIENT, [*CLIENT[:2], '--', 'a'], [*CLIENT, *CLIENT, '--', 'a'],
                                   ['--write', ' ', '--read', 'a', '--', 'a']])
def test_bad_options(project, words):
    assert '--write' in project.exits([64], 'new', *words)
    assert not project.glob('*.yaml')


# ---- write and read ----

@pytest.mark.parametrize('workload', [
    {'read': ONE, 'concurrency': 2}, {'read': LIST + ' | tr a-z A-Z'},
    {'read': LIST + r" | sed 's/./&\x00/g'"},
    {'read': LIST + """ | perl -ne '$| = 1; for (/\\d+x/g) { print "-" x 1048574; print "item";
                        print "$_\\n" }'""", 'every': '1500ms'},
    {'write': f'{WRITE} && [ $ID != item2x ] || sleep 999 && [ $ID != item2x ]'}])
def test_ids_are_found_and_missed(project, workload):
    project.passes('run', scenario(project, workload=workload), '--strict')
    assert '"item1x"' in project.fails('run', scenario(project, workload=workload, timeline=CRASH))


@pytest.mark.parametrize('trait, workload, explanation', [
    ('page=3', {}, 'paging'),
    pytest.param('delay=3', {}, 'visibility is delayed', marks=pytest.mark.slow),
    pytest.param('', {'read': LIST + ' >&2'}, 'prints no acknowledged id', marks=pytest.mark.slow),
    ('', {'read': ONE + '; true'}, 'never written')])
def test_an_unfit_read_is_explained_and_is_no_loss(project, trait, workload, explanation):
    for command, timeline in ('run', []), ('run', CRASH), ('fuzz', []):
        output = project.exits([2], command, scenario(project, trait, workload=workload,
                                                      timeline=timeline))
        assert explanation in unwrapped(output) and 'no_lost_items' not in output
    assert not project.glob('findings/*.yaml')


@pytest.mark.parametrize('trait, workload', [('page=3', {'read': ONE}),
                                             ('delay=3', {'settle': '3s'})])
def test_the_remedies_work(project, trait, workload):
    project.passes('run', scenario(project, trait, workload=workload), '--strict')


@pytest.mark.parametrize('workload, message', [
    ({'write': r'printf "denied \377\n"; exit 4'}, 'no write succeeded: `write` exited with'),
    ({'write': 'sleep 9'}, 'workload.timeout'), ({'read': 'absent'}, 'absent: not found'),
    ({'read': 'absent $ID'}, 'absent: not found'),
    ({'read': LIST + '; echo item777x'}, 'no_unexpected_items')])
def test_a_broken_command_fails_the_run(project, workload, message):
    assert message in unwrapped(project.fails('run', scenario(project, workload=workload)))


@pytest.mark.parametrize('workload', [{'read': None}, {'write': None}, {'clients': None},
                                      {'model': 'mutex'}, {'operations': {'add': 1}},
                                      {'read': ' '}, {'model': 'queue', 'read': ONE}])
def test_bad_keys(project, workload):
    assert "' needs " in project.exits([65], 'lint', scenario(project, workload=workload))


@pytest.mark.parametrize('cleanup, code', [('', 2), ('sleep 20; rm lock;', 0)])
def test_writes_must_work_again(project, cleanup, code):
    script = f'[ -e started ] && {{ : >lock; {cleanup} }}; : >started; sync; exec sleep 999'
    load = {'write': '[ ! -e lock ] && echo $ID >>ids && sync', 'read': 'cat ids',
            'clients': ['app'], 'from': '100ms'}
    file = scenario(project, app={'run': ['sh', '-c', script], 'ready': None}, workload=load,
                    timeline=CRASH)
    output = unwrapped(project.exits([code], 'run', file))
    assert ('no write succeeds: "`write` exited with status 1' in output) == bool(code)


@pytest.mark.ci
def test_a_quota_is_not_blamed_on_a_fault(project):
    file = scenario(project, 'quota=1', workload={},
                    timeline=[{'at': '2s', 'pause': 'app', 'for': '100ms'}])
    assert 'also stops succeeding without a fault' in unwrapped(project.passes('run', file))


# ---- no empty pass ----

def test_commands_that_bypass_the_server(project):
    load = {'write': 'echo $ID >>ids', 'read': 'cat ids'}
    assert 'sent no request' in project.fails('run', scenario(project, workload=load), '--strict')
    output, keys = new(project, client=['--write', load['write'], '--read', load['read']])
    assert "app's own node" in output and keys['workload']['clients'] == ['app']
    project.write('s.yaml', keys | {'timeline': CRASH})
    assert 'no_lost_items' in project.exits([1], 'run', 's.yaml')


@pytest.mark.parametrize('command', [['run'], ['fuzz', '--runs', 2]])
@pytest.mark.parametrize('ready', [None, {'url': 'http://localhost:3000/'},
                                   {'command': LIST.split()}])
def test_a_server_without_requests_was_not_tested(project, command, ready):
    file = scenario(project, app={'ready': ready}, eventually=['services_recover'])
    assert 'note: only start-up was tested' in project.passes(*command, file, '--strict')


def test_a_request_or_a_check_is_a_test(project):
    assert 'note:' not in project.passes('run', scenario(project, **{
        'finally': [{'run': ['true']}]}))
    assert 'note:' not in project.passes('run', scenario(project, app={
        'run': ['sh', '-c', f'perl item_server.pl & sleep 1; {LIST}; wait']}))


# ---- causes ----

@pytest.mark.parametrize('command', ['run', 'fuzz'])
@pytest.mark.parametrize('address, cause', [
    ('127.0.0.1:5432', 'app could not connect to localhost:5432: connection refused (3 times)'),
    ('db:5432', "app could not resolve 'db': NXDOMAIN (3 times)")])
def test_the_summary_has_what_was_out_of_reach(project, command, address, cause):
    assert project.fails(command, scenario(project, f'needs={address}')).count(cause) == 1


def test_a_port_that_worked_later_is_no_cause_and_repeated_lines_are_folded(project):
    script = f'{LIST}; perl item_server.pl & sleep 1; {LIST}; echo; yes again | head -5; exit 1'
    output = project.fails('run', scenario(project, app={'run': ['sh', '-c', script]}))
    assert 'could not connect' not in output and '| again  [5 times]' in output


@pytest.mark.parametrize('status, listed', [(127, 1), (1, 0)])
def test_a_retried_check_lists_each_missing_file_once(project, status, listed):
    """Only a program that could not start gets the list."""
    script = f'cat /proc/version_signature; exit {status}'
    check = {'on': 'client', 'run': ['sh', '-c', script], 'within': '1m'}
    output = project.fails('run', scenario(project, **{'finally': [check]}))
    assert output.count('      /proc/version_signature does not exist') == listed


def test_the_summary_of_a_campaign_has_the_damaged_file(project):
    script = '[ -e started ] || { touch started; sync; echo 1 >ledger.db; }; exec sleep 999'
    project.write('check', '[ -s ledger.db ]')
    file = scenario(project, app={'run': ['sh', '-c', script], 'ready': None},
                    fuzz={'from': '1s'}, **{'finally': [{'run': ['sh', 'check']}]})
    output = project.fails('fuzz', file, '--runs', 30, '--fail-fast', '--shrink-time', 0)
    assert output.count('ledger.db') == 1
