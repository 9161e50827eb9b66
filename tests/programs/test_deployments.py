# SPDX-License-Identifier: Apache-2.0
"""`muster new --daemon`, and groups with the key `daemon`: real daemons beside a service."""
import os
import re
import shutil

import pytest

from build_directory import ROOT, built

pytestmark = [pytest.mark.ci, pytest.mark.needs('musterd'),
              pytest.mark.uninstrumented('b_sanitize')]

SITE = {'node': '${NODE}', 'members': ['a', 'b', 'c'], 'lease_ttl': '3s', 'heartbeat_every': '1s',
        'state': '/var/lib/muster/${NODE}', 'log': {'file': '/var/log/muster/d.log'},
        'store': {'url': 'rediss://muster:hunter2@redis.internal:6380/1'}}
DRAIN = {'policy': {'name': 'drain', 'grace': '2s'}, 'poll_interval': '1s',
         'health': {'tcp': 'localhost:3000', 'interval': '500ms'},
         'recovery_actions': {a: {'runs_on': 'leader'} for a in ('drain', 'restart', 'undrain')},
         'cooldowns': {'drain': '1s', 'restart': '5s', 'undrain': '1s'}}
IDLE = {'while_leading': ['sleep', '999']}
SERVER = ['--', 'perl', 'item_server.pl']
OUTAGE = {'at': '10s', 'crash': 'b', 'disk': 'cached', 'for': '15s'}


@pytest.fixture(autouse=True)
def site(project, monkeypatch):
    monkeypatch.setenv('PATH', os.path.dirname(built('tools/musterd')), prepend=':')
    monkeypatch.delenv('NODE', raising=False)
    shutil.copy(ROOT / 'tests/programs/item_server.pl', project.path)
    shutil.copy(built('tests/musterd/policy/policy_daemon'), project.path / 'draind')


def new(project, config, *words, daemon='etc/d.yaml'):
    project.write('etc/d.yaml', SITE | config)
    return ' '.join(project.passes('new', '--daemon', daemon, *words).split())


def new_drain(project, undrain='true'):
    actions = {'actions': {'default': ['true'], 'undrain': ['sh', '-c', undrain]}}
    output = new(project, DRAIN | actions, *SERVER, daemon='./draind --config etc/d.yaml')
    assert 'warning' not in output


def variant(project, **keys):
    return project.write('v.yaml', {'include': 'scenario.yaml', 'recovery': True} | keys)


def test_the_config_is_included_and_its_secrets_stay_out(project, monkeypatch):
    monkeypatch.setenv('API_KEY', 'hunter3')
    monkeypatch.setenv('REGION', 'eu')
    job = ['sh', '-c', 'echo leading ${REGION} ${API_KEY} on $MUSTER_NODE; exec sleep 999']
    assert 'warning' not in new(project, {'while_leading': job})
    text = project.read('scenario.yaml')
    assert 'hunter' not in text and 'lease_ttl' not in text and len(text.splitlines()) <= 25
    project.passes('run', 'scenario.yaml', '--strict', '--check-determinism')
    project.write('etc/d.yaml', project.read('etc/d.yaml').replace('leading $', 'edited $'))
    assert re.search(r'(\w) \| edited eu placeholder on \1\n',
                     project.passes('logs', 'scenario.yaml'))
    assert [path.name for path in project.glob('etc/*')] == ['d.yaml']


@pytest.mark.parametrize('config, message', [
    ({'while_leading': ['/opt/missing']}, '/opt/missing'),
    ({}, "the daemon's config is wrong: "),
    ({'health': {'command': ['true']}, 'actions': {'cache_purge': ['true']}},
     'circuit_restart: no'),
    ({'while_leading': ['sleep', '${UNSET_HERE}999']}, 'needs a value for UNSET_HERE'),
    ({'health': {'url': 'http://status.internal/'}, 'actions': {'default': ['true']}},
     'looks up status.internal'),
    ({'health': {'tcp': 'localhost:81'}, 'actions': {'default': ['true']}}, 'localhost:81')])
def test_what_is_missing_is_named(project, config, message):
    output = new(project, config)
    assert 'warning' in output and message in output


@pytest.mark.parametrize('daemon, message', [
    ('none.yaml', 'none.yaml'), ('s.yaml', "has no 'members'"), ('./d --config', 'such as')])
def test_bad_input_writes_nothing(project, daemon, message):
    project.write('s.yaml', {'duration': '1s'})
    assert message in project.exits([65], 'new', '--daemon', daemon)
    assert not project.glob('scenario.yaml')


@pytest.mark.parametrize('group, message', [
    ({'daemon': {'node': 'a'}}, 'includes one config file'),
    ({'daemon': 'd.yaml'}, 'includes one config file'),
    ({'daemon': {'include': 'd.yaml'}, 'run': ['musterd', '--config', 'x']}, 'remove it here')])
def test_bad_keys(project, group, message):
    file = project.write('s.yaml', {'version': 2, 'duration': '1s',
                                    'cluster': {'process': 'command', 'groups': {'d': group}}})
    assert message in project.exits([65], 'lint', file)


def test_actions_and_state_are_events(project):
    new_drain(project)
    timeline = [OUTAGE, {'when': 'action_started', 'action': 'restart', 'name': 'subject',
                         'as': 'repaired'}, {'at': '30s', 'pause': 'repaired', 'for': '1ms'}]
    expect = [{'event': 'action_ended', 'action': 'undrain', 'subject': 'b', 'count': 1},
              {'event': 'policy_state', 'at_least': 2}, {'event': 'leader_elected', 'count': 1},
              {'event': 'pause', 'of': 'b', 'count': 1}]
    output = project.passes('run', variant(project, timeline=timeline, expect=expect), '--strict',
                            '--trace-dir', 'traces')
    assert 'never' not in output
    project.passes('replay', *project.glob('traces/*.jsonl'))


def test_actions_can_keep_a_fence_file_where_the_manual_does(project):
    new_drain(project, undrain='muster-fence --state /var/lib/muster/x.fence -- true')
    assert 'never' not in project.passes('run', variant(project, timeline=[OUTAGE]), '--seed', 2)


def test_the_directories_of_the_unit_are_back_after_a_power_failure(project):
    project.write('service.sh', """set -e
        test ! -e /run/muster/health.json
        echo started >> /var/log/muster/service.log
        echo '{"status": "UP"}' > /run/muster/health.json
        exec sleep 999""")
    new(project, IDLE | {'health': {'file': '/run/muster/health.json'}}, '--', 'sh', 'service.sh')
    power_failure = {'at': '10s', 'crash': 'b', 'for': '2s'}
    project.passes('run', variant(project, timeline=[power_failure]), '--seed', 1)


def test_a_read_that_fails_after_lost_disks_raises_no_doubt(project):
    new(project, IDLE, '--write', 'GET http://a:3000/put/$ID', '--read',
        'curl -fs a:3000/list | grep item', *SERVER)
    output = project.passes('fuzz', variant(project, fuzz={'faults': ['slow']}), '--runs', 1, '-v')
    assert 'not seen it fail' not in output and 'could not run when muster erased' in output


@pytest.mark.parametrize('sync, status', [('always', 0), ('everysec', 1)])
def test_power_fails_just_after_a_rare_write(project, sync, status):
    project.write('s.yaml', {
        'version': 2, 'duration': '30s', 'disk': {'sync': '50ms'},
        'cluster': {'process': 'command', 'groups': {
            'app': {'run': f'redis-server --protected-mode no --appendonly yes --appendfsync {sync}'
                    .split(), 'ready': {'port': 6379}},
            'client': {'idle': True}}},
        'workload': {'write': 'redis-cli -e -h app sadd items $ID', 'clients': ['client'],
                     'read': 'redis-cli -e -h app smembers items', 'every': '4s..5s',
                     'concurrency': 1},
        'fuzz': {'nodes': ['app'], 'try_checks': False}})
    project.exits([status], 'fuzz', 's.yaml', '--runs', 1, '--shrink-time', 0)


def test_a_pass_names_the_actions_that_never_ran(project):
    new_drain(project)
    assert re.findall("the action '(.*)' never ran", project.passes('run', 'scenario.yaml')) == [
        'drain', 'restart', 'undrain']


def test_a_campaign_finds_a_broken_action_at_once(project):
    new_drain(project, undrain='/opt/wrong-path')
    output = ' '.join(project.exits([2], 'fuzz', 'scenario.yaml', '--runs', 2, '--fail-fast',
                                    '--shrink-time', 0).split())
    assert re.search(r'has not finished its work: \w\.drained', output)
    assert "'undrain' has ended as failed" in output


def test_a_pass_names_the_actions_that_never_succeeded(project):
    new_drain(project, undrain='/opt/wrong-path')
    output = project.passes('run', variant(project, timeline=[OUTAGE], recovery=False))
    assert re.findall("warning: the action '(.*)' never succeeded", output) == ['undrain']


def test_a_campaign_passes_a_correct_deployment(project):
    new_drain(project)
    output = project.passes('fuzz', 'scenario.yaml', '--runs', 8)
    assert 'never ran' not in output and 'never succeeded' not in output


@pytest.mark.parametrize('undrain, status', [('del', 0), ('get', 1)], ids=['repaired', 'stale'])
def test_items_are_lost_only_if_they_are_missing_after_the_recovery(project, undrain, status):
    redis = 'redis-cli -e -h $REDIS_HOST'
    actions = {'default': ['true'], 'drain': ['sh', '-c', f'{redis} set stale 1'],
               'undrain': ['sh', '-c', f'{redis} {undrain} stale']}
    new(project, DRAIN | {'actions': actions}, '--write', f'{redis} sadd items $ID',
        '--read', f'{redis} get stale | grep 1 || {redis} smembers items',
        *SERVER, daemon='./draind --config etc/d.yaml')
    file = variant(project, duration='25s', timeline=[OUTAGE], fuzz={'until': '25s'})
    assert ('no_lost_items' in project.exits([status], 'run', file, '--seed', 2)) == bool(status)


def test_a_singleton_must_start_on_another_machine(project):
    job = ['sh', '-c', '[ "$MUSTER_NODE" = "$(cat owner)" ] && exec perl item_server.pl']
    project.write('owner', 'a')
    project.write('ask', """
        for host in a b c; do
            exec 3<>/dev/tcp/$host/3000 && printf 'GET / HTTP/1.1\\r\\n\\r\\n' >&3 && exit
        done; exit 1""")
    new(project, {'while_leading': job})
    load = {'commands': [{'on': 'client', 'run': ['bash', 'ask'], 'every': '2s', 'timeout': '3s',
                          'concurrency': 1}]}
    file = variant(project, workload=load, cluster={'groups': {'client': {'idle': True}}})
    output = project.fails('fuzz', file, '--runs', 2, '--fail-fast', '--shrink-time', 0)
    assert 'majority_works' in output


def test_a_probe_that_never_succeeds_is_a_warning(project):
    new(project, {'health': {'tcp': 'localhost:81'}, 'actions': {'default': ['true']}})
    assert 'health probe succeeds' in project.fails('run', 'scenario.yaml', '--strict')


def exiting_daemon(project, end, group=None, **keys):
    """Its first incarnation ends after 1 s. Each prints the second in which it starts."""
    script = ('echo \'{"event":"started"}\' at $(date +%S); [ -e /ran ] && exec sleep 999; '
              f': >/ran; sleep 1; {end}')
    project.write('d.yaml', SITE | IDLE)
    group = {'daemon': {'include': 'd.yaml'}, 'run': ['sh', '-c', script]} | (group or {})
    project.write('s.yaml', {'version': 2, 'duration': '5s', 'seeds': 1,
                             'cluster': {'process': 'command', 'groups': {'a': group}}} | keys)


def unit_setting(key):
    return re.search(f'^{key}=(.*)', (ROOT / 'packaging/musterd.service').read_text(), re.M)[1]


def test_a_failed_daemon_restarts_as_under_the_unit(project):
    assert (unit_setting('Restart'), unit_setting('RestartSec')) == ('on-failure', '1s')
    exiting_daemon(project, 'exit 74')
    assert ' at 02' in project.muster('logs', 's.yaml').output


@pytest.mark.parametrize('end', [
    'exit 0', 'kill $$', *(f'exit {n}' for n in unit_setting('RestartPreventExitStatus').split())])
def test_a_daemon_stays_down_as_under_the_unit(project, end):
    exiting_daemon(project, end)
    assert 'the systemd unit would not restart it' in project.fails('run', 's.yaml')


def test_a_stated_delay_restarts_after_any_exit(project):
    exiting_daemon(project, 'exit 65', {'restart_after': '2s'})
    assert ' at 03' in project.muster('logs', 's.yaml').output
