# SPDX-License-Identifier: Apache-2.0
"""The patterns of the first inputs, so that each change of their order is deliberate.

After such a change, copy the lines that the failed tests print into input-order.txt."""
import json
import shutil

import pytest

from build_directory import ROOT

pytestmark = pytest.mark.ci

HERE = ROOT / 'tests/programs'
SERVER = ['perl', 'key_server.pl']
LOAD = {'write': {'method': 'PUT', 'url': 'http://app:3000/$ID', 'body': '$ID'},
        'read': {'url': 'http://app:3000/'}, 'clients': ['client'], 'every': '500ms'}
CLIENT = {'idle': True}
REPLICA = f'[ $MUSTER_INDEX != 1 ] || echo leading; exec {" ".join(SERVER)} greets=app1:3000'
SHAPES = {
    'lone': ({'app': {'run': ['sleep', '9999']}}, {}),
    'store': ({'app': {'run': SERVER, 'ready': {'port': 3000}}, 'client': CLIENT},
              {'workload': LOAD}),
    'prepared': ({'app': {'run': SERVER, 'ready': {'port': 3000}}, 'client': CLIENT},
                 {'workload': LOAD, 'prepare': [], 'duration': '9s'}),
    'client': ({'app': {'run': ['perl', 'redis_caller.pl']}}, {}),
    'workers': ({'app': {'run': ['perl', 'redis_caller.pl'], 'nodes': 2}}, {}),
    'cluster': ({'app': {'run': ['sh', '-c', REPLICA], 'nodes': 3, 'ready': {'port': 3000},
                         'leads': {'output': 'leading', 'overlap': 'any'}}, 'client': CLIENT},
                {'workload': {'commands': [{'on': 'client', 'run': {'url': 'app2:3000/'}}],
                              'every': '1s', 'concurrency': 1, 'timeout': '1s'}}),
}


@pytest.mark.parametrize('shape', SHAPES)
def test_the_first_inputs_are_as_recorded(project, shape):
    for name in 'key_server.pl', 'redis_caller.pl':
        shutil.copy(HERE / name, project.path)
    groups, keys = SHAPES[shape]
    project.write('s.yaml', {'version': 2, 'duration': '5s', 'fuzz': {'nodes': ['app']}, **keys,
                             'cluster': {'process': 'command', 'groups': groups}})
    project.passes('fuzz', 's.yaml', '--runs', 40, '--json', 'out.json')
    inputs = json.loads(project.read('out.json'))['first_inputs']
    print(*(f'{shape} {number} {name}' for number, name in enumerate(inputs, 1)), sep='\n')
    recorded = [line.split() for line in (HERE / 'input-order.txt').read_text().splitlines()]
    assert inputs == [words[2] for words in recorded if words[0] == shape]


def test_a_majority_that_must_work_gets_many_outages_early(project):
    project.write('s.yaml', {
        'version': 2, 'duration': '5s', 'tolerates': 1,
        'cluster': {'process': 'command', 'nodes': 3, 'config': {
            'run': ['sh', '-c', 'echo leading; exec sleep 9999'],
            'leads': {'output': 'leading', 'overlap': 'any'}}}})
    project.passes('fuzz', 's.yaml', '--runs', 30, '--json', 'out.json')
    assert json.loads(project.read('out.json'))['first_inputs'].count('moving_outage') >= 5
