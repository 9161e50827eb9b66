# SPDX-License-Identifier: Apache-2.0
"""The conditions of the wait for recovery: each fails a dead system, and passes a slow one."""
import json
import re

import pytest

from generated_scenarios import after_restart, chance, config, generate, lua, merged

FAST = ('--runs', 4, '--shrink-time', 0)
CRASHES = {'fuzz': {'faults': ['crash']}}


def write(project, *changes):
    keys = generate(project, 'program', chance()) | {'timeline': [], 'duration': '3s', **CRASHES}
    for change in changes:
        keys = merged(keys, change)
    project.write('s.yaml', keys)


def test_run_waits_for_a_node_that_is_not_ready(project):
    write(project, after_restart('sleep 60'))
    project.passes('run', 's.yaml', '--strict')
    write(project, after_restart('sleep 999'))
    assert 'n1 is still not ready' in project.fails('run', 's.yaml')
    write(project, after_restart('sleep 999'), {'recovery': False})
    assert 'not checked: `recovery`' in project.passes('run', 's.yaml')


@pytest.mark.ci
@pytest.mark.parametrize('condition', [
    'return e.event == "work"',
    'if e.event == "restart" then works = false elseif e.event == "work" then works = true end '
    'if e.event == "end" then assert(not ended) ended = true return works end'],
    ids=['event', 'end'])
def test_eventually_is_waited_for(project, condition):
    slow = merged(lua(f'eventually("resumes", function(e) {condition} end)'),
                  after_restart('echo up; sleep 9'))
    write(project, slow | {'timeline': [], 'disk': {'model': 'durable'}})
    project.passes('fuzz', 's.yaml', *FAST, '--strict')
    write(project, slow)
    project.passes('run', 's.yaml', '--strict')
    write(project, slow, {'recovery': False})
    assert 'never true' in project.fails('run', 's.yaml')
    write(project, slow, config(env={'AGAIN': 'echo up; sleep 999'}))
    assert 'never true' in project.fails('run', 's.yaml')


def test_a_search_waits_for_a_slow_model(project):
    for start, code in (2500, 0), ('disk.read() and 1e9 or 2500', 2):
        project.write('s.yaml', {'version': 2, 'duration': '3s', **CRASHES, 'cluster': {
            'process': 'lua', 'nodes': 1, 'script': f'''local work = event "work"
                eventually("resumes", function(e) return e.event == "work" end)
                local start = {start} disk.write("x") disk.sync() sleep(start)
                repeat work() until not sleep(100)'''}})
        project.passes('run', 's.yaml', '--strict')
        project.exits([code], 'fuzz', 's.yaml', *FAST)


@pytest.mark.ci
@pytest.mark.parametrize('harm', [{}, {'disk': 'lost', 'for': '100ms'}], ids=['down', 'lost'])
def test_listed_nodes_must_recover_without_the_others(project, harm):
    other = {'duration': '5s', 'cluster': {'nodes': 2},
             'timeline': [{'at': '1s', 'crash': 'n2', **harm}]}
    for excused in True, ['n1', 'n2']:
        write(project, after_restart('sleep 999'), other, {'recovery': excused})
        said = project.exits([2], 'run', 's.yaml')
        if 'disk' in harm:  # all nodes are up, so n1 waits for none of them
            assert 'n1 is still not ready' in said
        else:
            assert 'n1 is not ready' in said and '`recovery` could not be checked' in said
    write(project, after_restart('sleep 999'), other, {'recovery': ['n1']})
    assert 'n1 is still not ready' in project.fails('run', 's.yaml')
    write(project, after_restart('sleep 9'), other, {'recovery': ['n1']})
    project.passes('run', 's.yaml', '--strict')


@pytest.mark.parametrize('nodes, error', [([], 'at least one'), (['n9'], 'n9'),
                                          (['all'], 'by name'), ([['n1']], 'error')])
def test_a_wrong_list_is_refused(project, nodes, error):
    write(project, {'recovery': nodes})
    assert error in project.exits([65], 'lint', 's.yaml')


@pytest.mark.ci
def test_a_restart_does_not_hide_a_fatal_signal_from_a_search(project):
    once = '[ -e /died ] || { : >/died; ulimit -c 0; %s; }'
    write(project, config(env={'AGAIN': once % 'kill -SEGV $$'}, restart='always'))
    assert 'died of SIGSEGV' in project.fails('fuzz', 's.yaml', '--fail-fast', '--runs', 30)
    project.fails('run', 'findings', '--fail-fast')
    write(project, config(env={'AGAIN': once % 'exit 1'}, restart='always'))
    project.passes('run', 'findings')


@pytest.mark.parametrize('expected', ['services_recover', 'recovery'])
def test_a_missing_probe_is_not_the_expected_failure(project, expected):
    for ill, code in ('false', 0), ('no-such-probe', 2):
        project.write('s.yaml', {
            'version': 2, 'seeds': 2, 'duration': '40s', 'expect_failure': expected,
            'cluster': {'process': 'command', 'nodes': 1, 'config': {
                'run': ['sh', '-c', 'sleep 5; : >/ill; exec sleep 999'],
                'ready': {'command': ['sh', '-c', f'[ ! -e /ill ] || {ill}'], 'every': '30s'}}}})
        assert ('could not be executed' in project.exits([code], 'run', 's.yaml')) == bool(code)


def test_followers_that_are_spared_and_the_operation_that_fails_are_named(project):
    script = '''leading(me == "n1") while true do local op = workload.next()
        if op.f == "promote" and me == "n2" then workload.fail(op) else workload.ok(op) end end'''
    keys = {'version': 2, 'seeds': 2, 'duration': '2s', 'recovery': True,
            'cluster': {'process': 'lua', 'nodes': 2, 'script': script},
            'workload': {'model': 'lua', 'clients': 'all', 'script': '''return {
                generate = function() return {f = "read"} end, step = function() return true end,
                final = {{f = "read"}, {f = "promote"}}}'''}}
    project.write('s.yaml', keys)
    assert 'the final promote of n2 still fails' in project.fails('run', 's.yaml')
    project.write('old.yaml', keys | {'finding': {
        'scenario': 's', 'property': 'recovery',
        'message': 'waited 122 s without any fault, and the final read of n2 still fails'}})
    project.passes('fuzz', 's.yaml', '--runs', 1, '--known', 'old.yaml')
    project.write('s.yaml', merged(keys, lua('recovers_when("up", function() return true end)')))
    assert 'not checked: `final operations of followers`' in project.passes('run', 's.yaml')


# ---- workload commands ----

def orders(script, **keys):
    return {'workload': {'commands': [
        {'run': ['sh', '-c', script], 'concurrency': 1, 'every': '600ms', **keys}]}}


@pytest.mark.ci
@pytest.mark.parametrize('again, order, keys, failure', [
    (': >/ill', '[ ! -e /ill ]', {}, 'no longer does'),
    (': >/ill', '[ ! -e /ill ] || sleep 999', {}, 'no longer'),
    (': >/ill', '[ ! -e /ill ]', {'may_fail': True}, None),
    (': >/ill; (sleep 30; rm /ill) &', '[ ! -e /ill ]', {}, None)])
def test_a_command_must_succeed_again(project, again, order, keys, failure):
    write(project, after_restart(again), orders('sleep 0.01; ' + order, **keys))
    output = project.exits([2 if failure else 0], 'run', 's.yaml')
    assert (failure or 'passed') in ' '.join(output.split())


@pytest.mark.ci
@pytest.mark.parametrize('check', ['rm -f /ill', 'false', ': >/ill'])
def test_a_final_check_does_not_excuse_a_command(project, check):
    final = {'finally': [{'run': ['sh', '-c', check]}]}
    write(project, after_restart(': >/ill'), orders('[ ! -e /ill ]'), final)
    project.fails('run', 's.yaml')
    if check != 'false':
        write(project, after_restart(': >/ill; (sleep 9; rm -f /ill) &'), orders('[ ! -e /ill ]'),
              final)
        project.passes('run', 's.yaml', '--strict')


@pytest.mark.ci
@pytest.mark.parametrize('every', ['250ms', '350ms'])
def test_an_occasional_failure_does_not_excuse_a_command(project, every):
    alternates = orders('[ ! -e /ill ] && ! rm /odd && : >/odd', every=every)
    write(project, after_restart(': >/ill'), alternates)
    assert 'no longer' in project.fails('run', 's.yaml')
    write(project, after_restart(':'), alternates)
    project.passes('run', 's.yaml', '--strict')


def test_a_command_that_may_fail_is_named_if_it_does(project):
    for again in ': >/ill', ':':
        write(project, after_restart(again), orders('[ ! -e /ill ]', may_fail=True))
        assert ('`allow`' in project.passes('run', 's.yaml')) == (again != ':')


@pytest.mark.ci
def test_a_final_check_may_shut_the_system_down(project):
    write(project, after_restart(': >/ill; (sleep 9; rm /ill) &'),
          orders('[ ! -e /ill ] && [ ! -e /down ]'), {'finally': [{'run': ['touch', '/down']}]})
    project.passes('run', 's.yaml', '--strict')


@pytest.mark.ci
@pytest.mark.parametrize('stock', [1, 2, 3])
def test_stock_may_run_out_before_at_or_after_a_fault(project, stock):
    sell = orders(f'read n </sold; [ "$n" != {stock} ] && echo $((n + 1)) >/sold')
    write(project, after_restart(':'), sell)
    output = project.passes('run', 's.yaml', '--strict')
    assert 'not checked: `recovery of a workload command`' in output
    if stock == 2:
        write(project, sell, {'fuzz': {'from': '1s'}})
        assert 'slower' not in project.passes('fuzz', 's.yaml', *FAST)


@pytest.mark.ci
def test_stock_that_has_run_out_before_the_fault_needs_no_wait(project):
    write(project, orders('[ ! -e /sold ] && : >/sold'),
          {'duration': '6s', 'timeline': [{'at': '4s', 'stop': 'n1', 'for': '200ms'}]})
    project.passes('run', 's.yaml', '--strict', '--json', 'r.json')
    [run] = json.loads(project.read('r.json'))[0]['runs']
    assert run['simulated_ns'] < 10e9


@pytest.mark.ci
@pytest.mark.parametrize('again', ['sleep 1; : >/ill', 'sleep 0.7; : >/ill; sleep 1'])
def test_a_success_before_the_node_is_ready_is_no_recovery(project, again):
    write(project, after_restart(again), orders('[ ! -e /ill ]'))
    assert 'no longer' in project.fails('run', 's.yaml')
    write(project, after_restart(again + '; rm /ill'), orders('[ ! -e /ill ]'))
    project.passes('run', 's.yaml', '--strict')


@pytest.mark.ci
def test_a_healthy_node_does_not_cover_for_another(project):
    two = {'cluster': {'nodes': 2}}
    write(project, two, after_restart(': >/ill'), orders('[ ! -e /ill ]', on='all'))
    assert 'on n1 exited' in project.fails('run', 's.yaml')
    write(project, two, after_restart(': >/ill; (sleep 9; rm /ill) &'),
          orders('[ ! -e /ill ]', on='all'))
    project.passes('run', 's.yaml', '--strict')


@pytest.mark.ci
def test_a_command_may_follow_a_role_to_another_node(project):
    write(project, {'cluster': {'nodes': 2}}, after_restart(': >/moved'),
          {'timeline': [{'at': '1s', 'stop': 'n2', 'for': '200ms'}]},
          orders('[ -e /moved ] && n=n2 || n=n1; [ "$(uname -n)" = $n ]', on='all'))
    project.passes('run', 's.yaml', '--strict')


def test_a_command_that_a_lost_node_excuses_is_named(project):
    write(project, after_restart(': >/ill'), orders('[ ! -e /ill ]'),
          {'cluster': {'nodes': 2}, 'timeline': [{'at': '1s', 'crash': 'n2'}]})
    assert 'not checked: `recovery of workload commands`' in project.passes('run', 's.yaml')


@pytest.mark.parametrize('late, name', [
    (config(setup=['sleep', '5']), 'first start'),
    ({'timeline': [{'at': '1s', 'exec': 'n1', 'run': ['sleep', '5']}]}, 'end of exec')])
def test_a_deadline_that_the_wait_lifts_is_named(project, late, name):
    write(project, late, {'recovery': False})
    project.fails('run', 's.yaml')
    for check in {}, {'finally': [{'run': ['true']}]}:
        write(project, late, check)
        assert f'not checked: `{name} within duration`' in project.passes('run', 's.yaml')
        write(project, late, check, {'duration': '9s'})
        assert 'not checked' not in project.passes('run', 's.yaml')


def test_json_names_the_checks_that_are_off(project):
    write(project, {'recovery': False})
    project.passes('run', 's.yaml', '--json', 'r.json')
    assert json.loads(project.read('r.json'))[0]['dropped'] == ['recovery']
    project.passes('explore', 's.yaml', '--json', 'r.json')
    assert json.loads(project.read('r.json'))['dropped'] == ['recovery']


# ---- searches wait in full only where it decides something ----

@pytest.mark.ci
def test_a_hang_is_not_shrunk_to_a_slow_start(project):
    second = {'timeline': [{'at': '2s', 'stop': 'n1', 'for': '200ms'}], 'recovery': True}
    write(project, after_restart('[ -e /once ] && sleep 999; : >/once; sleep 60'), second)
    project.passes('shrink', 's.yaml', '-o', 'small.yaml')
    assert re.search(r'waited 60\d s', project.read('small.yaml'))
    assert 'still not ready' in project.fails('run', 'small.yaml', '--fail-fast')


@pytest.mark.ci
def test_a_repeated_hang_is_cut_short_but_a_new_one_is_not(project):
    def search(code, *options):
        project.exits([code], 'fuzz', 's.yaml', '--runs', 60, '--json', 'r.json', *options)
        totals = json.loads(project.read('r.json'))
        hangs = sum(each['failed'] for each in totals['strategies'])
        return totals['simulated_ns'] / 1e9 / hangs, [each['text'] for each in totals['findings']]

    from_snapshot = {'disk': {'model': 'durable'}, 'fuzz': {'from': '500ms'}}
    write(project, config(env={'AGAIN': 'sleep 999'}), from_snapshot)
    seconds, texts = search(2)
    assert seconds < 300 and all(re.search(r'waited 60\d s', text) for text in texts)
    search(2, '--known', 'findings')  # a known power failure excuses no kill
    assert search(0, '--known', 'findings')[0] < 150
    # The known finding is another scenario's, so the same symptom is new here.
    project.write('other.yaml', {'version': 2, 'name': 'other', 'include': 's.yaml'})
    project.fails('fuzz', 'other.yaml', '--known', 'findings', '--fail-fast', '--shrink-time', 0,
                  '--runs', 60, '-o', 'new', '--json', 'r.json')
    assert re.search(r'waited 60\d s', json.loads(project.read('r.json'))['findings'][0]['text'])


@pytest.mark.parametrize('pair', ['queue-redelivery'], indirect=True)
def test_the_wait_dequeues_nothing_that_a_drain_has_listed(pair):
    pair.fix()
    pair.write('s.yaml', {'include': 'scenario.yaml', 'recovery': True, 'seeds': '1..6',
                          'timeline': [{'at': '2744ms', 'for': '256ms', 'crash': 'n1'}]})
    pair.passes('run', 's.yaml')


@pytest.mark.parametrize('keys, down, code, text', [
    ({'recovery': True}, ['n1', 'n2'], 2, 'leaves no node up that must recover'),
    ({'recovery': ['n1']}, 'n1', 2, 'leaves no node up that must recover'),
    ({'finally': [{'on': 'c', 'run': ['true']}]}, ['n1', 'n2'], 0, 'could not be checked'),
    ({'recovery': True}, 'n1', 0, 'not checked: `recovery of a node`'),
    ({'recovery': ['n2']}, 'n1', 0, '1 passed')])
def test_a_node_that_stays_down_has_not_recovered(project, keys, down, code, text):
    server = {'run': ['sleep', '99']}
    project.write('s.yaml', {
        'version': 2, 'seeds': 1, 'duration': '3s', 'timeline': [{'at': '1s', 'crash': down}],
        'cluster': {'process': 'command',
                    'groups': {'n1': server, 'n2': server, 'c': {'idle': True}}}, **keys})
    output = project.exits([code], 'run', 's.yaml')
    assert text in output
    assert ('checked' in output) == ('checked' in text or code == 2)
