# SPDX-License-Identifier: Apache-2.0
"""Logs, summaries and comparisons say in words what the orchestrator has decided."""
import pytest

POLICY = {'initial_phase': 'NOMINAL_OPS', 'work_items': 8, 'recovery_actions': {'send': {}},
          'recovery_policies': {'power_fault': {'severity_threshold': 0.7, 'escalation_chain': [
              {'action': 'reduce_power_load'}]}}}
OPEN = {'circuit_breaker': 'OPEN'}
BREAKERS = {'at': '20s', 'health': {'n1': OPEN, 'n2': OPEN}}
WORK = {'at': '20s', 'work': {'id': 'a', 'action': 'send'}}


def anomaly(on, severity=0.75):
    return {'at': '20s', 'on': on,
            'anomaly': {'type': 'power_fault', 'severity': severity, 'confidence': 0.9}}


def write(project, timeline, *expect):
    project.write('s.yaml', {'version': 2, 'duration': '60s', 'cluster': {'config': POLICY},
                             'timeline': timeline} | ({'expect': expect} if expect else {}))


def one_line(text):
    return ' '.join(text.split())


def test_logs_show_every_kind_of_decision(project):
    write(project, [BREAKERS, anomaly('n2'), WORK, {'at': '45s', 'phase': 'PAYLOAD_OPS'},
                    {'at': '55s', 'phase': 'LAUNCH'}])
    log = project.passes('logs', 's.yaml')
    for words in ('n1 votes for breaker OPEN and mode HEURISTIC', 'counts 3 votes: enough',
                  'n3 enters HEURISTIC mode: decided by the cluster',
                  "follows the cluster's decision: breaker OPEN, mode HEURISTIC",
                  'n2 is told of power_fault, severity 0.75', 'n2 decides on an anomaly',
                  'n2 does not run reduce_power_load for n2: only the leader may',
                  'enters phase PAYLOAD_OPS', 'refuses to enter phase LAUNCH',
                  'assigns the work item a to', 'has ended: success'):
        assert words in log
    assert 'breaker CLOSED' not in log and len(log.splitlines()) < 60
    assert 'n3 enters' not in project.passes('logs', 's.yaml', '--node', 'n2')
    assert 'mode HEURISTIC' in project.passes('run', 's.yaml', '-v')


@pytest.mark.parametrize('entry, expectation, words', [
    (anomaly('follower'), {'event': 'action_started', 'action': 'reduce_power_load'},
     'only the leader may. The leader learns'),
    (anomaly('leader', 0.2), {'result': 'success', 'action': 'reduce_power_load'},
     'decides on an anomaly'),
    (WORK, {'result': 'failed', 'action': 'send'}, 'has ended: success'),
    (BREAKERS, {'at': '50s', 'mode': 'PRIMARY', 'of': 'n3'}, 'decided by the cluster'),
    (BREAKERS, {'at': '50s', 'mode': 'SAFE', 'of': 'cluster'},
     'has decided on breaker OPEN and mode HEURISTIC'),
    (BREAKERS, {'after': 'crash', 'leader': 'any'}, 'the event of `after` happened 0 times'),
    ({'at': '50s', 'crash': 'leader'}, {'after': 'crash', 'by': '20s', 'leader': 'any'},
     'the run ends before this window does'),
])
def test_a_failed_expectation_says_what_happened_instead(project, entry, expectation, words):
    write(project, [entry], expectation)
    assert words in one_line(project.exits([2], 'run', 's.yaml'))


@pytest.mark.parametrize('phase, expect, code', [
    ('PAYLOAD_OPS', [], 0), ('LAUNCH', [], 2), ('NOMINAL_OPS', [], 2),
    ('LAUNCH', [{'event': 'phase_refused'}], 0)])
def test_a_refused_phase_is_a_fault_without_effect(project, phase, expect, code):
    write(project, [{'at': '20s', 'phase': phase}], *expect)
    output = project.exits([code], 'run', 's.yaml', '--strict')
    assert ('refused this phase' in output) == (code > 0)


def test_an_action_that_has_just_started_is_not_called_missing(project):
    write(project, [anomaly('leader')],
          {'event': 'action_started', 'action': 'reduce_power_load', 'count': 0})
    output = project.exits([2], 'run', 's.yaml')
    assert 'seen 1 times' in output and 'No node' not in output and 'never' not in output


def test_a_note_about_a_shared_config_appears_once(project):
    project.write('shared.yaml', 'logging: {}\n')
    for name in 'a/1.yaml', 'a/2.yaml', 'b/3.yaml':
        project.write(name, {'version': 2, 'duration': '20s', 'name': name[2],
                             'cluster': {'config': {'include': '../shared.yaml'}}})
    lines = project.passes('run', 'a', 'b').splitlines()
    assert len(lines) == 5 and sum('shared.yaml' in line for line in lines) == 1


@pytest.mark.parametrize('old, new, words', [
    (b'safe_mode 0 open'.hex(), b'safe_mode 7 open'.hex(), 'safe_mode 7 open'),
    ('"outcome":1', '"outcome":3', '"outcome":"split_brain"')])
def test_diff_shows_text_and_names(project, old, new, words):
    project.write('s.yaml', {'version': 2, 'duration': '40s', 'timeline': [
        {'at': '20s', 'health': {'leader': {'failed_components': 2}}}]})
    project.passes('run', 's.yaml', '--trace-dir', '.')
    project.passes('export', 's-1.jsonl', '--jsonl', '-o', 'a.jsonl')
    project.write('b.jsonl', project.read('a.jsonl').replace(old, new))
    assert words in project.muster('diff', 'a.jsonl', 'b.jsonl')[1]
    replayed = project.muster('replay', 'b.jsonl')[1]
    assert words in replayed and 'input:  {' in replayed
