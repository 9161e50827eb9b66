# SPDX-License-Identifier: Apache-2.0
"""Numbers, labels, operator commands and reloads in scenarios and the fuzzer."""
import json
import re
import shutil

import pytest

from build_directory import BUILD, ROOT, built
from policy_program import build_simulator

pytestmark = pytest.mark.ci

ROLLING = {'policy': {'name': 'rolling'}, 'poll_interval': '2s', 'cooldowns': {'restart': '1s'},
           'labels': {'n1': {'zone': 'a'}, 'n2': {'zone': 'b'}, 'n3': {'zone': 'a'}}}
WITNESS = {'nodes': ['n3'], 'witness': True}


@pytest.fixture
def custom(project):
    project.program = built('tests/musterd/policy/policy_sim')
    shutil.copytree(ROOT / 'examples/failover', project.path, dirs_exist_ok=True)
    return project


def rolling(*timeline, config=(), other=None, **cluster):
    cluster['config'] = {**ROLLING, **dict(config)}
    if other:
        cluster['configs'] = {'other': other}
    return {'version': 2, 'duration': '2m', 'cluster': cluster, 'timeline': list(timeline)}


def failover(*timeline):
    return {'version': 2, 'include': 'primary-fails.yaml', 'timeline': list(timeline)}


def at(second, **keys):
    return {'at': f'{second}s', **keys}


def run(project, scenario):
    """The actions and answers of a run that passes and replays, in order."""
    project.passes('run', project.write('s.yaml', scenario), '--seed', 1, '--trace-dir', 't')
    trace, = project.glob('t/*.jsonl')
    assert 'identical' in project.passes('replay', trace)
    records = map(json.loads, project.read(trace).splitlines())
    return [f'{r["action"]} {r["subject"]}' if r['k'] == 'target_started' else r['k'][7:]
            for r in records if r.get('k') in ('target_started', 'policy_refused', 'policy_stored')]


def test_the_position_after_the_fence_counts(custom):
    assert run(custom, failover(
        at(0, health={'n3': {'numbers': {'position': 300}}}),
        {'when': 'target_ended', 'action': 'fence', 'subject': 'n3',
         'health': {'n3': {'numbers': {'position': 500}}}}))[2:] == [
        'fence n1', 'fence n2', 'fence n3', 'promote n3', 'follow n2']


def test_a_number_returns_to_its_last_permanent_value(custom):
    assert 'promote n3' in run(custom, failover(
        at(1, health={'n3': {'numbers': {'position': 460}}}),
        at(9, health={'n3': {'numbers': {'position': 'UNKNOWN'}}}, **{'for': '10s'})))


def test_a_silent_standby_needs_the_operator(custom):
    story = run(custom, failover(
        at(30, crash='n2', **{'for': '90s'}), at(35, request='promote', member='n3'),
        at(99, request='promote', member='n1', reason='accept-data-loss'),
        at(100, request='promote', member='n3'),
        at(101, request='promote', member='n3', reason='accept-data-loss'),
        at(141, health={'n1': {'healthy': True}}), at(165, request='fence', member='n3'))
        | {'duration': '4m'})
    assert story[2:] == ['refused'] * 3 + [
        'stored', 'promote n3', 'fence n1', 'follow n2', 'follow n1',
        'stored', 'fence n3', 'fence n1', 'fence n2', 'promote n1', 'follow n2', 'follow n3']


@pytest.mark.parametrize('orchestrator', ['recovery', 'enhanced'])
def test_a_stored_message_outlives_all_members(custom, orchestrator):
    assert run(custom, rolling(
        at(30, pause_recovery=True), at(31, tell='start'),
        {'when': 'policy_stored', 'crash': 'all', 'for': '1s'}, at(60, tell='skip', member='n1'),
        at(61, pause_recovery=False), config={'orchestrator': orchestrator})) == [
        'stored', 'stored', 'restart n2', 'restart n3']


def test_a_member_without_redis_takes_commands(custom):
    config = {'coordinator': {'type': 'local'}, 'labels': {}}
    assert run(custom, rolling(at(5, tell='start'), config=config, nodes=1)) == [
        'stored', 'restart n1']


@pytest.mark.parametrize('zone, order', [('a', '132'), ('b', '123')])
def test_a_reload_changes_settings_and_labels(custom, zone, order):
    other = {'policy': {'revision': 1}, 'labels': {'n1': {'zone': zone}}}
    scenario = rolling(at(30, reload='leader', config='other'),
                       {'when': 'action_prepared', 'reload': 'all'}, other=other)
    assert run(custom, scenario) == [f'restart n{n}' for n in order]


def test_a_reload_shortens_a_running_cooldown(custom):
    scenario = rolling(at(30, tell='start'), at(50, reload='all', config='other'),
                       config={'cooldowns': {'restart': '1h'}},
                       other={'cooldowns': {'restart': '1s'}})
    assert run(custom, scenario)[1:] == ['restart n1', 'restart n2', 'restart n3']


def test_a_longer_cooldown_cancels_a_prepared_action(project):
    project.passes('run', project.write('s.yaml', {
        'version': 2, 'duration': '2m', 'expect': [{'result': 'cancelled', 'action': 'safe_mode'}],
        'cluster': {'config': {'cooldowns': {'safe_mode': '3s'}, 'poll_interval': '2s'},
                    'configs': {'other': {'cooldowns': {'safe_mode': '70s'}}}},
        'timeline': [at(20, health={'n2': {'failed_components': 3}}),
                     {'when': 'action_prepared', 'nth': 2, 'reload': 'all', 'config': 'other'}]}))


def test_a_reload_lengthens_a_timeout(custom):
    scenario = rolling(at(20, reload='all', config='other'), at(30, tell='start'),
                       other={'recovery_actions': {'restart': {'timeout': '1h'}}})
    assert run(custom, scenario | {'targets': {'t': {'runs': 'restart', 'result': 'hang'}},
                                   'eventually': ['intents_end'], 'lenient': True}) == [
        'stored', 'restart n1']


def test_a_reloaded_config_may_list_its_actions_in_another_order(custom):
    scenario = rolling(at(30, trigger='page'), at(35, reload='all', config='other'),
                       at(40, trigger='page'),
                       config={'recovery_actions': {'dump': {}, 'page': {}}},
                       other={'recovery_actions': {'page': {'timeout': '5s'}}})
    assert [action.split()[0] for action in run(custom, scenario)] == ['page']  # then its cooldown


def test_differing_labels_are_reported(custom):
    run(custom, rolling(at(30, reload='n3', config='other'),
                        other={'labels': {'n1': {'zone': 'b'}, 'n2': {'zone': 'a'}}}))
    assert 'labels differ at n3' in custom.read(*custom.glob('t/*.jsonl'))


def test_a_witness_is_not_restarted_and_keeps_its_config(custom):
    assert run(custom, rolling(
        at(0, crash='n3'), at(0, restart='n3', config='other', bootstrap=True),
        at(30, reload='all', config='first'), at(50, tell='start'), other={'witness': True})) == [
        'stored', 'restart n1', 'restart n2']


def test_a_member_starts_as_a_witness_and_stays_one(custom):
    assert run(custom, rolling({**at(20, crash='n3'), 'for': '2s'}, at(50, tell='start'),
                               other=WITNESS)) == ['stored', 'restart n1', 'restart n2']


@pytest.mark.uninstrumented('b_sanitize', 'b_coverage')
@pytest.mark.parametrize('other, setup', [
    (WITNESS, []),
    ({'witness': True}, [at(0, crash='n3'), at(0, restart='n3', config='other')]),
    ({'witness': True}, [at(1, stop='n3'), at(3, restart='n3', config='other')])])
def test_a_finding_keeps_the_witness_and_passes_on_the_fix(custom, other, setup):
    script = """always("spares_n3", function(e)
      if e.event == "target_started" and e.action == "restart" then return e.subject ~= "n3" end
    end)"""
    source = (ROOT / 'tests/musterd/policy/rolling_policy.c').read_text()
    buggy = source.replace(' && s->members[i].role != MUSTER_MEMBER_WITNESS', '')
    fixed = custom.program
    custom.program = build_simulator(BUILD, custom.path / 'sim', 'rolling', buggy)
    scenario = rolling(*setup, other=other, script=script)
    custom.write('s.yaml', scenario | {'fuzz': {'faults': ['tell', 'pause']}})
    custom.fails('fuzz', 's.yaml', '--runs', 200, '--fail-fast')
    finding, = custom.glob('findings/spares_n3*.yaml')
    custom.fails('run', finding)
    custom.program = fixed
    custom.passes('run', finding, '--strict')


@pytest.mark.parametrize('other, is_noted', [(None, True), (WITNESS, False)])
def test_a_missing_label_is_a_note_except_for_a_witness(custom, other, is_noted):
    scenario = rolling(config={'labels': {'n1': {'zone': 'a'}, 'n2': {'zone': 'b'}}}, other=other)
    output = custom.passes('run', '--strict', custom.write('s.yaml', scenario))
    assert ("'zone', which n3 lacks" in output) == is_noted


@pytest.mark.parametrize('typo', ['policy: {saok: 1s}', 'cooldowns: {restrat: 1s}',
                                  'recovery_actions: {restrat: {cooldown_per: member}}'])
def test_a_typo_in_the_config_gets_one_message_at_its_place(custom, typo):
    custom.write('base.yaml', rolling(at(30, reload='all', config='other'),
                                      other={'policy': {'revision': 1}}))
    custom.write('s.yaml', f'include: base.yaml\ncluster: {{config: {{{typo}}}}}\n')
    _, output = custom.muster('run', 's.yaml')
    assert re.findall(r'(\S+):\d+: (?:error|warning)', output) == ['s.yaml:2']


@pytest.mark.parametrize('scenario, message', [
    (rolling(other={'nodes': ['n4']}), "'n4', which is not a member"),
    (rolling(other={'nodes': 'n3'}), 'a list such as [n3]'),
    (rolling(configs={'a': WITNESS, 'b': dict(nodes=['n3'])}), 'already starts with'),
    (rolling(at(30, tell='abort', member='n1')), 'takes no member'),
    (rolling(at(30, trigger='restart')), "use 'request'"),
    (rolling(at(30, tell='strat')), 'it takes start, abort, skip'),
    (rolling(at(30, tell='skip')), 'it needs a member'),
    (rolling(at(30, request='safe_mode', member='n1')), 'no such request'),
    (rolling(at(30, request='restart', member='all')), 'is one member'),
    (rolling(at(30, reload='all', config='next')), "no config 'next'"),
    (rolling(at(30, reload='all', config='other'), other={'witness': True}), "'witness' cannot"),
    (rolling(at(30, reload='all', config='other'), other={'lease_ttl': '20s'}), 'can change only'),
    (rolling(config={'labels': {'n1': {'zonr': 'a'}}}), "did you mean 'zone'"),
    (rolling(config={'labels': {'n4': {'zone': 'a'}}}), 'not a member'),
    (rolling(config={'labels': {'n1': {'zone': 'a' * 64}}}), '63'),
    (rolling(config={'policy': {'name': 'drain'}}), "'labels' have no effect"),
    (failover(at(9, health={'n1': {'numbers': {'postion': 1}}})), "did you mean 'position'"),
    (failover(at(9, health={'n1': {'numbers': {'position': 0.5}}})), '0.5')])
def test_a_mistake_is_named(custom, scenario, message):
    code, output = custom.muster('run', custom.write('s.yaml', scenario), '--strict')
    assert code != 0 and message in output


@pytest.mark.parametrize('kind', ['request', 'tell', 'reload'])
def test_the_fuzzer_steers_and_its_finding_passes_on_the_fix(custom, kind):
    """Nothing is restarted until the policy is steered."""
    script = 'always("idle", function(e) return e.event ~= "target_started", "a restart" end)'
    scenario = rolling(script=script, other={'policy': {'revision': 1}})
    custom.write('s.yaml', scenario | {'fuzz': {'faults': [kind, 'pause']}})
    assert 'a restart' in custom.fails('fuzz', 's.yaml', '--runs', 200, '--fail-fast')
    finding, = custom.glob('findings/*.yaml')
    assert f'{kind}: ' in custom.read(finding) and 'pause: ' not in custom.read(finding)
    custom.fails('run', finding)
    custom.passes('run', finding, '--with', 'enabled=false')


def test_the_fuzzer_varies_only_the_numbers_that_it_may(custom):
    script = """always("steady", function(e)
      if e.event ~= "health_set" then return end
      assert(not e.data:find("writable"))
      return not e.data:find("position=1000"), "the highest position"
    end)"""
    custom.write('s.yaml', {'version': 2, 'duration': '1m', 'fuzz': {'faults': ['health']},
                            'cluster': {'config': {'policy': {'name': 'failover'}},
                                        'script': script}})
    output = custom.fails('fuzz', 's.yaml', '--runs', 100)
    assert 'the highest position' in output and '1 distinct failure' in output


def test_an_incident_has_the_numbers_and_commands(custom):
    run(custom, failover(at(30, request='fence', member='n1', reason='new disk'),
                         at(90, request='promote', member='n2')))
    custom.passes('new', '--recording', *custom.glob('t/*.jsonl'), 'incident.yaml')
    assert all(text in custom.read('incident.yaml') for text in ('position: 400', 'new disk'))
    custom.passes('run', 'incident.yaml')
