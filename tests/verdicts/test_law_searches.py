# SPDX-License-Identifier: Apache-2.0
"""What fails `run` fails every search. What only added faults can exercise is judged over the
whole search."""
import pytest

from generated_scenarios import (KINDS, PROGRAMS, SCRIPTED, after_restart, chance, config, generate,
                                 lua, merged, searches)
from program_pairs import pair_names

pytestmark = pytest.mark.ci

FALSE = ['sh', '-c', 'exit 1']
IDLE = 'always("mine", function() end)'
# name: (the kinds that it applies to, a change that fails `run`, a word of the failure)
DEFECTS = {
    'expect': (KINDS, {'expect': [{'event': 'pause', 'at_least': 99}]}, 'expect'),
    'trigger': (KINDS, {'timeline': [{'when': 'resume', 'nth': 99, 'pause': 'n1'}]}, 'never fired'),
    'selector': (KINDS, {'timeline': [{'at': '2s', 'restart': 'n1'}]}, 'optional'),
    'must-reach-entry': (KINDS, {'must_reach': ['timeline'], 'lenient': True, 'timeline': [
        {'when': 'resume', 'nth': 99, 'pause': 'n1'}]}, 'must_reach'),
    'assumption': (['core'], {'always': ['one_valid_lease', 'one_leader_per_epoch'],
                              'assumptions': {'drift': False}}, 'one_valid_lease'),
    'liveness': (['c'], {'eventually': ['talk']}, 'talk'),
    'at-the-end': (SCRIPTED, lua('always("mine", function(e) return e.event ~= "end", "no" end)'),
                   'mine'),
    'unexercised': (SCRIPTED, lua(IDLE, always=['mine']), 'mine'),
    'must-reach': (SCRIPTED, lua(IDLE, must_reach=['mine'], lenient=True), 'must_reach'),
    'eventually': (SCRIPTED, lua('eventually("mine", function() end)'), 'mine'),
    'recovers-when': (SCRIPTED, lua('recovers_when("mine", function() end)'), 'mine'),
    'finally': (PROGRAMS, {'finally': [{'run': FALSE}]}, 'finally'),
    'prepare': (PROGRAMS, {'prepare': [{'run': FALSE}]}, 'not prepared'),
    'exec': (PROGRAMS, {'timeline': [{'at': '1s', 'exec': 'n1', 'run': FALSE}]}, 'commands_succ'),
    'check': (PROGRAMS, config(check=FALSE), 'check'),
    'read': (PROGRAMS, {'workload': {'write': ':', 'read': ':', 'clients': ['n1']}}, 'no acknowl'),
    'never-ready': (PROGRAMS, config(ready={'output': 'never'}), 'ready'),
    'never-ready-again': (PROGRAMS, after_restart('sleep 9999'), 'not ready'),
}
WARNINGS = {
    'goal': (SCRIPTED, lua('sometimes("mine", function() end)'), 'mine'),
    'idle-property': (SCRIPTED, lua(IDLE), 'mine'),
    'pattern': (PROGRAMS, config(acts={'output': 'done (.*)'}), '`acts` never matched'),
    'idle-entry': (KINDS, {'timeline': [{'whenever': 'resume', 'nth': 99, 'pause': 'n1',
                                         'for': '1ms'}]}, 'no effect'),
}


def cases(table):
    """A change runs on every kind of model, and on a program with or without an image."""
    return pytest.mark.parametrize('kind, name', [
        (kind, name) for name, (kinds, _, _) in table.items() for kind in kinds
        if kind != chance(name).choice(PROGRAMS)])


def all_fail(project, kind, word, *options):
    for command in ('run',), *searches(kind):
        assert word in project.fails(*command, 's.yaml', *options)


@pytest.mark.parametrize('kind', KINDS)
def test_without_a_defect_all_pass(project, kind):
    project.write('s.yaml', generate(project, kind, chance(kind)))
    for command in ('run',), *searches(kind):
        project.passes(*command, 's.yaml', '--strict')


@cases(DEFECTS)
def test_failure(project, kind, name):
    _, change, word = DEFECTS[name]
    project.write('s.yaml', merged(generate(project, kind, chance(kind, name)), change))
    all_fail(project, kind, word)


@cases(WARNINGS)
def test_warning_under_strict(project, kind, name):
    _, change, word = WARNINGS[name]
    project.write('s.yaml', merged(generate(project, kind, chance(kind, name)), change))
    all_fail(project, kind, word, '--strict')


@pytest.mark.parametrize('kind, name', [('core', 'expect'), ('c', 'liveness'),
                                        ('lua', 'eventually'), ('program', 'never-ready-again')])
def test_shrink_sees_the_failure(project, kind, name):
    _, change, word = DEFECTS[name]
    project.write('s.yaml', merged(generate(project, kind, chance(kind, name)), change))
    project.passes('shrink', 's.yaml', '-o', 'small.yaml')
    assert word in project.fails('run', 'small.yaml', '--fail-fast')


def test_every_seed_counts(project):
    keys = generate(project, 'lua', chance()) | {
        'seeds': '1..60', 'timeline': [{'at': '0s..1s', 'pause': 'n1', 'for': '1ms'}],
        'expect': [{'event': 'pause', 'by': '900ms'}]}
    project.write('s.yaml', keys)
    project.passes('run', 's.yaml', '--seed', 1)
    all_fail(project, 'lua', 'expect')
    assert '\n1 run, ' in project.fails('fuzz', 's.yaml', '--fail-fast', '--runs', 50)


@pytest.mark.parametrize('expected', ['fine', {'fine': 'sometimes'}], ids=['always', 'sometimes'])
def test_an_expected_failure_that_does_not_come(project, expected):
    keys = generate(project, 'lua', chance())
    project.write('other.yaml', keys)
    project.write('s.yaml', keys | {'expect_failure': expected})
    fuzz, explore = searches('lua')
    for command in ('run',), (*fuzz, 'other.yaml'), explore:
        assert 'was expected to fail' in project.fails(*command, 's.yaml')


@pytest.mark.parametrize('kind', ['lua', 'program'])
def test_added_faults_may_exercise_it(project, kind):
    keys = merged(generate(project, kind, chance(kind)), lua(
        'always("mine", function(e) return e.event == "crash" or nil end)', always=['mine'],
        must_reach=['mine'], timeline=[{'when': 'crash', 'store': 'flushall'}]))
    project.write('s.yaml', keys | {'fuzz': {'faults': ['crash']}})
    assert 'not exercised' in project.fails('run', 's.yaml')
    fuzz, explore = searches(kind)
    project.passes(*fuzz, 's.yaml')
    project.passes(*explore, 's.yaml', *(['--faults', 1, '--kinds', 'crash'] * (kind == 'lua')))


@pytest.mark.parametrize('pair', [
    pytest.param(name, marks=[] if name in chance().sample(pair_names(), 3) else pytest.mark.slow)
    for name in pair_names()], indirect=True)
def test_pair(pair):
    pair.fails('fuzz', 'faults.yaml', '--runs', 1, '--shrink-time', 0)
    pair.fails('explore', 'faults.yaml')


def test_no_search_passes_a_scenario_in_real_time(project):
    project.write('s.yaml', {'version': 2, 'duration': '1s', 'cluster': {
        'process': 'command', 'config': {'run': ['false'], 'time': 'real', 'root': 'shared'}}})
    for command in *searches('program'), ('shrink',):
        project.exits([64], *command, 's.yaml')
