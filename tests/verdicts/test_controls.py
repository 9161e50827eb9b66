# SPDX-License-Identifier: Apache-2.0
"""What counts as a fault, what a control run proves, and how many runs a verdict takes."""
import json
from collections import Counter

import pytest

from run_log import RunLog

ITEMS = {'write': 'echo $ID >> items', 'read': 'touch items; cat items', 'clients': ['n1']}
IDLE = ['sleep', 'infinity']


@pytest.fixture
def log(tmp_path, monkeypatch):
    return RunLog(tmp_path / 'runs.log', monkeypatch)


def write(project, run=IDLE, config=None, cluster=None, **keys):
    project.write('s.yaml', {'version': 2, 'seeds': 2, 'duration': '6s', **keys, 'cluster': {
        'process': 'command', 'nodes': 1, 'config': {'run': run, **(config or {})},
        **(cluster or {})}})


@pytest.mark.parametrize('flag, code', [('', 0), ('-v', 2)])
def test_a_read_by_id_counts_only_its_own_item(project, flag, code):
    write(project, workload=ITEMS | {'read': f'grep -q $ID items && grep {flag} $ID items'})
    project.exits([code], 'run', 's.yaml', '--strict')


def test_an_exec_before_the_load_is_no_fault(project, log):
    """Followers refuse writes, before the pause as after it."""
    write(project, config={'mounts': {'/data': {'volume': 'data', 'shared': True}}},
          cluster={'nodes': 3}, duration='10s',
          workload={'write': 'test $MUSTER_NODE = n1 && echo $ID >> /data/ids',
                    'read': 'cat /data/ids', 'clients': 'all', 'from': '500ms'},
          timeline=[{'at': '100ms', 'exec': 'n1', 'run': ['echo', 'formed']},
                    {'at': '4s', 'pause': 'n2', 'for': '500ms'}])
    project.passes('run', 's.yaml')
    with_exec = log.take_purposes()
    text = project.read('s.yaml').replace('"exec": "n1", "run": ["echo", "formed"]',
                                          '"name": "n1", "as": "first"')
    project.write('s.yaml', text)
    project.passes('run', 's.yaml')
    assert with_exec == log.take_purposes()


@pytest.mark.parametrize('others', [[], [{'at': '1s', 'pause': 'n1', 'for': '100ms'}]])
def test_a_loss_after_an_exec_names_that_entry(project, others):
    write(project, workload=ITEMS,
          timeline=[*others, {'at': '3s', 'exec': 'n1', 'run': ['rm', 'items']}])
    said = project.exits([1], 'run', 's.yaml')
    assert 'no_lost_items' in said and 'entries such as {at: 3s, exec: n1' in said
    assert 'even without faults' not in said


def test_a_loss_after_the_set_up_blames_the_commands(project):
    write(project, workload=ITEMS | {'read': 'tail -n 2 items', 'from': '1s'},
          timeline=[{'at': '100ms', 'exec': 'n1', 'run': ['touch', 'items']},
                    {'at': '3s', 'pause': 'n1', 'for': '100ms'}])
    assert 'even without faults' in project.exits([2], 'run', 's.yaml')


@pytest.mark.ci
def test_a_control_drops_a_command_that_the_fuzzer_may_inject(project):
    write(project, cluster={'commands': {'spoil': ['touch', 'spoiled']}},
          workload={'commands': [{'on': 'n1', 'run': ['test', '!', '-e', 'spoiled']}]},
          timeline=[{'at': '3s', 'exec': 'n1', 'run': 'spoil', 'may_fail': True}])
    assert 'succeeds without faults no longer does' in project.fails('run', 's.yaml')


@pytest.mark.ci
def test_a_control_that_cannot_finish_excuses_nothing(project):
    """The server prints without end unless it is restarted in time, which spoils it."""
    server = '[ -e was ] && : > spoiled && exec sleep 999; : > was; sync; sleep 4; exec yes'
    write(project, ['sh', '-c', server],
          workload={'commands': [{'on': 'n1', 'run': ['test', '!', '-e', 'spoiled']}]},
          timeline=[{'at': '2s', 'crash': 'n1', 'for': '100ms'}])
    said = project.fails('run', 's.yaml')
    assert 'recovery' in said and 'could not be checked without faults' in said


def test_unusual_lines_need_a_fault(project):
    server = ('[ -e started ] && echo replaying the journal; : > started; '
              'while sleep 1; do [ -e schema ] && echo served a request; done')
    write(project, ['sh', '-c', server], disk={'model': 'durable'},
          timeline=[{'at': '500ms', 'exec': 'n1', 'run': ['touch', 'schema']},
                    {'at': '3500ms', 'crash': 'n1', 'for': '100ms'}])
    said = project.passes('logs', 's.yaml', '--unusual')
    assert 'replaying the journal' in said and 'served a request' not in said


@pytest.mark.ci
def test_a_finding_takes_few_simulations(project, log):
    write(project, workload=ITEMS, fuzz={'faults': ['crash'], 'from': '2s', 'until': '4s'})
    said = project.fails('fuzz', 's.yaml', '--runs', 12, '--shrink-time', '10m', '-v',
                         '--json', 'r.json')
    simulations = log.take()
    runs = Counter(run.purpose for run in simulations)
    calm = [run.hash for run in simulations if run.purpose in ('written', 'baseline', 'controls')]
    assert len(calm) == len(set(calm))
    assert said.index('found a failure of no_lost_items') < said.index('spent on')
    assert (runs['written'], runs['baseline'], runs['inputs']) == (1, 0, 12)
    assert runs['repeats'] <= 3 and runs['controls'] <= 12
    assert runs['reports'] <= 2 + 4 and 'cause:' in said  # four experiments confirm it
    report = json.loads(project.read('r.json'))
    costs = report['costs']
    assert {name: cost['runs'] for name, cost in costs.items() if cost['runs']} == runs
    assert all(costs[name]['cpu_ns'] > 0 for name in runs)
    assert report['findings'][0]['shrunk'] and report['failed'] > 6


@pytest.mark.ci
def test_a_correct_program_is_hardly_repeated(project, log):
    write(project, workload=ITEMS, disk={'model': 'durable'},
          fuzz={'faults': ['crash'], 'from': '2s', 'until': '4s'})
    project.passes('fuzz', 's.yaml', '--runs', 16)
    runs = log.take_purposes()
    assert runs['inputs'] == 16 and runs.total() <= 16 + 5


@pytest.mark.ci
def test_a_variant_needs_faults_that_fired(project):
    write(project, ['sh', '-c', 'echo ready; [ $SIZE = small ] && exit 1; exec sleep infinity'],
          {'ready': {'output': 'ready'}, 'env': {'SIZE': 'large'}}, {'nodes': 2},
          fuzz={'from': '2s', 'config': {'env': {'SIZE': ['large', 'small']}}})
    project.fails('fuzz', 's.yaml', '--runs', 32, '--shrink-time', 0)
    assert len(project.glob('findings/**/*.yaml')) == 1
