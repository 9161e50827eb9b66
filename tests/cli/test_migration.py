# SPDX-License-Identifier: Apache-2.0
"""Files of earlier releases mean what they meant: see sim/scenario/stored/migration.h."""
import json
import re

import pytest

EXIT_INVALID = 65
PROGRAM = {'root': 'shared', 'port': 'auto', 'slow_stop': 'fail', 'child_crash': 'ignore'}
CLUSTER = {'time': 'virtual', 'resolver': 'hosts', 'tcp': 'ideal'}
SHOW = {'run': ['sh', '-c', 'echo $(printenv PORT) $PWD; cat /etc/hosts; exec sleep 99'],
        'directory': '/usr'}
# It fails after a restart, but only with the defaults of version 1.
FRAGILE = {'time': 'virtual', 'run': [
    'sh', '-c', 'cd $MUSTER_STATE; [ -s f ] && printenv PORT && exit 1; echo >f; exec sleep 99']}
# The leader's action takes 100 ms at the built-in target.
ACTING = {'duration': '40s', 'seeds': '1..8', 'cluster': {'config': {'poll_interval': '1s'}},
          'health': {f'n{i}': [{'at': '20s', 'failed_components': 3}] for i in (1, 2, 3)},
          'timeline': [{'when': 'target_started', 'then': '10ms', 'crash': 'leader'}]}


def programs(version, config, cluster=None, **keys):
    return {'version': version, 'duration': '3s', **keys,
            'cluster': {'process': 'command', 'nodes': 1, 'config': config, **(cluster or {})}}


def hash_of(project, scenario, *options):
    project.passes('run', project.write('s.yaml', scenario), '--json', 'out.json', *options)
    return json.loads(project.read('out.json'))[0]['hash']


def test_programs_get_the_keys_that_version_1_implied(project):
    old = programs(1, SHOW | {'time': 'virtual'}, {'groups': {'db': SHOW}})
    stated = programs(2, SHOW | PROGRAM | CLUSTER, {'groups': {'db': SHOW | PROGRAM}},
                      disk={'model': 'durable'})
    assert hash_of(project, old, '--strict') == hash_of(project, stated)
    assert hash_of(project, old) != hash_of(project, old | {'version': 2})


def test_an_option_and_an_include_are_merged_first(project):
    project.write('part.inc.yaml', programs(1, SHOW))
    old = {'include': 'part.inc.yaml', 'duration': '3s'}
    assert (hash_of(project, old, '--clock', 'virtual')
            == hash_of(project, programs(1, SHOW | {'time': 'virtual'})))
    assert hash_of(project, old | {'version': 2}) == hash_of(project, programs(2, SHOW))


def test_null_in_a_named_config_restores_the_old_default(project):
    restart = [{'at': '500ms', 'crash': 'n1'}, {'at': '1s', 'restart': 'n1', 'config': 'next'}]
    project.write('s.yaml', programs(1, SHOW | {'time': 'virtual', 'port': 80},
                                     {'configs': {'next': {'port': None, 'root': None}}},
                                     timeline=restart))
    assert re.findall(r'(\d+) /usr', project.passes('logs', 's.yaml')) == ['80', '8001']


def test_added_keys_cause_no_message(project):
    groups = {'db': SHOW, 'agent': SHOW | {'machine': 'db'}}
    for scenario in (programs(1, SHOW), programs(1, {'time': 'virtual'}, {'groups': groups,
                                                                          'nodes': None})):
        output = project.passes('lint', project.write('s.yaml', scenario))
        assert not re.search('warning:|note:', output)


def test_an_error_points_at_the_users_line(project):
    project.write('s.yaml', """\
        version: 1
        duration: 3s
        cluster:
          process: command
          config:
            run: [sleep, 9]
            mounts: {/data: {volume: data}}
        """)
    assert re.search(r"s.yaml:7:5: error: 'mounts' needs 'time: virtual'",
                     project.exits([EXIT_INVALID], 'lint', 's.yaml'))


@pytest.mark.parametrize('head, message', [({}, "'version' is missing"),
                                           ({'version': 3}, 'version 3 is not known')])
def test_the_version_must_be_stated_and_known(project, head, message):
    project.write('s.yaml', head | {'duration': '1s'})
    assert message in project.exits([EXIT_INVALID], 'lint', 's.yaml')


def test_an_action_of_version_1_outlives_its_node(project):
    old = hash_of(project, ACTING | {'version': 1})
    assert old == hash_of(project, ACTING | {'version': 2, 'action_on_crash': 'continues'})
    assert old != hash_of(project, ACTING | {'version': 2})


def test_a_finding_is_version_2_and_means_the_same(project):
    project.write('s.yaml', programs(1, FRAGILE, fuzz={'faults': ['kill']}, defends='old'))
    project.fails('fuzz', 's.yaml', '--runs', 20, '--fail-fast')
    [finding] = project.glob('findings/*.yaml')
    assert '\nversion: 2\ninclude: ../s.yaml' in finding.read_text()
    project.fails('run', finding)
    project.write('s.yaml', programs(2, FRAGILE))  # it follows its scenario
    assert 'older release' not in project.passes('run', finding)


def test_a_copy_takes_the_old_defaults_of_its_changed_origin(project):
    crash = [{'at': '1s', 'crash': 'n1', 'disk': 'cached', 'for': '100ms'}]
    project.write('s.yaml', programs(1, FRAGILE))
    for version in 1, 2:
        project.write('copy.yaml', programs(version, {'time': 'virtual', 'run': ['true']},
                                            timeline=crash, origin={'file': 's.yaml'}))
        assert 'exited with status 1' in project.fails('run', 'copy.yaml')


@pytest.mark.parametrize('keys, release', [({}, '0.5.0'), ({'file': 'x.yaml'}, '0.6.0'),
                                           ({'format': 3}, '0.7.0 or 0.8.0'),
                                           ({'format': 4}, None)])
def test_an_old_finding_that_passes_does_not_look_fixed(project, keys, release):
    finding = {'scenario': 'x', 'property': 'service_runs', 'message': 'm', **keys}
    project.write('s.yaml', programs(2, SHOW, finding=finding))
    output = project.passes('run', 's.yaml', '--strict')
    assert re.findall(r'an older release \((.*)\) wrote', output) == [release] * bool(release)
    project.write('s.yaml', programs(2, {'run': ['false']}, finding=finding))
    assert 'older release' not in project.fails('run', 's.yaml')


def test_an_old_finding_of_the_core_that_passes_does_not_look_fixed(project):
    scenario = {'version': 2, 'duration': '60s', 'cluster': {'nodes': 3}}
    expect = [{'event': 'leader_lost', 'count': 0, 'by': '60s'}]
    timeline = [{'at': '30s', 'step_down': 'leader'}]
    project.write('s.yaml', scenario | {'expect': expect, 'timeline': timeline})
    project.passes('shrink', 's.yaml', '--seed', 1, '-o', 'new.yaml')
    finding = {'scenario': 's', 'property': 'one_valid_lease', 'message': 'm'}
    assert 'format: 6' in project.read('new.yaml')
    project.write('old.yaml', scenario | {'finding': finding})
    assert 'an older release (0.9.0 or earlier)' in project.passes('run', 'old.yaml')
    project.write('old.yaml', scenario | {'finding': finding | {'format': 4}})
    assert 'older release' not in project.passes('run', 'old.yaml')


@pytest.mark.parametrize('keys, warning', [
    ({'release': 'this', 'old_lease_ttl': '0ns'}, None),
    ({'release': '0.1.0'}, 'release'), ({'old_lease_ttl': '20s'}, 'old_lease_ttl')])
def test_removed_config_keys_are_dropped_wherever_they_stand(project, keys, warning):
    project.write('member.yaml', keys)
    plain = {'version': 2, 'duration': '20s'}
    files = [project.write(f'{i}.yaml', content) for i, content in enumerate([
        keys, keys | {'node': 'n1', 'members': ['n1'], 'state': 'state'},
        plain | {'cluster': {'config': keys}}, plain | {'cluster': {'configs': {'old': keys}}},
        plain | {'cluster': {'config': {'include': 'member.yaml'}}}])]
    for file in files:
        output = project.passes('lint', file)
        assert re.findall(r"warning: '(\w+)' is ignored", output) == [warning] * bool(warning)
        assert 'no effect' not in output
    assert hash_of(project, plain | {'cluster': {'config': keys}}) == hash_of(project, plain)


def test_a_file_that_muster_writes_has_no_old_key(project):
    config = {'release': 'this', 'dry_run': False}
    project.write('s.yaml', {'version': 1, 'duration': '60s', 'cluster': {'config': config}})
    project.passes('fuzz', 's.yaml', '--runs', 5, '--corpus', 'corpus')
    text = project.glob('corpus/*.yaml')[0].read_text()
    assert 'action_on_crash: continues' in text and 'dry_run_mode: false' in text
    assert 'release' not in text and 'version: 2\n' in text
