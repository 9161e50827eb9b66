# SPDX-License-Identifier: Apache-2.0
"""A finding stands for its symptom under its own kind of fault."""
import pytest

pytestmark = pytest.mark.ci

ITEMS = {'write': 'echo $ID >>items', 'read': 'touch items; cat items', 'clients': ['n1']}
FUZZ = 'fuzz', 's.yaml', '--shrink-time', 0, '--runs'


def store(project, run, faults):
    project.write('s.yaml', {
        'version': 2, 'duration': '6s', 'workload': ITEMS,
        'fuzz': {'from': '2s', 'faults': faults, 'try_checks': False},
        'cluster': {'process': 'command', 'nodes': 1, 'config': {'run': ['sh', '-c', run]}}})


@pytest.mark.parametrize('start, code', [(': >items; ', 1), ('', 0)])
def test_a_known_loss_of_power_does_not_excuse_a_loss_in_a_kill(project, start, code):
    store(project, start + 'exec sleep infinity', ['power_loss'])
    project.fails(*FUZZ, 1, '-o', 'known')
    project.passes(*FUZZ, 6, '--known', 'known')
    store(project, start + 'exec sleep infinity', ['crash'])
    project.exits([code], *FUZZ, 6, '--known', 'known')


def test_the_search_around_a_kill_loses_no_power(project):
    """The fixed program still lacks a sync, which is another bug."""
    store(project, ': >items; exec sleep infinity', ['crash'])
    project.fails('fuzz', 's.yaml', '--runs', 6, '--fail-fast', '--skip-strategy', 'power_failure')
    [finding] = project.glob('findings/*.yaml')
    assert 'disk: cached' in project.read(finding)
    store(project, 'exec sleep infinity', ['crash'])
    project.passes('run', finding)
