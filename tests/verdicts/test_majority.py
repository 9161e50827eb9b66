# SPDX-License-Identifier: Apache-2.0
"""`tolerates`: the other nodes must work while a few are away, and only then."""
import pytest
import yaml

from generated_scenarios import merged

pytestmark = pytest.mark.ci

# A write needs answers from `config.needs` peers. Nobody succeeds `config.leader`.
MODEL = '''local voters = event "voters"
if config.voters then voters(config[me] or config.voters) end
leading(me == config.leader)
local heard = {}
task(function() while true do local _, from = receive() heard[from] = now() end end)
task(function() repeat for i = 1, 3 do send("n" .. i, "up") end until not sleep(200) end)
while true do
  local op, peers = workload.next(), 0
  sleep(600)
  for from, at in pairs(heard) do peers = peers + (from ~= me and at > now() - 500 and 1 or 0) end
  local needs = op.f == "read" and (config.read_needs or 0) or config.needs
  if peers >= needs then workload.ok(op) else workload.fail(op) end
end'''
LOAD = '''return {step = function() return true end, final = {{f = "write"}},
  generate = function() return {f = math.random(3) == 1 and "write" or "read"} end}'''
CLIENT = r'''while read -r line; do
  [[ $line =~ \"id\":\ *([0-9]+) ]] && id=${BASH_REMATCH[1]}
  if (. ./ask $1) 2>/dev/null; then type=ok; else type=fail; fi
  echo "{\"id\": $id, \"type\": \"$type\"}"
done'''
HELD = {'until_progress': True}
DOWN = {'crash': 'n3', **HELD}


def write(project, faults, config, **keys):
    project.write('s.yaml', {
        'version': 2, 'seeds': 2, 'duration': '8s', 'tolerates': 1,
        'cluster': {'process': 'lua', 'nodes': 3, 'script': MODEL, 'config': config},
        'workload': {'model': 'lua', 'clients': 'all', 'script': LOAD, 'every': '100ms'},
        'timeline': [{'at': '4s', **fault} for fault in faults]} | keys)


@pytest.mark.parametrize('fault', [
    DOWN, {'crash': 'n3'}, DOWN | {'at': '7999ms'}, {'pause': 'n3', **HELD},
    DOWN | {'disk': 'lost'}, {'partition': [['n3'], ['n1', 'n2']], **HELD}])
def test_reads_are_no_progress(project, fault):
    write(project, [fault], {'needs': 2})
    assert 'with n3 away, and no client' in ' '.join(project.fails('run', 's.yaml').split())
    write(project, [fault], {'needs': 1}, eventually=['majority_works'])
    project.passes('run', 's.yaml')


@pytest.mark.parametrize('server, code', [('db1', 2), ('localhost', 0)])
def test_a_client_program_may_be_lost_with_the_machine_of_its_server(project, server, code):
    write_servers(project, {'crash': 'db1'})
    keys = yaml.safe_load(project.read('s.yaml'))
    keys['cluster']['groups']['c'] = {'machine': 'db', 'run': ['bash', 'client', server]}
    project.write('client', CLIENT)
    keys['workload'] = {'model': 'lua', 'clients': ['c'], 'script': LOAD, 'every': '300ms'}
    project.write('s.yaml', keys)
    output = project.exits([code], 'run', 's.yaml')
    assert ('majority_works' in output) == bool(code) and 'not checked: `progress' not in output


def test_reads_must_work_too(project):
    write(project, [DOWN], {'needs': 1, 'read_needs': 2})
    assert 'every read fails' in ' '.join(project.fails('run', 's.yaml').split())
    project.passes('shrink', 's.yaml', '-o', 'small.yaml')
    project.fails('run', 'small.yaml')
    project.passes('run', 'small.yaml', '--with', 'read_needs=0')
    write(project, [DOWN], {'needs': 1, 'read_needs': 1})
    project.passes('run', 's.yaml', '--strict')


def test_rare_reads_are_awaited(project):
    load = LOAD.replace('(3) == 1 and "write" or "read"', '(12) > 1 and "write" or "read"')
    write(project, [DOWN], {'needs': 1, 'read_needs': 2}, duration='20s',
          workload={'model': 'lua', 'clients': 'all', 'script': load, 'every': '100ms'})
    for seed in range(1, 9):
        output = ' '.join(project.muster('run', 's.yaml', '--seed', seed).output.split())
        assert 'every read fails' in output or 'note: no read succeeded' in output


def test_a_leader_that_hears_nobody_must_be_replaced(project):
    deaf = {'partition': [['n1', 'n2'], ['n3']], 'one_way': True, **HELD}
    write(project, [deaf], {'needs': 1, 'leader': 'n3'})
    assert 'n3 half connected, and no other node leads' in ' '.join(
        project.fails('run', 's.yaml').split())
    write(project, [deaf], {'needs': 1, 'leader': 'n1'})
    project.passes('run', 's.yaml')
    write(project, [{'partition': [['n1'], ['n2']], **HELD}], {'needs': 1, 'leader': 'n1'})
    project.passes('run', 's.yaml')


def test_too_many_faults_end_and_recovery_is_still_checked(project):
    write(project, [DOWN, {'pause': 'n2', **HELD}], {'needs': 2}, eventually=['recovery'])
    assert 'not checked: `progress of a majority`' in project.passes('run', 's.yaml')
    write(project, [DOWN, {'pause': 'n2', **HELD}], {'needs': 3}, recovery=True)
    assert 'final write' in project.fails('run', 's.yaml')


@pytest.mark.parametrize('voters, code', [('n1 n2 n3', 2), ('n1,n2', 2), ('n1 n3', 0),
                                          ('n1 n3 | n1 n2 n3', 0), (False, 0)])
def test_membership_is_followed(project, voters, code):
    write(project, [DOWN], {'needs': 2, 'voters': voters}, tolerates={'nodes': 1, 'voters': True})
    assert ('not checked: `progress' in project.exits([code], 'run', 's.yaml')) == (code == 0)


@pytest.mark.parametrize('n2, n3, code', [
    ('n1 n3 @4', 'n1 n2 n3 @5', 2), ('n1 n3', 'n1 n2 n3 @5', 0), ('n1 n3 @6', 'n1 n2 n3 @7', 0)])
def test_an_outdated_report_excuses_nothing_once_the_rest_knows_better(project, n2, n3, code):
    write(project, [DOWN], {'needs': 2, 'voters': 'n1 n2 n3 @5', 'n2': n2, 'n3': n3},
          tolerates={'nodes': 1, 'voters': True})
    project.exits([code], 'run', 's.yaml')


@pytest.mark.parametrize('needs, code', [(1, 0), (2, 2)])
def test_a_generator_may_choose_what_counts_as_progress(project, needs, code):
    script = """return {step = function() return true end, final = {{f = "write"}},
      generate = function(_, _, context) return {f = context.late and "write" or "move"} end}"""
    write(project, [DOWN], {'needs': needs},
          workload={'model': 'lua', 'clients': 'all', 'script': script, 'every': '100ms'})
    project.exits([code], 'run', 's.yaml')


def test_a_node_that_ran_without_its_data_excuses_the_others(project):
    write(project, [{'at': '2s', 'crash': 'n3', 'disk': 'lost', 'for': '1s'}, DOWN], {'needs': 2})
    assert 'not checked: `progress of a majority`' in project.passes('run', 's.yaml')


def test_a_run_in_which_all_nodes_return_says_so(project):
    write(project, [{'crash': 'n3', 'for': '1s'}], {'needs': 2})
    assert 'not checked: `majority_works`' in project.passes('run', 's.yaml')


def test_a_search_keeps_a_node_away(project):
    write(project, [], {'needs': 2}, tolerates='minority')
    assert 'majority_works' in project.fails('fuzz', 's.yaml', '--runs', 30, '--fail-fast')
    project.fails('run', 'findings', '--fail-fast')
    write(project, [], {'needs': 1}, tolerates='minority')
    project.passes('run', 'findings')
    assert 'majority_works' in project.passes('fuzz', 's.yaml', '--runs', 400)


@pytest.mark.parametrize('fault, tolerates, error', [
    (DOWN, 3, 'one must remain'), (DOWN, {'db': 1}, "no group 'db'"), (DOWN, 'most', 'most'),
    (DOWN, None, "needs the top-level key"), (DOWN | {'for': '1s'}, 1, "replaces 'for'"),
    ({'disk': 'full', **HELD}, 1, "replaces 'for'")])
def test_mistakes(project, fault, tolerates, error):
    write(project, [fault], {'needs': 1}, tolerates=tolerates)
    assert error in project.exits([65], 'lint', 's.yaml')


@pytest.mark.parametrize('order, code', [
    ('rm /v/n3', 2), ('rm /v/n2', 0), ('[ ! -e /sold ] && : >/sold', 0), (None, 2)])
def test_commands(project, order, code):
    keys = {'version': 2, 'seeds': 1, 'duration': '5s', 'tolerates': 1,
            'cluster': {'process': 'command', 'nodes': 3, 'config': {
                'run': ['perl', '-e', 'open F, ">/v/$ENV{MUSTER_NODE}" while sleep 1'],
                'mounts': {'/v': {'volume': 'v'}}}},
            'timeline': [{'at': '3900ms', **DOWN}]}
    load = {'commands': [{'run': ['sh', '-c', order], 'every': '400ms', 'concurrency': 1,
                          'expects_errors': True}]}
    project.write('s.yaml', merged(keys, {'workload': load}) if order else keys)
    assert ('checks nothing' in project.exits([code], 'run', 's.yaml')) == (not order)


def write_servers(project, fault, *scripts):
    """`. ./ask HOST` succeeds if that answers. `. ./primary` always asks db1."""
    project.write('ask', 'timeout 1 bash -c "read </dev/tcp/$1/80"')
    project.write('primary', '. ./ask db1')
    server = r"""socket S, 2, 1, 0; bind S, pack 'Snx12', 2, 80; listen S, 9;
                 syswrite C, "\n" while accept C, S"""
    project.write('s.yaml', {
        'version': 2, 'seeds': 1, 'duration': '4s', 'tolerates': {'db': 1},
        'cluster': {'process': 'command', 'groups': {
            'db': {'nodes': 3, 'run': ['perl', '-e', server], 'ready': {'port': 80}},
            'c': {'nodes': 2, 'idle': True}}},
        'workload': {'commands': [{'on': 'c2', 'run': ['bash', '-c', script], 'every': '2s',
                                   'concurrency': 1} for script in scripts]},
        'timeline': [{'at': '3s', **fault, **HELD}]})


@pytest.mark.parametrize('other, script, code', [
    ('true', '. ./primary', 2), ('[ ! -e /sold ] && : >/sold', '. ./primary', 2),
    ('true', '. ./ask db1 && . ./ask db2', 2), ('. ./ask db2', '. ./ask db1', 0)])
def test_one_command_does_not_excuse_another(project, other, script, code):
    write_servers(project, {'crash': 'db1'}, other, script)
    output = ' '.join(project.exits([code], 'run', 's.yaml').split())
    assert (script in output.partition('does not succeed')[2]) == bool(code)


@pytest.mark.parametrize('outside, inside, script, code', [
    ('c1', 'c2', '. ./primary', 2), ('c1', 'c2', '. ./ask db2', 0), ('c2', 'c1', '. ./ask db2', 0)])
def test_a_client_may_be_cut_off_with_the_minority(project, outside, inside, script, code):
    write_servers(project, {'partition': [['db1', outside], ['db2', 'db3', inside]]}, script)
    output = project.exits([code], 'run', 's.yaml')
    assert 'checks nothing' not in output
    assert ('not checked: `progress' in output) == (outside == 'c2')
    assert ('majority_works' in output) == bool(code)


@pytest.mark.parametrize('at, script, code', [
    ('500ms', 'true', 2), ('3s', 'true', 0), ('3s', 'rm /v/db1', 2)])
def test_a_client_whose_start_waits_for_the_absent_node_owes_nothing(project, at, script, code):
    server = '$| = 1; open F, ">/v/$ENV{MUSTER_NODE}" and print "up\\n" while sleep 1'
    project.write('s.yaml', {
        'version': 2, 'seeds': 1, 'duration': '5s', 'tolerates': {'db': 1},
        'cluster': {'process': 'command', 'nodes': ['c'],
                    'config': {'run': ['sleep', '999'], 'mounts': {'/v': {'volume': 'v'}}},
                    'groups': {'db': {'nodes': 3, 'run': ['perl', '-e', server],
                                      'mounts': {'/v': {'volume': 'v'}},
                                      'ready': {'output': 'up'}}}},
        'workload': {'commands': [{'on': 'c', 'run': ['sh', '-c', script], 'every': '400ms',
                                   'concurrency': 1}]},
        'timeline': [{'at': at, 'pause': 'db1', **HELD}]})
    output = project.exits([code], 'run', 's.yaml')
    assert ('workload_runs (not exercised)' in output) == (at == '500ms')
    assert ('majority_works' in output) == (script != 'true')


@pytest.mark.parametrize('value', [{}, {'voters': True}])
def test_a_mapping_must_name_a_group(project, value):
    write(project, [DOWN], {'needs': 2}, tolerates=value)
    assert 'tolerates: {nodes: 1}' in project.exits([65], 'run', 's.yaml')


def test_a_fault_that_never_ends_is_given_as_the_cause_of_missing_final_operations(project):
    write(project, [DOWN, {'slow': 'n2', 'by': '1ms'}], {'needs': 1})
    assert 'wait until every fault has ended' in project.exits([2], 'run', 's.yaml')
