# SPDX-License-Identifier: Apache-2.0
"""What `muster new` writes loads, and neither it nor its suggestions blame a correct server."""
import random
import re
import shutil
import textwrap

import pytest
import yaml

from build_directory import ROOT

pytestmark = pytest.mark.ci

URL = 'http://app:3000/'
ITEMS = ['--write', f'PUT {URL}$ID $ID', '--read', f'GET {URL}']
KEY_SERVER = ['perl', 'key_server.pl']
LISTEN = 'sub at { socket my $s, 2, 1, 0; bind $s, pack "Snx12", 2, shift; listen $s, 99; $s }'
# About 0.1 s of CPU time, in which virtual time hardly moves.
BUSY = 'for (1 .. 30) { $n++ for 1 .. 100000; stat "." }'


@pytest.fixture(autouse=True)
def files(project):
    for name in 'key_server.pl', 'item_server.pl', 'queue_server.pl', 'elected_server.pl':
        shutil.copy(ROOT / 'tests/programs' / name, project.path)


def flat(text):
    return ' '.join(text.split())


def written(project):
    return yaml.safe_load(project.read('scenario.yaml'))


def variant(project, **keys):
    return project.write('variant.yaml', {'include': 'scenario.yaml'} | keys)


# ---- the file loads ----

WORDS = ['', ' ', '-', '#', 'a: b', '{', '[1', "it's", '"', '\\', 'null', '~', '*a', '!x', '%', 'é',
         'a\nb', '\t', '\x1b', '\u2028', '${HOME}', '${', '$$', '$(date)', '$(MUSTER_NODE)',
         '--port=80', '--port=99999', '0.0.0.0:8080', 'x' * 300]
PROGRAMS = [['absent'], ['sh', '-c', 'exit 3'], ['sh', '-c', 'exec sleep 999'],
            ['perl', '-e', f'{LISTEN} $a = at(4369); sleep', '--'],
            ['perl', '-e', f'{LISTEN} $a = at(3000); sleep', '--'],
            ['perl', '-e', 'gethostbyname "client"; gethostbyname "a_b.-"; sleep', '--']]
CLIENTS = [[], ITEMS, ['--write', 'PUT localhost:3000/$KEY $ID', '--read', 'localhost:3000/$KEY'],
           ['--write', 'POST app:3000 A:$TOKEN', '--read', 'GET $BASE/$ID'],
           ['--write', 'null', '--read', '~'],
           ['--write', 'echo "${ID}" # app:0', '--read', 'a\nb']]


@pytest.mark.parametrize('seed', [seed if seed < 12 else pytest.param(seed, marks=pytest.mark.slow)
                                  for seed in range(60)])
def test_any_arguments_give_a_file_that_loads(project, seed):
    choose = random.Random(seed)
    path = choose.choice(['s.yaml', "a b/it's: #.yaml"])
    (project.path / 'a b').mkdir()
    project.passes('new', path, '--cpu-time', choose.choice(['1ms', '200ms']),
                   *choose.choice([[], ['--nodes', 2], ['--nodes', 3]]), *choose.choice(CLIENTS),
                   '--', *PROGRAMS[seed % len(PROGRAMS)], *choose.sample(WORDS, 4))
    project.passes('lint', path)


def test_a_file_that_would_not_load_is_not_written(project):
    output = project.exits([65], 'new', '--', 'absent', '$(MUSTER_NODDE)')
    assert 'MUSTER_NODE' in output and 'not written' in output and not project.glob('*.yaml')


@pytest.mark.parametrize('helper, client', [(4369, []), (9100, ITEMS)])
def test_a_helper_that_listens_first_is_not_the_server(project, helper, client):
    project.passes('new', *client, '--', 'perl', '-e',
                   f'{LISTEN} $a = at({helper}); sleep 5; do "./key_server.pl"')
    assert written(project)['cluster']['groups']['app']['ready'] == {'port': 3000}
    project.passes('run', 'scenario.yaml', '--strict')


# ---- trials ----

@pytest.mark.parametrize('client', [[], ITEMS])
def test_a_stopped_trial_claims_nothing(project, client):
    output = project.passes('new', '--cpu-time', '500ms', *client, '--', 'perl', '-e',
                            f'while (1) {{ {BUSY}; select undef, undef, undef, 0.01 }}')
    assert 'has simulated' in output and 'was stopped after' in output
    assert 'opens no TCP port' not in output and 'listens on' not in output
    project.passes('lint', 'scenario.yaml')


@pytest.mark.slow
@pytest.mark.parametrize('put, get, options', [
    ('$ID', '', []), ('$KEY', '$KEY', []), ('$ID', '', ['--cpu-time', '1500ms'])])
def test_slow_commands_get_a_client_that_stays_connected(project, put, get, options):
    start = f"perl -e '{BUSY}'; curl -fs"
    output = project.passes('new', *options, '--write', f'{start} -X PUT -d $ID app:3000/{put}',
                            '--read', f'{start} app:3000/{get}', '--', *KEY_SERVER)
    assert 'most of a run' in output and ('was stopped' in output) == bool(options)
    lines = textwrap.dedent(''.join(re.findall(r'(?m)^    \w+: .*\n', output)))
    assert lines.count('\n') == 3
    project.passes(*re.search(r'`muster (new --example [^`]+)`', output)[1].split())
    crash = 'timeline: [{at: 7s, crash: app, for: 1s}]\n'
    project.passes('run', project.write('fast.yaml', lines + crash), '--strict')
    trait = 'stale=3' if get else 'forgets=1'
    project.write('scenario.yaml',
                  project.read('scenario.yaml').replace("server.pl'", f"server.pl', {trait}"))
    assert re.search('linearizable|no_lost_items', project.exits([1], 'run', 'fast.yaml'))


def test_the_processes_of_the_server_are_no_commands(project):
    project.write('key_server.pl', project.read('key_server.pl').replace(
        'sub answer {', f'sub answer {{ system "perl", "-e", q{{{BUSY}}};'))
    output = project.passes('new', '--write', 'curl -fs -X PUT -d $ID app:3000/$ID',
                            '--read', 'curl -fs app:3000/', '--', *KEY_SERVER)
    assert 'most of a run' not in output and 'warning' not in output


# ---- suggested lines ----

def uncomment(project, keys):
    text, count = re.subn(rf'(?m)^( *)# ((?:{keys}):)', r'\1\2', project.read('scenario.yaml'))
    assert count == len(keys.split('|'))
    assert not re.search(r'(?m)^ *# [a-z_]+: [\[{]', text)
    project.write('scenario.yaml', text)


@pytest.mark.parametrize('fault', ['pause', 'partition', 'crash'])
def test_the_line_for_a_cluster_only_aims(project, fault):
    project.passes('new', '--nodes', 3, '--', 'perl', 'elected_server.pl')
    uncomment(project, 'leads|finally')
    project.write('check.sh', 'true')
    victim = [['leader'], ['app1', 'app2', 'app3']] if fault == 'partition' else 'leader'
    file = variant(project, timeline=[{'at': '3s', fault: victim, 'for': '5s'}])
    project.passes('run', file, '--strict')
    assert project.passes('logs', file).count('became leader') >= 2
    if fault == 'partition':
        project.write('scenario.yaml', project.read('scenario.yaml').replace(', overlap: any', ''))
        assert 'one_leader' in project.exits([1], 'run', file)


def test_the_lines_for_workers_suit_a_lease(project):
    project.write('worker.pl', r"""
        use IO::Socket::INET;
        $| = 1;
        print "started\n";
        $redis = IO::Socket::INET->new('store:6379') or die;
        sub ask { print $redis "@_\r\n"; scalar <$redis> }
        $renew = q{"if redis.call('get', KEYS[1]) == ARGV[1] then } .
                 q{return redis.call('expire', KEYS[1], 8) end return 0"};
        while (sleep 2) {
            if (!$leads) {
                $leads = ask("SET lock $ENV{NAME} NX EX 8") =~ /OK/ and print "became leader\n";
            } elsif (ask("EVAL $renew 1 lock $ENV{NAME}") =~ /:1/) {
                printf "job %d done\n", substr ask('INCR job'), 1;
            } else {
                $leads = 0;
                print "lost the lock\n";
            }
        }""")
    project.passes('new', '--', 'perl', 'worker.pl')
    uncomment(project, 'ready|env|leads|acts|workload|finally')
    project.write('load.sh', 'sleep 5')
    project.write('check.sh', 'true')
    project.passes('run', 'scenario.yaml', '--strict')
    file = variant(project, timeline=[{'at': '41s', 'pause': 'leader', 'for': '15s'}])
    project.passes('run', file, '--strict')


# ---- queues ----

@pytest.mark.parametrize('read, traits, model', [
    ('done', [], 'exactly-once'), ('take', [], 'queue'), ('take', ['batch=1'], 'queue'),
    ('take', ['batch=1', 'empty=404'], 'queue'), ('take', ['empty=wait'], 'queue')])
def test_a_read_allows_for_redelivery(project, read, traits, model):
    assert 'warning' not in project.passes('new', '--write', f'POST {URL}$ID', '--read', URL + read,
                                           '--', 'perl', 'queue_server.pl', *traits)
    assert written(project)['workload']['model'] == model
    file = variant(project, timeline=[{'at': '3s', 'crash': 'app', 'for': '1s'}])
    project.passes('run', file, '--strict')
    project.write('scenario.yaml',
                  project.read('scenario.yaml').replace("server.pl'", "server.pl', forgets=1"))
    assert 'no_lost_items' in project.exits([1], 'run', file)


def test_a_list_with_pages_is_no_queue(project):
    output = project.passes('new', '--write', f'GET {URL}put/$ID', '--read', f'GET {URL}list',
                            '--', 'perl', 'item_server.pl', 'page=3')
    assert 'paging' in output and written(project)['workload']['model'] == 'exactly-once'


# ---- localhost ----

def test_a_port_of_localhost_can_be_on_another_machine(project):
    def group(port, **keys):
        return {'run': ['perl', '-e', f'{LISTEN} $s = at({port}); syswrite C, "$ENV{{MUSTER_NODE}}'
                        '\\n" while accept C, $s'], 'ready': {'port': port}} | keys

    def ask(at, host, port, node):
        reply = f'$(timeout 1 bash -c "head -1 </dev/tcp/{host}/{port}")'
        return {'at': at, 'exec': 'app', 'run': ['bash', '-c', f'[ "{reply}" = "{node}" ]']}
    groups = {'app': group(80), 'db': group(5432, aliases=['localhost:5432']),
              'web': group(80, aliases=['localhost:80'])}
    project.passes('run', project.write('s.yaml', {
        'version': 2, 'duration': '6s', 'cluster': {'process': 'command', 'groups': groups},
        'timeline': [ask('1s', 'localhost', 5432, 'db'), ask('1s', '127.0.0.1', 80, 'app'),
                     ask('1s', 'localhost', 81, ''), ask('1s', 'web', 5432, ''),
                     {'at': '2s', 'partition': [['app'], ['db']], 'for': '2s'},
                     ask('2500ms', 'localhost', 5432, ''), ask('5s', '127.0.0.1', 5432, 'db')]}))


@pytest.mark.parametrize('aliases, message', [
    (['localhost'], 'add a port'), (['localhost:0'], "'localhost:PORT'"),
    (['localhost:65536'], "'localhost:PORT'"), (['db:80'], "'localhost:PORT'"),
    (['localhost:80', 'localhost:80'], 'is taken')])
def test_bad_ports_of_localhost(project, aliases, message):
    assert message in flat(project.exits([65], 'lint', project.write('s.yaml', {
        'version': 2, 'duration': '1s',
        'cluster': {'process': 'command', 'groups': {'db': {'run': ['a'], 'aliases': aliases}}}})))


@pytest.mark.slow
@pytest.mark.parametrize('server, query', [
    ('redis-server', 'redis-cli -e ping'), ('psql', 'psql -h localhost -U shop -c "select 1"'),
    ('mariadb', 'mariadb -h 127.0.0.1 -u shop -e "select 1"')])
def test_network_faults_reach_a_database_at_localhost(project, server, query):
    if not shutil.which(server):
        pytest.skip(f'needs {server}')
    assert 'warning' not in project.passes('new', '--', 'sh', '-ec', f'{query}; exec sleep 999')
    group = list(written(project)['cluster']['groups'])[1]
    ask = {'exec': 'app1', 'run': ['sh', '-c', f'timeout 2 {query}']}
    project.passes('run', variant(project, seeds=1, timeline=[
        {'at': '20s'} | ask, {'at': '25s', 'partition': [['app1'], [group]], 'for': '5s'},
        {'at': '26s'} | ask | {'run': ['sh', '-c', f'timeout 2 {query}; [ $? = 124 ]']}]))
