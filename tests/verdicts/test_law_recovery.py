# SPDX-License-Identifier: Apache-2.0
"""A server's recovery gets one verdict, whatever sends the requests, in `run` and in `fuzz`.

Damage that never ends violates `recovery`. Limits by design, and damage that ends, do not.
recovery-law/list_store.c defines the modes.
"""
import json
import shutil
import subprocess
from pathlib import Path

import pytest

SOURCES = Path(__file__).parent / 'recovery-law'

BROKEN = ['read_only', 'relapses', 'fails_share', 'fails_key', 'retry_storm']
CORRECT = ['warms_up', 'sheds', 'fills_up', 'limits_rate', 'holds_items', 'follower']
# For each history: its model, and what its `read` returns.
HISTORIES = {'register': ('register', 'last'), 'kv': ('kv', 'last'), 'set': ('set', 'list'),
             'queue': ('queue', 'list'), 'mutex': ('mutex', 'last'),
             'transactions': ('transactions', 'list'), 'lua': ('counters.lua', 'count')}
LOADS = ['commands', 'write', *HISTORIES]
# A register and a lock have one key, so these would repeat `read_only`.
MEANINGLESS = {('fails_key', 'register'), ('fails_key', 'mutex')}

SHORT = {('run', 'read_only', 'set'), ('run', 'warms_up', 'queue'), ('run', 'follower', 'register')}
CI = {('run', 'fails_share', 'kv'), ('run', 'sheds', 'commands'),
      ('run', 'read_only', 'write'), ('run', 'fails_share', 'commands'),
      ('run', 'limits_rate', 'mutex'), ('run', 'limits_rate', 'commands'),
      ('run', 'sheds', 'write'),
      ('fuzz', 'relapses', 'register'), ('fuzz', 'fails_key', 'transactions'),
      ('fuzz', 'sheds', 'queue'), ('fuzz', 'holds_items', 'kv'), ('fuzz', 'fills_up', 'queue')}
RUNS_TO_FIND, RUNS_TO_PASS = 8, 6


def is_in_ci(command, mode, load):
    """Histories start no process for a request, so CI can afford every third diagonal of them."""
    diagonal = LOADS.index(load) - (BROKEN + CORRECT).index(mode)
    return (command, mode, load) in CI or (
        command == 'run' and load in HISTORIES and diagonal % 3 == 0)


def cells(modes):
    def marks(*cell):
        if cell in SHORT:
            return []
        if is_in_ci(*cell):
            return pytest.mark.ci
        return pytest.mark.slow if cell[0] == 'run' else pytest.mark.release

    return pytest.mark.parametrize('command, mode, load', [
        pytest.param(command, mode, load, marks=marks(command, mode, load))
        for command in ('run', 'fuzz') for mode in modes for load in LOADS
        if (mode, load) not in MEANINGLESS])


@pytest.fixture(scope='module')
def store_program(tmp_path_factory):
    program = tmp_path_factory.mktemp('recovery-law') / 'store'
    # A static program starts faster, and commands start one for each request.
    subprocess.run(['cc', '-static', SOURCES / 'list_store.c', '-o', program], check=True)
    return program


@pytest.fixture
def store(project, store_program):
    shutil.copy(store_program, project.path)
    shutil.copy(SOURCES / 'counters.lua', project.path)
    return project


def workload_of(load, clients):
    """Two clients send four requests a second: 20 before the crash, and at least 25 after it."""
    pace = {'every': '400ms..600ms', 'timeout': '2s', 'concurrency': 1}
    if load == 'commands':
        return {'commands': [{'on': clients, 'run': ['./store', 'update'], **pace}]}
    if load == 'write':
        return {'write': 'exec ./store update $ID', 'read': 'exec ./store ids', 'clients': clients,
                **pace}
    return {'model': HISTORIES[load][0], 'clients': clients, **pace}


def scenario_of(mode, load):
    modes, clients = {'app': mode}, {'c1': 'app', 'c2': 'app'}
    if mode == 'follower':
        modes = {'app': 'leader', 'follower': 'follower'}
        clients['c3'] = 'follower'
    if (mode, load) == ('fails_share', 'mutex'):
        del clients['c2']  # with contention, a refused `acquire` looks like one of a taken lock
    servers = list(modes)
    groups = {name: {'run': ['./store', 'serve', modes[name]], 'ready': {'port': 7000}}
              for name in servers}
    for client, server in clients.items():
        program = ({'run': ['./store', 'client', HISTORIES[load][1]], 'after': servers}
                   if load in HISTORIES else {'idle': True})
        groups[client] = {**program, 'env': {'SERVER': server}}
    if (mode, load) == ('follower', 'commands'):
        # A command that never succeeds on one of its nodes gets a warning, which fails `--strict`.
        groups['c3']['env'] = {'SERVER': 'follower', 'SECOND_SERVER': 'app'}
    workload = workload_of(load, list(clients))
    if load == 'mutex' and mode in ('fills_up', 'limits_rate'):
        workload['expects_errors'] = True  # a client repeats a refused `release`, so most do fail
    return servers, {'version': 2, 'seeds': 1, 'duration': '16s', 'recovery': True,
                     'cluster': {'process': 'command', 'groups': groups},
                     'workload': workload}


def simulate(store, command, mode, load):
    """Returns the exit code and the JSON report."""
    servers, scenario = scenario_of(mode, load)
    if command == 'run':
        scenario['timeline'] = [{'at': '5s', 'crash': servers, 'for': '500ms'}]
        options = ['--strict']
    elif mode in BROKEN:  # only a restart does the damage, and a few runs must have one
        scenario['fuzz'] = {'nodes': servers, 'faults': ['crash']}
        options = ['--runs', RUNS_TO_FIND, '--shrink-time', 0, '--fail-fast']
    else:
        options = ['--runs', RUNS_TO_PASS, '--shrink-time', 0]
    store.write('s.yaml', scenario)
    code, _ = store.muster(command, 's.yaml', '--json', 'report.json', *options)
    return code, json.loads(store.read('report.json'))


@cells(BROKEN)
def test_lasting_damage_violates_recovery(store, command, mode, load):
    code, report = simulate(store, command, mode, load)
    failures = report[0]['runs'] if command == 'run' else report['findings']
    assert (code, {failure.get('property') for failure in failures}) == (2, {'recovery'})


@pytest.mark.ci
@pytest.mark.parametrize('mode, code, text', [('holds_items', 0, 'recovers slowly'),
                                              ('fails_key', 2, 'stays degraded')])
def test_a_lucky_round_makes_no_retry_storm(store, mode, code, text):
    """The three requests after this load all miss the bad shard."""
    store.write('s.yaml', scenario_of(mode, 'set')[1] | {
        'lenient': True, 'fuzz': {'until': '10.666666667s'},
        'schedule': [{'at': '613ms', 'seed': 1}],
        'timeline': [{'at': '10.157666s', 'for': '509ms', 'crash': 'app'}]})
    assert text in store.exits([code], 'run', 's.yaml')


@pytest.mark.parametrize('mode, code', [('limits_and_fails', 2), ('limits_and_holds', 0)])
@pytest.mark.parametrize('load', [
    pytest.param(load, marks=pytest.mark.ci if load in ('set', 'mutex') else pytest.mark.slow)
    for load in LOADS if load != 'lua'])
def test_damage_shows_between_the_refusals_of_a_rate_limit(store, mode, load, code):
    store.write('s.yaml', scenario_of(mode, load)[1] | {
        'timeline': [{'at': '5s', 'for': '500ms', 'crash': 'app'}]})
    assert ('stays degraded' in store.exits([code], 'run', 's.yaml')) == (code == 2)


@cells(CORRECT)
def test_correct_server_passes(store, command, mode, load):
    code, report = simulate(store, command, mode, load)
    if code != 0 and mode in ('fills_up', 'limits_rate'):  # `--strict` fails a rate that is rough
        assert 'share of requests that succeed was not judged' in json.dumps(report)
        code, _ = store.muster(command, 's.yaml') if command == 'run' else (code, None)
    assert code == 0
