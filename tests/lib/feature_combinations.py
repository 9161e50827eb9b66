# SPDX-License-Identifier: Apache-2.0
"""Scenarios whose verdicts each release records: see tests/released/README.md.

A name such as `run standby+workload+finally` has a command, a system and features. Releases refer
to these names, so add new ones instead of changing what one means.
"""
import itertools
from collections.abc import Iterator

from generated_scenarios import Keys, config, lua, merged
from user_project import Project

# n1 is the primary until it restarts. Each start does the same job, which is the known bug.
SERVER = '''
[ $MUSTER_NODE = n1 ] && [ ! -e /seen ] && : >/dev/shm/primary
: >/seen; sync; echo "job $MUSTER_NODE"; echo ready
[ -n "$FENCE" ] && [ ! -e /fenced ] && { sleep 3; : >/fenced; sync; echo fencing; eval "$FENCE"; }
exec sleep 9999
'''
TRUE = ['sh', '-c', ':']
CRASH = {'at': '2500ms', 'crash': 'n1', 'for': '500ms'}
PROGRAM: Keys = {
    'timeline': [CRASH], 'fuzz': {'faults': ['pause', 'crash']},
    'cluster': {'process': 'command', 'nodes': 2,
                'config': {'run': ['sh', 'server.sh'], 'ready': {'output': 'ready'}}}}


def workload(command: list[str]) -> Keys:
    return {'workload': {'commands': [
        {'on': 'all', 'run': command, 'every': '1s', 'concurrency': 1}]}}


def model(script: str) -> Keys:
    return merged({'cluster': {'process': 'lua', 'nodes': 2}},
                  lua(script + ' while sleep(500) do end'))


SYSTEMS: dict[str, Keys] = {
    'server': PROGRAM,
    'restart': merged(PROGRAM, config(restart='always', env={'FENCE': 'exit 1'})),
    'spare': merged(PROGRAM, {'timeline': [{'at': '2s', 'crash': 'n2'}]}),
    'standby': merged(PROGRAM, workload(['test', '-e', '/dev/shm/primary']) | {
        'timeline': [{'at': '2700ms', 'exec': 'n2', 'run': ['touch', '/dev/shm/primary']}]}),
}
FEATURES: dict[str, Keys] = {
    'workload': workload(TRUE),
    'finally': {'finally': [{'run': TRUE}]},
    'recovery': {'recovery': True},
}
KNOWN_BUGS: dict[str, Keys] = {
    'known-job': config(acts={'output': 'job (.+)'}) | {'expect_failure': 'no_job_twice'},
    'known-check': {'finally': [{'run': ['false']}], 'expect_failure': 'finally'},
}
# What a later check could mistake for a slip, or has rightly begun to reject.
SINGLES: dict[str, Keys] = {
    'run smoke-test': merged(PROGRAM, config(env={
        'FENCE': "exec perl -MIO::Socket -e '$s = IO::Socket::INET->new(Listen => 1); sleep'"})),
    'run printed-log': merged(PROGRAM | {
        'timeline': [{'at': '1s', 'exec': 'n1', 'run': ['echo', 'job n1']}]},
        config(acts={'output': 'job (.+)'})),
    'run blocking-pop': model('always("ok", function() return true end) redis("BLPOP", "q", 1)'),
    'run misspelled-event': model('always("ok", function(e) return e.event ~= "crahs" end)'),
    'run no-tests': PROGRAM | {'finally': [{'run': ['printf', r'Ran 0 tests in 0.000s\n\nOK\n']}]},
    'run unused-key': PROGRAM | {'store': {'lag': '1s'}},
    'lax-fuzz abort': merged(PROGRAM, config(restart='always', env={'FENCE': 'kill -ABRT $$'})),
    'run repair-step': merged(PROGRAM, {
        'workload': {'commands': [{'on': 'n1', 'run': ['test', '-e', '/dev/shm/primary'],
                                   'every': '1s', 'concurrency': 1}]},
        'finally': [{'run': ['touch', '/dev/shm/primary']}]}),
    'run constant-token': model('always("ok", function() return true end) '
                                'sleep(me == "n1" and 1 or 2000) leading(true, 1) leading(false)'),
    'shards rare-property': model(
        'local late = event "late" '
        'always("rare", function(e) if e.event == "late" then return true end end) '
        'while true do local t = now() sleep(100) if now() - t > 2000 then late() end end')
    | {'duration': '10s', 'always': ['rare']},
}


def names() -> Iterator[str]:
    subsets = [subset for size in range(len(FEATURES) + 1)
               for subset in itertools.combinations(FEATURES, size)]
    for system, features in itertools.product(SYSTEMS, subsets):
        parts = '+'.join([system, *features])
        yield f'run {parts}'
        yield from (f'run {parts}+{bug}' for bug in KNOWN_BUGS)
        if system != 'standby':  # its failover is scripted, so it survives no other fault
            yield from (f'{command} {parts}' for command in ('fuzz', 'shards'))
    yield from SINGLES


def exit_code(project: Project, name: str) -> int:
    command, parts = name.split()
    keys: Keys = {'version': 2, 'seeds': 1, 'duration': '5s'} | SINGLES.get(name, {})
    for part in () if name in SINGLES else parts.split('+'):
        keys = merged(keys, (SYSTEMS | FEATURES | KNOWN_BUGS)[part])
    project.write('server.sh', SERVER)
    project.write('s.yaml', keys)
    if command == 'run':
        return project.muster('run', 's.yaml', '--strict').code
    fuzz = ('fuzz', 's.yaml', '--shrink-time', '0', *['--strict'] * (command != 'lax-fuzz'))
    if command != 'shards':
        return project.muster(*fuzz, '--runs', 4).code
    shards, runs = (8, 10) if name in SINGLES else (2, 2)
    for i in range(1, shards + 1):
        project.muster(*fuzz, '--runs', runs, '--shard', f'{i}/{shards}', '-o', f'shards/{i}')
    return project.muster(*fuzz, '--runs', 0, '--merge', 'shards').code
