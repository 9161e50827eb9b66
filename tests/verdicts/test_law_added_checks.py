# SPDX-License-Identifier: Apache-2.0
"""Adding a check never turns a failure into a pass. Where a released key means that, the output
names the checks that are off."""
import re

import pytest

from generated_scenarios import (KINDS, PROGRAMS, SCRIPTED, after_restart, chance, config, generate,
                                 lua, merged, searches)
from program_pairs import pair_names
from user_project import FAILED

pytestmark = pytest.mark.ci

TRUE = ['sh', '-c', ':']
HOLDS = '("added", function() return true end)'
WAITS = (*PROGRAMS, 'clients')
# name: (the kinds that it applies to, a check that holds by itself)
CHECKS = {
    'expect': ((*KINDS, 'clients'), {'expect': [{'event': 'crash', 'at_most': 99}]}),
    'must_reach': ((*KINDS, 'clients'), {'must_reach': ['timeline']}),
    'strict': ((*KINDS, 'clients'), {'strict': True}),
    'leader_returns': (['core'], {'eventually': ['leader_returns']}),
    'always': ((*SCRIPTED, 'clients'), lua('always' + HOLDS, always=['added'])),
    'eventually': ((*SCRIPTED, 'clients'), lua('eventually' + HOLDS, eventually=['added'])),
    'recovers_when': ((*SCRIPTED, 'clients'), lua('recovers_when' + HOLDS)),
    'recovery': (WAITS, {'recovery': True}),
    'tolerates': (WAITS, {'tolerates': 'minority'}),
    'history rule': (['clients'], {'always': ['no_duplicate_items']}),
    'finally': (PROGRAMS, {'finally': [{'run': TRUE}]}),
    'prepare': (PROGRAMS, {'prepare': [{'run': TRUE}]}),
    'commands': (PROGRAMS, {'workload': {'commands': [
        {'run': TRUE, 'every': '20s', 'concurrency': 1}]}}),
    'services_recover': (PROGRAMS, {'eventually': ['services_recover']}),
}

# A set in Redis. n2 may refuse late requests, and items may get lost.
SET = '''while true do
  local op = workload.next()
  if config.refuses and me == "n2" and now() > 2000 then workload.fail(op, "broken")
  elseif op.f == "add" then redis("SADD", config.key or "s", op.value) workload.ok(op)
  else
    local items = redis("SMEMBERS", "s")
    for i, item in ipairs(items) do items[i] = tonumber(item) end
    workload.ok(op, items)
  end
end'''
LOST_DISK = {'duration': '15s',
             'timeline': [{'at': '2s', 'crash': 'n2', 'disk': 'lost', 'for': '1s'}],
             'cluster': {'nodes': 2}}
LEFT_DOWN = {'timeline': [{'at': '1s', 'crash': 'n2'}], 'cluster': {'nodes': 2}}
# name: (the kinds that it applies to, a change that fails, the check that it fails)
DEFECTS = {
    'expect': (KINDS, {'expect': [{'event': 'pause', 'at_least': 99}]}, 'expect'),
    'liveness': (['c'], {'eventually': ['talk']}, 'talk'),
    'eventually': (SCRIPTED, lua('eventually("mine", function() end)'), 'mine'),
    'recovers-when': (SCRIPTED, merged(lua('recovers_when("mine", function() end)'), LEFT_DOWN),
                      'mine'),
    'hangs': (PROGRAMS, after_restart('sleep 9999'), 'recovery'),
    'hangs-beside-lost-disk': (PROGRAMS, merged(after_restart('sleep 9999'), LOST_DISK),
                               'recovery'),
    'never-ready': (PROGRAMS, merged(config(ready={'output': 'never'}), LEFT_DOWN), 'recovery'),
    'loses-items': (['clients'], config(key='other'), 'no_lost_items'),
    'refuses-reads': (['clients'], config(refuses=True) | {'recovery': True}, 'recovery'),
}


def scenario_of(project, kind, rng):
    if kind != 'clients':
        return generate(project, kind, rng)
    return generate(project, 'lua', rng) | {
        'always': [], 'timeline': [], 'cluster': {'process': 'lua', 'nodes': 2, 'script': SET},
        'workload': {'model': 'set', 'clients': 'all', 'every': '100ms..200ms'}}


def checks_for(kind):
    return [check for kinds, check in CHECKS.values() if kind in kinds]


def still_fails(project, failed, *command):
    code, output = project.muster(*command, 's.yaml')
    is_named = re.search(f"not checked:.* `{failed}`|{failed}'? was never exercised", output)
    assert code in FAILED or (code == 0 and is_named)


@pytest.mark.parametrize('kind', ['core', 'c', 'lua', 'clients', 'program'])
def test_the_checks_hold_without_a_defect(project, kind):
    keys = scenario_of(project, kind, chance(kind))
    for check in checks_for(kind):
        project.write('s.yaml', merged(keys, check))
        project.passes('run', 's.yaml')


@pytest.mark.parametrize('kind, name', [
    (kind, name) for name, (kinds, _, _) in DEFECTS.items() for kind in kinds
    if kind != chance(name).choice(PROGRAMS)])
def test_generated(project, kind, name):
    """`run` gets every check, and each search a random one."""
    rng = chance(kind, name)
    _, change, failed = DEFECTS[name]
    keys = merged(scenario_of(project, kind, rng), change)
    project.write('s.yaml', keys)
    assert failed in project.fails('run', 's.yaml', '--fail-fast')
    for check in checks_for(kind):
        project.write('s.yaml', merged(keys, check))
        still_fails(project, failed, 'run', '--fail-fast')
    for command in searches(kind):
        project.write('s.yaml', merged(keys, rng.choice(checks_for(kind))))
        still_fails(project, failed, *command)


@pytest.mark.parametrize('pair', [
    pytest.param(name, marks=[] if name in chance(2).sample(pair_names(), 3) else pytest.mark.slow)
    for name in pair_names()], indirect=True)
def test_pair(pair):
    keys = {'version': 2, 'include': ['faults.yaml']}
    for name in 'recovery', 'finally', 'services_recover', 'expect':
        keys = merged(keys, CHECKS[name][1])
    pair.write('s.yaml', keys)
    pair.fails('run', 's.yaml', '--fail-fast')
    pair.fix()
    pair.passes('run', 's.yaml')
