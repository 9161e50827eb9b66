# SPDX-License-Identifier: Apache-2.0
"""A finding stands for its symptom under its own kind of fault."""
import pytest

pytestmark = pytest.mark.ci

ITEMS = {'write': 'echo $ID >>items', 'read': 'touch items; cat items', 'clients': ['n1']}
FUZZ = 'fuzz', 's.yaml', '--shrink-time', 0, '--runs'


def store(project, run, faults, items=ITEMS):
    project.write('s.yaml', {
        'version': 2, 'duration': '6s', 'workload': items,
        'fuzz': {'from': '2s', 'faults': faults, 'try_checks': False},
        'cluster': {'process': 'command', 'nodes': 1, 'config': {'run': ['sh', '-c', run]}}})


@pytest.mark.parametrize('start, code', [(': >items; ', 1), ('', 0)])
def test_a_known_loss_of_power_does_not_excuse_a_loss_in_a_kill(project, start, code):
    store(project, start + 'exec sleep infinity', ['power_loss'])
    project.fails(*FUZZ, 1, '-o', 'known')
    project.passes(*FUZZ, 6, '--known', 'known')
    store(project, start + 'exec sleep infinity', ['crash'])
    project.exits([code], *FUZZ, 6, '--known', 'known')


@pytest.mark.parametrize('sync, code', [('; sync', 0), ('', 1)])
def test_a_known_loss_in_a_kill_does_not_hide_a_missing_sync(project, sync, code):
    """Any crash in the first three seconds loses all items. A later one needs a power failure."""
    run = 'test -e young && : >items; : >young; sync; sleep 3; rm young; sync; exec sleep infinity'
    items = {**ITEMS, 'write': ITEMS['write'] + sync}
    store(project, run, ['crash'], items)
    project.fails(*FUZZ, 4, '--fail-fast', '--skip-strategy', 'power_failure', '-o', 'known')
    assert all('disk: cached' in project.read(path) for path in project.glob('known/*.yaml'))
    store(project, run, ['power_loss'], items)
    assert 'known: ' in project.exits([code], *FUZZ, 8, '--known', 'known')


def test_the_search_around_a_kill_loses_no_power(project):
    """The fixed program still lacks a sync, which is another bug."""
    store(project, ': >items; exec sleep infinity', ['crash'])
    project.fails('fuzz', 's.yaml', '--runs', 6, '--fail-fast', '--skip-strategy', 'power_failure')
    [finding] = project.glob('findings/*.yaml')
    assert 'disk: cached' in project.read(finding)
    store(project, 'exec sleep infinity', ['crash'])
    project.passes('run', finding)
