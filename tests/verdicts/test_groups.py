# SPDX-License-Identifier: Apache-2.0
"""Settings, elections and events of groups."""
import pytest

from program_pairs import build_image

IDLE = 'exec sleep 999'
NEEDS_MODE = f'[ "$MODE" = good ] && {IDLE}'


def group(script=IDLE, **keys):
    return {'run': ['bash', '-c', script], **keys}


def write(project, groups, config=None, **keys):
    project.write('s.yaml', {'version': 2, 'seeds': 2, 'duration': '3s', 'cluster': {
        'process': 'command', 'groups': groups, **({'config': config} if config else {})}} | keys)


def test_with_reaches_all_groups_or_the_named_one(project):
    write(project, {name: group(f'[ $MUSTER_ADDRESS = 10.0.0.{number} ] && {NEEDS_MODE}')
                    for number, name in enumerate('ab', 1)})
    project.passes('run', 's.yaml', '--strict', '--with', 'env.MODE=good,tcp=ideal')
    assert 'a exit' in project.fails('run', 's.yaml', '--with', 'groups.b.env.MODE=good')
    project.passes('run', 's.yaml', '--with', 'groups.a.env.MODE=good,groups.b.env.MODE=good')
    for wrong in 'groups.c.env.MODE=good', 'groups.a=1', 'groups=1', 'groups.a.tpyo=1':
        assert 'error' in project.exits([65], 'run', 's.yaml', '--with', wrong)


def test_with_spares_the_servers_of_config(project):
    write(project, {'db': group(f'[ -z "$MODE" ] && {IDLE}')}, group(NEEDS_MODE))
    project.passes('run', 's.yaml', '--with', 'env.MODE=good')


def test_config_without_nodes_gets_a_warning(project):
    write(project, {'a': group()}, {'restart_after': '1s'})
    assert "'restart_after' has no effect here" in project.passes('run', 's.yaml')


@pytest.mark.parametrize('is_named', [False, True])
def test_the_fuzzer_varies_groups(project, is_named):
    varied = {'env': {'MODE': ['good', 'broken']}}
    write(project, {'a': group(env={'LARGE': 'x' * 9000}),
                    'b': group(NEEDS_MODE, env={'MODE': 'good'})},
          fuzz={'faults': ['pause'], 'config': {'groups': {'b': varied}} if is_named else varied})
    project.fails('fuzz', 's.yaml', '--runs', 20, '--fail-fast', '--shrink-time', 0, '-o', 'found')
    assert 'b exit' in project.fails('run', project.glob('found/*.yaml')[0], '--fail-fast')


@pytest.mark.parametrize('varied', [{'stop_timeout': ['1s', 'soon']}, {'groups': [1, 2]},
                                    {'groups': {'c': {'port': [1]}}},
                                    {'groups': {'a': {'nodes': [1, 2]}}}])
def test_varied_keys_are_checked(project, varied):
    write(project, {'a': group()}, fuzz={'config': varied})
    project.exits([65], 'run', 's.yaml')


def leader(term, nodes=1, **leads):
    return group(f'echo leads 7; {IDLE}', nodes=nodes,
                 leads={'output': r'leads (\d)', **({'term': 1} if term else {}), **leads})


@pytest.mark.parametrize('first, second', [(0, 0), (1, 1), (0, 1), (1, 0)])
def test_elections_are_separate_by_name(project, first, second):
    write(project, {'a': leader(first), 'b': leader(second)})
    project.exits([1 if first == second else 65], 'run', 's.yaml')
    write(project, {'a': leader(first), 'b': leader(second, election='other')})
    project.passes('run', 's.yaml', '--strict')
    write(project, {'a': leader(first), 'b': leader(second, 2, election='other')})
    assert ('one_leader_per_epoch' in project.fails('run', 's.yaml')) == bool(second)


def test_groups_lead_by_their_keys(project):
    script = 'exec 3<>/dev/tcp/$REDIS_HOST/$REDIS_PORT; echo SET $MUSTER_NODE x >&3; ' + IDLE
    write(project, {name: group(script, leads={'key': name}) for name in 'ab'},
          expect=[{'event': 'leader_lost', 'count': 0},
                  *({'event': 'leader_elected', 'of': name, 'count': 1} for name in 'ab')])
    project.passes('run', 's.yaml', '--strict')


def test_a_job_of_a_command_gets_a_note(project):
    write(project, {'a': group(f'echo did 1; {IDLE}', acts={'output': r'did (\d)'})},
          timeline=[{'at': '1s', 'exec': 'a', 'run': ['echo', 'did 1']}])
    assert 'matches `acts`' in project.passes('run', 's.yaml', '--strict')


@pytest.mark.parametrize('of, slow, window', [
    ({}, False, ['0s', '500ms']), ({'of': 'a'}, True, ['0s', '500ms']), ({}, True, ['1s', '2s'])])
def test_node_ready_without_ready(project, of, slow, window):
    server = {'db': group(f'sleep 1; echo up; {IDLE}', ready={'output': 'up'})} if slow else {}
    write(project, {'a': group()} | server,
          timeline=[{'when': 'node_ready', **of, 'exec': 'a', 'run': ['echo']}],
          expect=[{'event': 'exec.started', 'during': window, 'count': 1}])
    project.passes('run', 's.yaml', '--strict')


@pytest.mark.ci
def test_a_trigger_skips_setup(project):
    groups = {'a': group(f'[ -e ~/f ] && exit 1; echo >~/f; {IDLE}',
                         setup=['sh', '-c', 'echo >~/g; sleep 1'])}
    crash = {'when': 'file.written', 'crash': 'a', 'disk': 'cached', 'for': '100ms'}
    write(project, groups, timeline=[crash])
    assert 'after: setup' in project.passes('run', 's.yaml')
    write(project, groups, timeline=[crash | {'after': 'setup'}])
    project.fails('run', 's.yaml')
    project.passes('shrink', 's.yaml', '-o', 'small.yaml')
    project.fails('run', 'small.yaml')


def test_the_first_start_of_an_image_has_no_crash_points(project):
    project.write('entrypoint.sh', f': >/early; echo up; : >/late; {IDLE}')
    build_image(project)
    write(project, {'a': {'image': './app.tar', 'ready': {'output': 'up'}}})
    project.passes('explore', 's.yaml', '--strict')


@pytest.mark.ci
def test_groups_with_one_alias_need_not_be_adjacent(project):
    shared = [{'all': 'pool'}]
    write(project, {'a': group(aliases=shared), 'client': group(f'getent hosts pool; {IDLE}'),
                    'b': group(f'[ $MUSTER_ADDRESS = 10.0.0.3 ] && {IDLE}', aliases=shared)},
          duration='20s', fuzz={'faults': ['crash', 'dns'], 'nodes': ['b']})
    project.fails('fuzz', 's.yaml', '--runs', 40, '--fail-fast', '--shrink-time', 0, '-o', 'found')
    assert 'address: new' in project.glob('found/*.yaml')[0].read_text()


@pytest.mark.parametrize('fault, key, values', [
    ({'store': 'slow'}, 'latency', ['10ms', '20ms']),
    ({'store': 'answer'}, 'error', ['OOM', 'BUSY']),
    ({'dns': 'move', 'alias': 'main'}, 'to', ['a2', 'a3'])])
def test_an_overridden_fault_gets_a_warning(project, fault, key, values):
    script = ('exec 3<>/dev/tcp/$REDIS_HOST/$REDIS_PORT; '
              'while sleep 0.4; do echo SET k v >&3; getent hosts main; done')
    for lasts, is_overridden in ('2s', True), ('1s', False):
        write(project, {'a': group(nodes=3, aliases=['main']), 'client': group(script)},
              timeline=[fault | {'at': '100ms', 'for': lasts, key: values[0]},
                        fault | {'at': '1100ms', 'for': '600ms', key: values[1]}])
        assert ('cut short' in project.passes('run', 's.yaml')) == is_overridden
