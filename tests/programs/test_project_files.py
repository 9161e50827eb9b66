# SPDX-License-Identifier: Apache-2.0
"""A run writes the project's files only if its scenario says so, under either clock."""
import pytest

RUN = ['sh', '-c', 'echo new >data; sleep 99']


@pytest.mark.parametrize('version, keys, options, code, result', [
    (2, {}, [], 0, 'old'),
    (2, {}, ['--clock', 'real'], 65, 'old'),
    (2, {'time': 'real'}, [], 65, 'old'),
    (2, {'time': 'real', 'root': None}, [], 65, 'old'),
    (2, {'time': 'real'}, ['--clock', 'virtual'], 0, 'old'),
    (2, {'time': 'real', 'root': 'shared'}, [], 0, 'new'),
    (2, {}, ['--clock', 'real', '--with', 'root=shared'], 0, 'new'),
    (1, {}, [], 0, 'new')])
def test_only_a_shared_root_is_written(project, version, keys, options, code, result):
    project.write('data', 'old\n')
    project.write('s.yaml', {'version': version, 'duration': '1s', 'cluster': {
        'process': 'command', 'nodes': 1, 'config': {'run': RUN} | keys}})
    output = project.exits([code], 'run', 's.yaml', '--seed', 1, *options)
    assert project.read('data') == result + '\n' and ("'root: shared'" in output) == (code == 65)
