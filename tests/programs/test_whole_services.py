# SPDX-License-Identifier: Apache-2.0
"""A service of several processes: its Procfile, shared variables, parameters and third parties."""
import glob
import os
import re
import shutil

import pytest
import yaml

pytestmark = pytest.mark.ci

# One file has all processes, which the first argument chooses. They speak just enough HTTP.
SHOP = r"""
    use Socket;
    $| = 1; $SIG{PIPE} = $SIG{CHLD} = 'IGNORE';
    sub nap { select undef, undef, undef, shift }
    sub call {
        my ($port, $path) = @_;
        socket my $s, AF_INET, SOCK_STREAM, 0;
        setsockopt $s, SOL_SOCKET, SO_RCVTIMEO, pack 'l!l!', 1, 0;
        connect $s, pack_sockaddr_in($port, inet_aton('localhost')) or return 0;
        syswrite $s, "POST /$path HTTP/1.1\r\nContent-Length: 0\r\n\r\n";
        sysread $s, my $reply, 9999;
        return (split ' ', $reply)[1] // 0;
    }
    sub serve {
        my ($forks, $answer) = @_;
        socket my $l, AF_INET, SOCK_STREAM, 0;
        setsockopt $l, SOL_SOCKET, SO_REUSEADDR, 1;
        bind $l, pack_sockaddr_in($ENV{PORT}, inet_aton($ENV{HOST} // '0.0.0.0')) or die $!;
        listen $l, 99;
        while (1) {
            accept my $peer, $l or next;
            next if $forks && fork;
            setsockopt $peer, SOL_SOCKET, SO_RCVTIMEO, pack 'l!l!', 1, 0;
            sysread $peer, my $request, 9999;
            if ($request =~ m{^\w+ /(\S*)}) {
                my $body = $answer->("$1");
                syswrite $peer, "HTTP/1.1 200 OK\r\nContent-Length: ${\ length $body}\r\n\r\n$body";
            }
            exit if $forks;
        }
    }
    sub items { open my $f, '<', 'items' or die 'not migrated'; join '', <$f> }
    my %roles = (
        migrate => sub { open my $f, '>', 'items' },
        web => sub { items(); serve 1, sub {
            my $id = shift or return items();
            open my $lock, '>', 'lock'; flock $lock, 2 unless $ENV{BUG} eq 'race';
            my $old = items(); nap 0.005;
            open my $f, '>', "new$$"; print $f "$old$id\n"; close $f; rename "new$$", 'items';
            '' } },
        bank => sub { serve 0, sub { print "charged twice\n" if $seen{+shift}++; '' } },
        worker => sub { while (1) {
            my $order = $ENV{MUSTER_SEED} . int rand 1e15;
            nap 0.1 while call(9000, "charges?$order") == 504 && $ENV{BUG} eq 'retry';
            nap 0.5 } });
    $roles{$ARGV[0]}->();
"""
PROCFILE = ('release: perl shop.pl migrate\nworker: perl shop.pl worker\n'
            'web: perl shop.pl web\nbank: PORT=9000 perl shop.pl bank\n')
CLIENT = ['--write', 'POST app:3000/$ID', '--read', 'GET app:3000/']


def new(project, procfile=PROCFILE, *words):
    project.write('shop.pl', SHOP)
    (project.path / 'Procfile').write_bytes(procfile.encode())
    output = project.passes('new', *words)
    return output, yaml.safe_load(project.read('scenario.yaml'))


def groups_only(groups, config=None, **keys):
    cluster = {'process': 'command', 'groups': groups} | ({'config': config} if config else {})
    return {'version': 2, 'seeds': 1, 'duration': '2s', 'cluster': cluster} | keys


def prints(text):
    return {'run': ['sh', '-c', f'echo "got {text}."; exec sleep 999']}


def printed(project, *words):
    return dict(re.findall(r'(\w+) +\| got (.*)\.', project.passes('logs', *words)))


# ---- Procfiles ----

def test_a_procfile_gives_a_scenario_whose_writes_overlap(project):
    output, keys = new(project, PROCFILE, *CLIENT, '--stub', 'bank', '--check', 'test -f shop.pl')
    assert 'warning' not in output
    assert keys['fuzz'] == {'nodes': ['app', 'worker'], 'proxied': ['app', 'bank']}
    assert keys['finally'][0]['run'] == ['test', '-f', 'shop.pl']
    project.passes('run', 'scenario.yaml', '--strict')
    output = project.exits([2], 'run', 'scenario.yaml', '--with', 'env.BUG=race')
    assert 'omits some acknowledged ids even without faults' in output
    alone = project.write('alone.yaml', {'include': 'scenario.yaml',
                                         'workload': {'overlap': False}})
    project.passes('run', alone, '--with', 'env.BUG=race')


def test_a_check_that_fails_is_reported(project):
    output, _ = new(project, 'web: perl shop.pl bank', '--check', 'echo unbalanced; exit 1')
    assert 'does not pass yet' in output and 'unbalanced' in output


def test_a_procfile_as_people_save_it(project):
    project.write('sub/marker', '')
    _, clean = new(project, 'web: perl shop.pl bank\n'
                            'side: cd sub && A=1 sh -c \'echo "got $A $PORT $(ls)."; sleep 999\'\n')
    assert printed(project, 'scenario.yaml') == {'side': '1 5100 marker'}
    (project.path / 'scenario.yaml').unlink()
    _, keys = new(project, '\ufeff# the shop\r\n\r\n  web :\tperl shop.pl bank  \r\n#old: x\r\n'
                           'side:cd sub && A=1 sh -c \'echo "got $A $PORT $(ls)."; sleep 999\'')
    assert keys == clean


@pytest.mark.parametrize('content, message', [
    (b'web: a\n./worker --fast\n', 'Procfile:2: error: expected `NAME: COMMAND`'),
    (b'\r\nweb:\r\n  ./server\r\n', "Procfile:2: error: 'web' has no command"),
    (b'web: a \\\n  b\n', 'Procfile:1: error: a command cannot continue'),
    (b'web: a\nweb: b', "Procfile:2: error: 'web' is named twice"),
    (b'# nothing\nrelease: a\n', 'no process to test'),
    (b''.join(b'p%d: a\n' % i for i in range(33)), 'Procfile:33: error: there are more than 32'),
    ('web: a\n'.encode('utf-16'), 'save it as UTF-8')], ids=range(7))
def test_a_bad_procfile_is_explained(project, content, message):
    (project.path / 'Procfile').write_bytes(content)
    assert message in project.exits([65], 'new') and not project.glob('*.yaml')


@pytest.mark.parametrize('words, message', [
    (['--stub', 'bnak'], "which 'bnak' is not"), (['--stub', 'bank', '--', 'true'], 'a Procfile'),
    (['--procfile', 'Procfile', '--', 'true'], 'neither a program'),
    (['--check', 'true', '--compose', 'c.yaml'], "'--check' needs")])
def test_bad_options(project, words, message):
    project.write('Procfile', PROCFILE)
    assert message in project.exits([64], 'new', *words)


def test_the_env_file_gives_no_credential_away(project):
    project.write('app/Procfile', 'client: echo "got $LEVEL $KEY $DB $PORT $(ls)."; sleep 999\n'
                                  'leader: sleep 999\n')
    (project.path / 'app/.env').write_bytes(
        b'\xef\xbb\xbfLEVEL=debug\r\nexport KEY="hunter2-x9"\r\nPORT=4000 # main\r\n'
        b'DB=amqp://bob77:pw/9x81@localhost:5672/vault42\r\nhunter+3==\r\n')
    output = project.passes('new', '--procfile', 'app/Procfile')
    assert 'KEY, DB' in output and 'left out' in output
    assert not re.search('hunter|bob77|9x81|vault42', output + project.read('scenario.yaml'))
    assert re.fullmatch(r'debug \S+ amqp://\S+@localhost:5672/\S+ 4000 Procfile',
                        printed(project, 'scenario.yaml')['app'])
    project.write('real.yaml', {'include': 'scenario.yaml', 'env': {'KEY': 'real'}})
    assert printed(project, 'real.yaml')['app'].startswith('debug real ')


KEY = 'sk_live_Zq81XwPlm44Tt'


def assert_no_leak(project, output, kept=('.env', 'real.yaml')):
    assert 'Zq81X' not in output
    for path in project.path.rglob('*'):
        assert not path.is_file() or path.name in kept or b'Zq81X' not in path.read_bytes(), path


@pytest.mark.parametrize('directory, is_link', [('.', False), ('app', True)])
def test_nodes_load_an_env_file_with_their_own_values(project, directory, is_link):
    def show(path):
        return f'. {path}; echo "got $PAY $low $short $MODE $TEXT $PORT."'
    real = project.write('shared/.env' if is_link else '.env',
                         f'PAY={KEY}\nlow={KEY}\nshort=eu\nMODE=debug\nTEXT="a \\$b"\nPORT=4000\n')
    real.chmod(0o400)
    project.write(f'{directory}/Procfile', f'web: {show("./.env")}; sleep 999\n'
                  f'side: {show("./.env")}; sleep 999\nrelease: ! grep sk_live .env\n')
    if is_link:
        (project.path / 'app/.env').symlink_to('../shared/.env')
    output = project.passes('new', '--procfile', f'{directory}/Procfile',
                            '--check', show(f'{directory}/.env'))
    assert 'warning' not in output
    line = 'placeholder placeholder eu debug placeholder '
    assert printed(project, 'scenario.yaml') == {
        'app': line + '4000', 'side': line + '4100', 'client': line + '4000'}
    project.write('real.yaml', {
        'include': 'scenario.yaml', 'env': {'PAY': 'one', 'low': 'two', 'TEXT': 'x $y'},
        'timeline': [{'at': '5s', 'crash': 'side', 'for': '1s', 'disk': 'lost'},
                     {'at': '5s', 'crash': 'app', 'for': '1s'}]})
    log = project.passes('logs', 'real.yaml', '--with', 'env.MODE=fast')
    assert log.count('got one two eu fast x $y 4') == 5
    assert_no_leak(project, output + log)
    assert KEY in real.read_text()


@pytest.mark.parametrize('query, kept, dropped', [
    ('w=1&journal=false', '?w=1&journal=false', 0),
    (f'sig={KEY}&w=majority&pin=1234&wtimeoutMS=5000#{KEY}', '?w=majority&wtimeoutMS=5000', 2),
    (f'{KEY}==&{KEY}=&&{KEY}', '', 3)])
def test_a_placeholder_keeps_the_harmless_options_of_a_url(project, query, kept, dropped):
    project.write('.env', f'DB="db://u:{KEY}@localhost:7070/parcels?{query}"\n')
    project.write('Procfile', 'worker: echo "got ${DB#*@}."; sleep 999\n')
    output = project.passes('new')
    assert list(printed(project, 'scenario.yaml').values()) == [f'localhost:7070/placeholder{kept}']
    assert re.findall(r'lacks (\d) of the options', output) == [str(dropped)] * (dropped > 0)
    assert_no_leak(project, output)


@pytest.mark.parametrize('path', ['scenario.yaml', 'tests/scenario.yaml'])
def test_a_program_keeps_its_env_file_but_no_output_has_it(project, path):
    project.write('tests/marker', '')
    project.write('.env', f'PAY={KEY}\n')
    output = project.passes('new', path, '--', 'sh', '-c',
                            '. ./.env; echo "refusing $PAY of $(echo $PAY | wc -c)"; exit 1')
    assert 'of 22' in output
    output += project.exits([1], 'run', path, '--trace-dir', 't', '--json', 'j.json')
    assert output.count('of 22') > 1
    assert_no_leak(project, output)


def test_no_output_has_a_credential_of_another_env_file(project):
    project.write('.env.local', f'STRIPE_KEY={KEY}\n')
    output, _ = new(project, 'web: . ./.env.local; echo "loaded $STRIPE_KEY"; exec sleep 999')
    output += project.passes('run', 'scenario.yaml', '--trace-dir', 't')
    assert 'loaded ****' in project.read(project.glob('t/*.jsonl')[0])
    assert_no_leak(project, output, ['.env.local'])


def test_a_program_that_ignores_the_env_file_runs_without_it(project):
    env = project.write('.env', f'PAY={KEY}\n')
    project.passes('new', '--', 'sleep', '999')
    env.unlink()
    project.passes('run', 'scenario.yaml')


def test_malformed_env_lines_are_named_by_number(project):
    project.write('.env', f'# a\nA="x\ny" # b\n\nBROKEN {KEY}\na-b=1\nB="{KEY}\nC=7\n')
    output, keys = new(project, 'web: sleep 999')
    assert 'lines 5, 6, 7,' in output and list(keys['cluster']['config']['env']) == ['A', 'C']
    assert_no_leak(project, output)


def test_comments_in_the_env_file_are_no_values(project):
    project.write('.env', 'DEBUG= # set to 1 for verbose logs\nWORKERS=4\t# per host\n')
    _, keys = new(project, 'web: sleep 999')
    assert keys['cluster']['config']['env'] == {'DEBUG': '', 'WORKERS': '4'}


def test_a_process_on_loopback_is_still_reached(project):
    output, _ = new(project, 'web: perl shop.pl bank\n'
                             'bank: HOST=127.0.0.1 PORT=9000 perl shop.pl bank\n'
                             'worker: sleep 1; echo >/dev/tcp/localhost/9000 && sleep 999\n')
    assert 'only on localhost' in output and 'warning' not in output
    project.passes('run', 'scenario.yaml')


CALL = 'echo >/dev/tcp/localhost/9000'
BANK = 'bank: PORT=9000 perl shop.pl bank\n'


@pytest.mark.parametrize('procfile', [
    f'release: {CALL}\nweb: perl shop.pl bank\n{BANK}',
    f'web: {CALL} && perl shop.pl bank\n{BANK}',
    f'release: true\nweb: until {CALL}; do sleep 1; done; perl shop.pl bank\n{BANK}',
    f'release: echo >/dev/tcp/bank/9000\nweb: perl shop.pl bank\n{BANK}',
    f'release: {CALL}\nweb: perl shop.pl bank\nvault: PORT=4222 perl shop.pl bank\n'
    'bank: echo >/dev/tcp/localhost/4222 && PORT=9000 perl shop.pl bank\n'],
    ids=['release', 'web', 'retries', 'by-name', 'chain'])
def test_a_process_starts_before_those_that_call_it_at_their_start(project, procfile):
    output, keys = new(project, procfile + 'worker: sleep 999\n')
    groups = keys['cluster']['groups']
    assert 'warning' not in output and 'nats' not in groups
    assert 'bank' in groups['app']['after'] and groups['worker']['after'] == ['app']
    project.passes('run', 'scenario.yaml', '--strict')


@pytest.mark.parametrize('worker, gets_port', [
    ('sleep 999', False), ('perl shop.pl bank', True), ('printenv PORT && sleep 999', True)])
def test_only_a_process_that_uses_its_port_gets_one(project, worker, gets_port):
    project.write('.env', 'MODE=debug\n')
    output, keys = new(project, f'web: perl shop.pl bank\nworker: {worker}\n')
    assert 'warning' not in output and ('env' in keys['cluster']['groups']['worker']) == gets_port
    assert not any('files' in group for group in keys['cluster']['groups'].values())


@pytest.mark.parametrize('line', [
    'worker: echo >/dev/tcp/localhost/6379 && sleep 999',
    'worker: echo >/dev/tcp/$REDIS_HOST/$REDIS_PORT && sleep 999',
    'cache: redis-server --dir data'])
def test_the_redis_of_any_process_is_added(project, monkeypatch, line):
    project.write('bin/redis-server', """
        #!/usr/bin/perl
        socket S, 2, 1, 0; bind S, pack 'Snx12', 2, 6379; listen S, 9;
        warn "Ready to accept connections\\n"; 1 while accept C, S""").chmod(0o755)
    monkeypatch.setenv('PATH', f'{project.path}/bin:{os.environ["PATH"]}')
    output, keys = new(project, f'web: perl shop.pl bank\n{line}\n')
    assert 'warning' not in output and keys['fuzz']['nodes'][-1] == 'redis'
    project.passes('run', 'scenario.yaml')


@pytest.mark.slow
def test_a_service_that_wants_a_database_url_gets_a_postgresql(project):
    if not glob.glob('/usr/lib/postgresql/1[4-9]/bin/postgres'):
        pytest.skip('needs PostgreSQL 14 or later')
    query = 'psql "${DATABASE_URL:?}" -Atc "select \'got \' || setting || \'.\' from pg_settings'
    output, _ = new(project, f'release: {query} where name ~ \'init_sync\'"\n'
                             'web: perl shop.pl bank\n')
    assert 'warning' not in output
    assert printed(project, 'scenario.yaml') == {'app': 'syncfs'}


@pytest.mark.parametrize('line, port, options', [
    ('redis-server', 6379, ''),
    ('exec redis-server --dir d --save 60 1 --port ${NONE:-6380}', 6380, ' --save 60 1'),
    ('redis-server a.conf --appendfsync $SYNC >log', 7000,
     ' --save "" --appendonly yes --appendfsync no')])
def test_a_declared_redis_has_its_port_and_durability(project, line, port, options):
    if not shutil.which('redis-server'):
        pytest.skip('needs Redis')
    project.write('.env', 'SYNC=no\n')
    project.write('a.conf', f'port 7000\n# save 1 1\nsave ""\nrequirepass {KEY}\nappendonly yes\n')
    output, keys = new(project, 'web: redis-cli -u $REDIS_URL ping && echo "got $REDIS_PORT." && '
                                f'sleep 999\ncache: {line}\n')
    assert 'warning' not in output and printed(project, 'scenario.yaml') == {'app': str(port)}
    assert keys['cluster']['groups']['redis']['run'][2].endswith(f'--port {port}{options}')


@pytest.mark.parametrize('options, code', [('--appendonly no --save ""', 1),
                                           ('--appendonly yes --appendfsync always', 0)])
def test_a_declared_redis_that_keeps_nothing_loses_items(project, options, code):
    if not shutil.which('redis-server'):
        pytest.skip('needs Redis')
    cli = 'redis-cli -e -u $REDIS_URL'
    new(project, f'web: sleep 999\ncache: redis-server {options}\n',
        '--write', f'{cli} sadd all $ID', '--read', f'{cli} smembers all')
    crash = project.write('crash.yaml', {'include': 'scenario.yaml', 'timeline': [
        {'at': '5s', 'crash': 'redis', 'for': '1s'}]})
    assert ('no_lost_items' in project.exits([code], 'run', crash)) or code == 0


def test_a_declared_value_that_is_unknown_is_reported(project):
    output, _ = new(project, 'web: sleep 999\ncache: redis-server none.conf --port $(cat port)\n')
    assert 'cannot be read' in output and 'value for `port`' in output


@pytest.mark.slow
@pytest.mark.parametrize('line, query, expected', [
    ('postgres -D data -p 5433 -F -c synchronous_commit=off',
     'psql -h localhost -p 5433 -U bob shop -Atc '
     '"select \'got \' || current_setting(\'fsync\') || \'.\'"', 'off'),
    ('mysqld --datadir=data --port 3307 --innodb_flush_log_at_trx_commit=0',
     'mariadb -h 127.0.0.1 -P 3307 shop -Ne '
     '"select concat(\'got \', @@innodb_flush_log_at_trx_commit, \'.\')"', '0')],
    ids=['postgres', 'mysql'])
def test_a_declared_sql_server_has_its_port_and_durability(project, line, query, expected):
    if not glob.glob('/usr/lib/postgresql/*/bin/postgres' if 'psql' in query
                     else '/usr/sbin/mariadbd'):
        pytest.skip('needs that server')
    output, _ = new(project, f'release: {query}\nweb: sleep 999\ndb: {line}\n')
    assert 'warning' not in output and printed(project, 'scenario.yaml') == {'app': expected}


# ---- third parties ----

def shop_with_stub(project, bug, **fuzz):
    project.write('shop.pl', SHOP)
    return project.write('s.yaml', groups_only({
        'bank': {'run': ['perl', 'shop.pl', 'bank'], 'env': {'PORT': 9000}, 'ready': {'port': 9000},
                 'aliases': ['localhost:9000'], 'events': {'twice': 'charged twice'}},
        'a': {'run': ['perl', 'shop.pl', 'worker'], 'after': ['bank'], 'env': {'BUG': bug}},
        'b': {'run': ['sleep', '99999']}},
        duration='8s', never=['twice'], fuzz={'nodes': ['a', 'b']} | fuzz))


def test_a_spared_stub_gets_proxy_errors(project):
    words = ['--runs', 30, '--fail-fast', '--shrink-time', 0]
    output = project.exits([1], 'fuzz', shop_with_stub(project, 'retry', proxied=['bank']), *words)
    assert 'answer: bank' in output and 'not a valid' not in output
    output = project.passes('fuzz', shop_with_stub(project, 'none', proxied=['bank']), *words)
    assert 'not a valid' not in output


def test_the_matrix_leaves_no_fault_of_a_stub_out_silently(project):
    output = project.passes('fuzz', shop_with_stub(project, 'none'), '--runs', 1, '-v')
    link = re.search(r'(?m)^  a → bank\n((?:    .*\n)+)', output)[1]
    on, off = (' '.join(line for line in link.splitlines() if ('off (' in line) == is_off)
               for is_off in (False, True))
    assert all(column in on for column in ('reconnection', 'link_cut', 'long_partition'))
    assert 'proxy_errors' in off and 'long_outage' in off


# ---- variables ----

def test_groups_share_env_unless_config_has_nodes(project):
    groups = {'a': prints('$X $Y'), 'b': prints('$X $Y') | {'env': {'Y': 'own'}}}
    shared = {'env': {'X': 1, 'Y': 2}}
    path = project.write('s.yaml', groups_only(groups, shared))
    assert printed(project, path) == {'a': '1 2', 'b': '1 own'}
    assert 'warning' not in project.passes('lint', path)
    project.write('s.yaml', groups_only(groups, shared | {'run': ['sleep', '999']}))
    assert printed(project, path) == {'a': ' ', 'b': ' own'}


def test_groups_share_files_like_env(project):
    show = prints('$(cat /a) $(cat /b 2>/dev/null)')
    own = {'files': {'/a': {'text': 'own'}, '/b': None}}
    project.write('template', '$(MUSTER_NODE)')
    path = project.write('s.yaml', groups_only({'x': show, 'y': show | own},
                                               {'files': {'/a': {'text': '1'}, '/b': 'template'}}))
    assert printed(project, path) == {'x': '1 x', 'y': 'own '}
    assert 'warning' not in project.passes('lint', path)


IDLE_SERVER = {'run': ['sleep', '999']}


@pytest.mark.parametrize('server, is_redis', [
    (IDLE_SERVER, False), (IDLE_SERVER | {'aliases': ['localhost:6379']}, True),
    ({'run': ['sh', '-c', 'exec sleep 999 # redis-server']}, True)])
def test_a_declared_redis_is_not_bypassed(project, server, is_redis):
    path = project.write('s.yaml', groups_only({
        'db': server, 'a': prints('$REDIS_URL$REDIS_HOST'),
        'b': prints('$REDIS_URL') | {'env': {'REDIS_URL': '$(REDIS_URL)'}}}))
    got = printed(project, path)
    assert (got['a'] == '') == is_redis and got['b'].startswith('redis://')


@pytest.mark.parametrize('version, expected', [(4, ' 6379'), (5, '1 ')])
def test_an_old_finding_keeps_its_variables(project, version, expected):
    project.write('s.yaml', groups_only(
        {'db': IDLE_SERVER | {'aliases': ['localhost:6379']}, 'a': prints('$X $REDIS_PORT')},
        {'env': {'X': 1}}))
    project.write('f.yaml', {
        'version': 2, 'include': 's.yaml', 'seeds': 1, 'duration': '2s',
        'finding': {'scenario': 's', 'property': 'service_runs', 'message': 'm', 'file': 's.yaml',
                    'format': version}})
    assert printed(project, 'f.yaml') == {'a': expected}


# ---- parameters ----

def with_parameter(project):
    script = 'echo "got $BUG."; [ -e once -a $BUG = restart ] && exit 3; >once; sync; sleep 999'
    return project.write('s.yaml', groups_only(
        {'a': {'run': ['sh', '-c', script]}}, {'env': {'BUG': '${bug}'}},
        parameters={'bug': 'none'}, duration='6s', fuzz={'faults': ['crash']}))


@pytest.mark.parametrize('change, value', [
    ('bug=x', 'x'), ('parameters.bug=x', 'x'), ("bug='x,y'", 'x,y'), ('bug=x,env.Y=1', 'x'),
    ('change.yaml', 'x')])
def test_with_sets_a_parameter(project, change, value):
    project.write('change.yaml', {'bug': 'x'})
    assert printed(project, with_parameter(project), '--with', change) == {'a': value}


@pytest.mark.parametrize('change, message', [
    ('parameters.bgu=x', "did you mean 'bug'"), ('bug=[x]', 'a text or a number')])
def test_a_bad_parameter_is_refused(project, change, message):
    assert message in project.exits([65], 'run', with_parameter(project), '--with', change)


def test_a_finding_records_its_parameters(project):
    project.exits([1], 'fuzz', with_parameter(project), '--with', 'bug=restart', '--fail-fast',
                  '--runs', 20)
    finding, = project.glob('findings/*.yaml')
    assert yaml.safe_load(finding.read_text())['parameters'] == {'bug': 'restart'}
    project.exits([1], 'run', finding)
    project.passes('run', finding, '--with', 'bug=none')
