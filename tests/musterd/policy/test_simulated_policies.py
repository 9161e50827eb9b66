# SPDX-License-Identifier: Apache-2.0
"""Custom policies and parts in the simulator, and rules about actions."""
import json

import pytest

from build_directory import ROOT, built

pytestmark = pytest.mark.ci

SCENARIOS = ROOT / 'tests/musterd/policy/scenarios'
SICK = [{'at': '20s', 'health': {'n2': {'failed_components': 3}}}]
INVALID = (65,)


@pytest.fixture
def custom(project):
    project.program = built('tests/musterd/policy/policy_sim')
    return project


def write(project, config, cluster=(), **keys):
    return project.write('s.yaml', {'version': 2, 'duration': '60s', **keys, 'cluster': {
        'config': {'poll_interval': '5s', **config}, **dict(cluster)}})


def records(project, kind):
    lines = [json.loads(line) for line in project.read(*project.glob('t/*.jsonl')).splitlines()]
    return [line for line in lines if line.get('k') == kind]


@pytest.mark.parametrize('mistake, reason', [
    ('action', 'not in its `actions`'), ('member', 'member that does not exist'),
    ('params', 'over 511 bytes'), ('static', 'decide differently'),
    ('range', "outside of that field's range"), ('unlisted', 'outside of the fields'),
    ('oversize', 'over 1024 bytes')])
def test_faulty_decision_is_dropped_and_fails_the_run(custom, mistake, reason):
    path = write(custom, {'policy': {'name': 'faulty', 'mistake': mistake}},
                 {'nodes': 40 if mistake == 'oversize' else 3})
    output = custom.fails('run', path, '--seed', 1, '--trace-dir', 't')
    assert 'policy_is_sound' in output and reason in ' '.join(output.split())
    assert records(custom, 'policy_fault')
    assert not records(custom, 'action_prepared') and not records(custom, 'policy_state')


def test_the_same_policy_without_a_mistake_acts(custom):
    custom.passes('run', write(custom, {'policy': {'name': 'faulty'}}, expect=[
        {'result': 'success', 'action': 'poke'}, {'event': 'policy_state'}]), '--strict')


@pytest.mark.parametrize('config, message', [
    ({'policy': {'name': 'budgie'}}, "no policy 'budgie'; it has 'drain'"),
    ({'policy': {'name': 'budget', 'version': 3}}, "no policy 'budget' version 3"),
    ({'policy': {'reboots': 3}}, "needs a 'name'"),
    ({'policy': 'budget'}, 'a mapping such as'),
    ({'policy': {'name': 'budget', 'rebots': 3}}, "did you mean 'reboots'"),
    ({'policy': {'name': 'budget', 'reboots': 101}}, '100'),
    ({'policy': {'name': 'budget', 'window': 5}}, 'unit'),
    ({'policy': {'name': 'responder'}}, "'zone'"),
    ({'policy': {'name': 'responder', 'zone': 'x' * 16}}, '15'),
    ({'policy': {'name': 'budget'}, 'hold_history': False}, "need 'hold_history: true'"),
    ({'policy': {'name': 'watcher'}, 'hold_history': True}, 'have no ledger'),
    ({'policy': {'name': 'watcher'}, 'orchestrator': 'enhanced'}, "'orchestrator: recovery'"),
    ({'policy': {'name': 'budget'}, 'coordinator': {'wire': 'astra'}}, 'another wire'),
    ({'policy': {'name': 'budget'}, 'recovery_actions': {'page': {'scope': 'local'}}},
     "'page' needs 'scope: cluster'")])
def test_config_is_validated(custom, config, message):
    errors = [line for line in custom.exits(INVALID, 'lint', write(custom, config)).splitlines()
              if ' error: ' in line]
    assert any(message in line for line in errors)


def test_what_has_no_effect_gets_a_warning(custom):
    assert 'policy is not tested' in custom.passes('run', write(custom, {}))
    assert "'thresholds' have no effect" in custom.passes('run', write(
        custom, {'policy': {'name': 'budget'}, 'thresholds': {'failed_components': 4}}))


def test_misspelled_action_gets_a_warning(custom):
    config = {'policy': {'name': 'budget'}, 'recovery_actions': {'rebot': {'timeout': '9s'}}}
    script = 'always("rule", function(e) return e.action ~= "pgae" or e.action == "page" end)'
    output = custom.fails('run', write(custom, config, {'script': script}), '--strict')
    assert "did you mean 'reboot'" in output and "action 'pgae'" in output
    assert "action 'page'" not in output


def test_witness_needs_no_policy(custom):
    configs = {'custom': {'policy': {'name': 'budget'}}, 'witness': {'witness': True}}
    custom.passes('run', write(custom, {}, {'configs': configs}, duration='2m', timeline=[
        {'at': '0s', 'crash': 'all'}, {'at': '0s', 'restart': 'n3', 'config': 'witness'},
        {'at': '0s', 'restart': ['n1', 'n2'], 'config': 'custom'}],
        expect=[{'event': 'setting_differs', 'count': 0}]))


def test_shrinking_keeps_the_settings_that_a_rule_relies_on(project):
    """The rule also fails without any fault, if the cooldown has its default."""
    script = ('local n = 0; always("once", function(e) if e.event == "target_started" then '
              'n = n + 1; return n < 2, "twice" end end)')
    config = {'cooldowns': {'safe_mode': '1h'}, 'hold_history': False}
    write(project, config, {'script': script}, duration='7m', seeds=1,
          timeline=[*SICK, {'at': '6m', 'step_down': 'leader'}])
    project.passes('shrink', 's.yaml', '-o', 'finding.yaml')
    project.fails('run', 'finding.yaml')
    project.passes('run', 'finding.yaml', '--with', 'hold_history=true', '--seed', 1)


def test_request_with_a_lost_state_is_a_fault(custom):
    path = write(custom, {}, {'configs': {'new': {'policy': {'name': 'faulty'}}}}, duration='2m',
                 timeline=[*SICK, {'at': '50s', 'crash': 'all'},
                           {'at': '51s', 'restart': 'all', 'config': 'new'}])
    assert 'its state is lost' in custom.fails('run', path)


def test_replaced_coordinator_keeps_the_properties_that_apply(custom):
    output = custom.passes('run', SCENARIOS / 'replaced-coordinator.yaml', '--strict')
    assert '`lease_has_majority`' in output
    assert 'replaces the coordinator' in ' '.join(output.split())
    assert 'one_valid_lease' in custom.fails('run', SCENARIOS / 'replaced-coordinator.yaml',
                                             '--with', 'policy.leaders=2')


@pytest.mark.parametrize('name', ['budget-survives-restarts', 'replaced-orchestrator'])
def test_correct_policy_survives_fuzzing(custom, name):
    custom.passes('fuzz', SCENARIOS / f'{name}.yaml', '--runs', 60)


def test_policy_sees_every_member_of_a_large_cluster(custom):
    config = {'policy': {'name': 'budget', 'reboots': 100}, 'poll_interval': '1s',
              'recovery_actions': {'reboot': {'cooldown_per': 'member'}}}
    custom.passes('run', write(custom, config, {'nodes': 40}, timeline=[
        {'at': '5s', 'health': {'n40': {'system': 'FAILED'}, 'n9': {'system': 'DEGRADED'}}}],
        expect=[{'event': 'target_started', 'subject': 'n40'},
                {'event': 'target_started', 'count': 1}]))


@pytest.mark.parametrize('name, key', [
    ('recovery/failed-probe-of-a-follower', 'thresholds.system_failed=false'),
    ('recovery/cooldown-per-member', 'recovery_actions.safe_mode.cooldown_per=cluster'),
    ('enhanced/anomaly-of-a-follower', 'forward_anomalies=false')])
def test_more_actions_start_only_if_the_config_asks(project, name, key):
    assert 'seed 1: expect' in project.fails('run', ROOT / f'scenarios/{name}.yaml', '--seed', 1,
                                             '--with', key)


def test_fuzz_reads_included_configs(project):
    project.write('production.yaml', {'cooldowns': {'safe_mode': '20s'}})
    included = {'include': 'production.yaml'}
    output = project.passes('fuzz', write(project, included, {'configs': {'next': included}}),
                            '--runs', 10)
    assert '10 runs' in output and 'valid scenario' not in output


@pytest.mark.parametrize('event', ['action_prepared', 'action_started', 'executor_started',
                                   'target_started', 'target_ended', 'action_ended',
                                   'action_skipped'])
def test_event_names_the_action_and_its_subject(project, event):
    def run(subject):
        script = (f'always("rule", function(e) if e.action then return e.subject == "{subject}", '
                  f'e.subject end end, {{event = "{event}", action = "safe_mode"}})')
        return project.muster('run', write(project, {}, {'script': script}, timeline=SICK,
                                           always=['rule'])).code
    assert (run('n2'), run('n3')) == (0, 1)


def test_trace_names_an_action_that_outlives_its_leader(project):
    crash = {'when': 'target_started', 'action': 'safe_mode', 'subject': 'n2', 'crash': 'leader'}
    targets = {'t': {'runs': 'safe_mode', 'on_crash': 'continues'}}
    project.passes('run', write(project, {}, timeline=[*SICK, crash], targets=targets),
                   '--seed', 1, '--strict', '--trace-dir', 't')
    ended, = records(project, 'target_ended')
    assert (ended['action'], ended['subject']) == ('safe_mode', 'n2')
    assert 'identical' in project.passes('replay', *project.glob('t/*.jsonl'))


@pytest.mark.parametrize('version, target, event, results', [
    (2, {}, 'target_started', {'success', 'cancelled'}),
    (2, None, 'target_started', {'success', 'cancelled'}),
    (1, {}, 'target_started', {'success'}),
    (2, {'on_crash': 'continues'}, 'executor_started', {'success'}),
    (1, {'on_crash': 'dies'}, 'target_started', {'cancelled'}),
    (1, {'on_crash': 'dies'}, 'executor_started', set())])
def test_action_can_die_with_its_machine(project, version, target, event, results):
    targets = {} if target is None else {'t': {'runs': 'safe_mode', 'takes': '2s', **target}}
    path = write(project, {}, version=version, duration='30s', seeds='1..12', targets=targets,
                 timeline=[{'at': '25s', 'trigger': 'safe_mode'},
                           {'when': event, 'crash': 'leader'}])
    project.passes('run', path, '-j1', '--trace-dir', 't')
    lines = [json.loads(line) for trace in project.glob('t/*.jsonl')
             for line in project.read(trace).splitlines()]
    assert sum(line.get('k') == 'crash' for line in lines) == 12
    names = {0: 'success', 5: 'cancelled'}
    assert {names[line.get('result', 0)] for line in lines
            if line.get('k') == 'target_ended'} == results


@pytest.mark.parametrize('keys, message', [
    ({'when': 'target_started', 'action': 'save_mode'}, "did you mean 'safe_mode'"),
    ({'when': 'target_started', 'subject': 'n4'}, 'n4'),
    ({'when': 'leader_elected', 'action': 'safe_mode'}, 'applies only to events of an action'),
    ({'at': '5s', 'subject': 'n1'}, "needs 'when")])
def test_wrong_action_filter_is_refused(project, keys, message):
    assert message in project.exits(INVALID, 'lint',
                                    write(project, {}, timeline=[{**keys, 'crash': 'n1'}]))


def trace(project, *arguments, **keys):
    project.passes('run', write(project, *arguments, **keys), '--seed', 1, '--trace-dir', 't')
    return project.glob('t/*.jsonl')[0]


def anomaly(second, node, kind, **keys):
    return {'at': f'{second}s', 'on': node, 'anomaly': {'type': kind, 'severity': 0.7, **keys}}


def test_replay_shows_the_state_of_a_policy(custom):
    path = trace(custom, {'policy': {'name': 'faulty'}})
    assert 'n1.stage=poked' in custom.passes('replay', path, '--at', '50s', '--state', 'all')


def test_a_state_that_is_too_long_for_the_log_ends_with_dots(custom):
    trace(custom, {'policy': {'name': 'faulty', 'mistake': 'oversize'}},
          {'nodes': [f'member-with-a-rather-long-name-{n}' for n in range(18)]})
    assert '..."' in json.dumps(records(custom, 'policy_state')[0])


def test_only_a_new_occurrence_of_an_anomaly_counts(custom):
    trace(custom, {'policy': {'name': 'responder', 'zone': 'b'}}, timeline=[
        anomaly(30, 'n1', 'overheating'), anomaly(31, 'n1', 'overheating', stands=True),
        anomaly(32, 'n1', 'overheating'), anomaly(33, 'n1', 'overheating', recurrence=7)])
    assert [each['recurrence'] for each in records(custom, 'anomaly')] == [1, 2, 7]


def test_a_full_leader_says_so_once_and_prefers_its_own_anomalies(project):
    kinds = [f'own{n}' for n in range(16)]
    path = trace(project, {'orchestrator': 'enhanced', 'forward_anomalies': True}, timeline=[
        *(anomaly(25, 'leader', kind) for kind in kinds[:15]), anomaly(26, 'follower', 'early'),
        anomaly(38, 'follower', 'late'), anomaly(55, 'leader', kinds[15])])
    assert project.read(path).count('late: it and later ones wait') == 1
    before, after = (' '.join(project.passes('replay', path, '--at', at, '--state', 'all').split())
                     for at in ('54s', '56s'))
    assert 'anomaly=early of=n' in before and 'anomaly=early of=' not in after
    assert all(f'anomaly={kind} ' in after for kind in kinds)


@pytest.mark.parametrize('own, other, message', [
    ({'policy': {'name': 'budget'}}, {'policy': {'name': 'budget', 'reboots': 9}},
     'the settings under policy differ at n3'),
    ({'thresholds': {'system_failed': True}}, {'thresholds': {'system_failed': False}},
     'system_failed is on here and off at n3')])
def test_a_member_that_would_decide_differently_is_named(custom, own, other, message):
    trace(custom, own, {'configs': {'other': other}}, duration='3m', timeline=[
        {'at': '1s', 'crash': 'n3'}, {'at': '2s', 'restart': 'n3', 'config': 'other'}])
    assert message in json.dumps(records(custom, 'setting_differs'))


def test_a_policy_acts_without_redis(custom):
    trace(custom, {'policy': {'name': 'faulty'}, 'coordinator': {'type': 'local'}}, {'nodes': 1},
          expect=[{'result': 'success', 'action': 'poke'}])


def test_summary_tells_of_an_action_that_ran_on_its_subject(project):
    config = {'recovery_actions': {'safe_mode': {'runs_on': 'subject'}}}
    sick = [{'at': '20s', 'health': {'followers': {'failed_components': 3}}}]
    path = write(project, config, timeline=sick,
                 expect=[{'event': 'target_started', 'count': 9}])
    output = project.fails('run', path, '--seed', 1)
    assert 'success after' in output and 'never started' not in output


@pytest.mark.parametrize('config, message', [
    ({'recovery_actions': {'cache_purge': {'runs_on': 'subject'}}}, "needs 'scope: cluster'"),
    ({'recovery_actions': {'safe_mode': {'runs_on': 'subject'}}, 'coordinator': {'wire': 'astra'}},
     "'runs_on' needs Redis and 'wire: native'")])
def test_action_that_cannot_run_on_a_subject_is_refused(project, config, message):
    assert message in project.exits(INVALID, 'lint', write(project, config))
