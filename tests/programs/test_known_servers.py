# SPDX-License-Identifier: Apache-2.0
"""The servers that `muster new` adds: ours, the user's own, and the simulated Redis."""
import os
import shutil

import pytest
import yaml

from build_directory import ROOT

pytestmark = pytest.mark.ci

CLIENT = ['--write', 'GET app:8000/$ID', '--read', 'GET app:8000/']
LISTEN = "socket S, 2, 1, 0; bind S, pack 'Snx12', 2, shift; listen S, 9; 1 while accept C, S"
OWN = """
    title: Ledger
    group: ledger
    port: 7070
    program: ledgerd
    path: [$PATH, 'opt/*/bin']
    install: the package ledger-server
    schemes: [ledger]
    variables: {LEDGER_URL: 'ledger://${host}:${port}'}
    user: {default: nobody, follows: ['LOGIN|']}
    keys: |
      run: ['${bin}ledgerd', ${port}, '${user}']  # as it is
      ready: {port: ${port}}
"""


def new(project, *words):
    output = project.passes('new', *words)
    return output, yaml.safe_load(project.read('scenario.yaml'))


def worker(script):
    return ['--', 'bash', '-ec', f'{script}; exec sleep 999']


def install(project, path, options=''):
    project.write(path, f'#!/usr/bin/perl\n{options}{LISTEN}').chmod(0o755)


@pytest.fixture
def bare(project, monkeypatch):
    """A machine whose PATH has no server."""
    (project.path / 'bin').mkdir()
    for name in 'bash', 'sh', 'sleep', 'perl':
        (project.path / 'bin' / name).symlink_to(shutil.which(name))
    monkeypatch.setenv('PATH', str(project.path / 'bin'))


# ---- real servers ----

def real(name, url, mark):
    return pytest.param(name, url, marks=mark, id=name)


@pytest.mark.parametrize('name, url', [
    real('postgres', 'postgresql://shop:secret@localhost:5433/orders', pytest.mark.slow),
    real('mariadb', 'mysql://shop:secret@db:3306/orders', pytest.mark.slow),
    real('redis', 'redis://localhost:6379', pytest.mark.slow),
    real('mysql', 'mysql://placeholder:placeholder@localhost:3306/orders', pytest.mark.tooling),
    real('valkey', 'redis://cache:6379', pytest.mark.tooling),
    real('mongodb', 'mongodb://localhost:27017/orders', pytest.mark.tooling),
    real('nats', 'nats://localhost:4222', pytest.mark.tooling),
    real('mosquitto', 'mqtt://shop:secret@localhost:1883', pytest.mark.tooling),
    real('rabbitmq', 'amqp://shop:secret@localhost:5672/orders', pytest.mark.tooling)])
def test_a_server_survives_crashes_from_its_first_start_on(project, name, url):
    shutil.copy(ROOT / 'tests/programs/stored_ids.py', project.path)
    # MariaDB and Redis would otherwise come first.
    project.write('mine.yaml', {'like': name})
    choice = ['--server', 'mine.yaml'] if name in ('mysql', 'valkey') else []
    output, keys = new(project, *choice, *CLIENT, '--', '/usr/bin/python3', 'stored_ids.py', url)
    _, group = keys['fuzz']['nodes']
    assert 'warning' not in output and keys['cluster']['groups']['app']['after'] == [group]
    crash = {'crash': group, 'for': '100ms'}
    early = {'of': group, 'after': 'setup', **crash}
    faults = [{'when': 'file.synced', 'nth': 2, 'optional': True, **early},
              {'when': 'node_ready', **early}, {'at': '15s', 'disk': 'cached', **crash}]
    keys = {'duration': '30s', 'timeline': [*faults, {'at': '20s', **crash}]}
    if name == 'mosquitto':  # its start syncs nothing, and a crash can lose the latest messages
        keys = {'duration': '55s', 'timeline': [*faults[1:], {'at': '45s', **crash}],
                'workload': {'until': '5s'}}
    file = project.write('crashes.yaml', {'include': 'scenario.yaml', **keys})
    project.passes('run', file)


# ---- which server ----

@pytest.mark.parametrize('port, group, package', [
    (6379, 'redis', 'redis-server'), (27017, 'mongodb', 'mongodb')])
def test_a_missing_server_has_its_package_named(project, bare, port, group, package):
    output, keys = new(project, *worker(f'echo >/dev/tcp/localhost/{port}'))
    assert f'package {package}, delete this file' in output and group not in keys['fuzz']['nodes']
    assert f"# {group}:\n    #   aliases: ['localhost:{port}']" in project.read('scenario.yaml')


def test_a_missing_server_of_a_procfile_has_its_package_named(project, bare):
    project.write('Procfile', 'web: echo >/dev/tcp/localhost/27017\ndb: mongod --dbpath data\n')
    assert project.passes('new').count('package mongodb') == 1


def test_the_installed_one_of_two_servers_is_taken(project, bare):
    install(project, 'bin/valkey-server', 'warn "Ready to accept connections\\n"; @ARGV = 6379; ')
    output, _ = new(project, *worker('echo >/dev/tcp/localhost/6379'))
    assert 'needs Valkey' in output and 'warning' not in output


def test_the_group_for_an_unknown_server_works_as_suggested(project):
    output, keys = new(project, *worker('echo >/dev/tcp/localhost/7070'))
    install(project, 'ledgerd')
    suggestion = output.split('add the group `')[1].split('`')[0]
    groups = keys['cluster']['groups']
    groups |= yaml.safe_load(suggestion.replace('PROGRAM', './ledgerd, 7070'))
    groups['app']['after'] = ['other']
    project.passes('run', project.write('s.yaml', keys | {'timeline': []}), '--strict')
    assert 'network' not in groups['other']


# ---- the user's own ----

@pytest.mark.parametrize('script, port, user', [
    (r'printf "LOGIN\0ann\0" >/dev/tcp/localhost/7070', 7070, 'ann'),
    (': ledger://bob@books:7171/; echo >/dev/tcp/books/7171', 7171, 'bob'),
    (': ${LEDGER_URL:?}; echo >/dev/tcp/localhost/${LEDGER_URL##*:}', 7070, 'nobody')],
    ids=['port', 'url', 'variable'])
def test_a_file_describes_another_server(project, script, port, user):
    install(project, 'opt/2/bin/ledgerd')
    output, keys = new(project, '--server', project.write('ledger.yaml', OWN), *worker(script))
    assert 'warning' not in output and keys['fuzz']['nodes'][-1] == 'ledger'
    assert keys['cluster']['groups']['ledger']['run'] == ['opt/2/bin/ledgerd', port, user]
    assert '# as it is' in project.read('scenario.yaml')
    project.passes('run', 'scenario.yaml', '--strict')


def test_a_file_replaces_one_of_ours(project):
    install(project, 'cached')
    file = project.write('mine.yaml', {'like': 'redis', 'program': 'perl',
                                       'keys': 'run: [./cached, ${port}]\nready: {port: ${port}}'})
    _, keys = new(project, '--server', file, *worker('echo >/dev/tcp/localhost/6379'))
    assert keys['cluster']['groups']['redis']['run'] == ['./cached', 6379]


@pytest.mark.parametrize('text, message', [
    ('', 'is empty'), ('[a]', 'expected a mapping'), ('title: A', "'port' is missing"),
    ('like: postgre', "did you mean 'postgres'"), ('like: nats\nprot: 1', "did you mean 'port'"),
    ('like: nats\nport: 70000', 'bad.yaml:2:7'), ('like: nats\ngroup: a b', 'lower-case'),
    ('like: nats\nschemes: nats', 'expected a list'), ('like: nats\nkeys: {run: [a]}', 'a text'),
    ('like: nats\nuser: {follows: [a]}', "'default' is missing")])
def test_a_bad_file_is_explained(project, text, message):
    project.write('bad.yaml', text)
    assert message in project.exits([65], 'new', '--server', 'bad.yaml', '--', 'true')
    assert not project.glob('scenario.yaml')


# ---- REDIS_URL ----

ASK = 'exec 3<>/dev/tcp/$REDIS_HOST/$REDIS_PORT'
ASKING_SERVER = ['--', 'bash', '-ec', f'{ASK}; exec perl -e "$0" 8000', LISTEN]


def test_a_server_that_reads_the_variables_gets_a_real_redis(project, monkeypatch):
    install(project, 'bin/redis-server', 'warn "Ready to accept connections\\n"; @ARGV = 6379; ')
    monkeypatch.setenv('PATH', f'{project.path}/bin:{os.environ["PATH"]}')
    output, keys = new(project, *ASKING_SERVER)
    assert keys['fuzz']['nodes'] == ['app', 'redis'] and 'simulated Redis' not in output


def test_the_simulated_redis_is_announced_and_gets_faults(project, bare):
    script = f'{ASK}; while echo PING >&3 && read -u3; do sleep 1; done; echo gone; exec sleep 999'
    output, keys = new(project, '--', 'bash', '-c', script)
    assert 'simulated Redis' in output and 'install the Debian package redis-server' in output
    keys['cluster']['groups']['app']['events'] = {'gone': '^gone'}
    keys['fuzz'] |= {'often': ['store_crash'], 'without': ['others']}
    file = project.write('s.yaml', keys | {'never': ['gone'], 'timeline': []})
    assert 'store: crash' in project.exits([1], 'fuzz', file, '--runs', 20, '--fail-fast',
                                           '--shrink-time', 0)


# ---- NODE_OPTIONS ----

@pytest.mark.parametrize('source', ['shell', '.env'])
@pytest.mark.parametrize('value, is_copied', [
    ('--import tsx --max-old-space-size=512', True), ('--import https://bob:Zq81X@cdn/a', False)])
def test_node_options_are_kept_unless_they_have_a_url(project, monkeypatch, source, value,
                                                      is_copied):
    project.write('Procfile', 'web: echo "got $(echo $NODE_OPTIONS | wc -w) words"; sleep 999')
    if source == 'shell':
        monkeypatch.setenv('NODE_OPTIONS', value)
    else:
        project.write('.env', f'NODE_OPTIONS="{value}"')
    output = project.passes('new')
    assert ('got 3 words' in project.passes('logs', 'scenario.yaml')) == is_copied
    assert is_copied or 'NODE_OPTIONS' in output
    assert 'Zq81X' not in output + project.read('scenario.yaml')
