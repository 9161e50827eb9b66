# SPDX-License-Identifier: Apache-2.0
"""`often` and `without` choose the faults, and `faults` of 0.10.0 keeps its meaning."""
import json

import pytest

CLUSTER = {'version': 2, 'duration': '30s', 'cluster': {'nodes': 3}}


def search(project, file):
    """The kinds that a campaign has generated, with their counts."""
    project.passes('fuzz', file, '--runs', 40, '-j1', '--json', 'out.json')
    return json.loads(project.read('out.json'))['search']['faults']


def search_with(project, **lists):
    project.write('s.yaml', CLUSTER | {'fuzz': lists})
    return search(project, 's.yaml')


@pytest.mark.parametrize('old, new', [
    ({'faults': ['pause', 'crash']}, {'often': ['pause', 'crash'], 'without': ['others']}),
    ({'faults': ['pause', 'pause', 'link', 'slow'], 'without': ['slow']},
     {'often': ['pause', 'link'], 'without': ['others']}),
    ({'faults': ['pause', 'link'], 'often': ['link', 'slow']},
     {'often': ['pause', 'link', 'link', 'slow', 'slow'], 'without': ['others']})])
def test_the_old_list_gives_the_same_inputs(project, old, new):
    assert search_with(project, **old) == search_with(project, **new)


def test_only_a_fault_that_is_listed_twice_is_favored_without_the_others(project):
    kinds = ['pause', 'link', 'slow', 'partition']
    plain = search_with(project, often=kinds, without=['others'])
    assert plain != search_with(project, often=[*kinds, 'slow'], without=['others'])
    assert 'crash' in project.passes('fuzz', 's.yaml', '--left-out', '--runs', 40)


def test_an_including_file_overrides_the_old_list(project):
    expected = search_with(project, often=['pause', 'slow', 'slow'], without=['others'])
    project.write('base.yaml', CLUSTER | {'fuzz': {'faults': ['crash'], 'often': ['slow']}})
    project.write('s.yaml', {'include': 'base.yaml', 'fuzz': {'faults': ['pause']}})
    assert search(project, 's.yaml') == expected


def test_others_is_no_fault_to_add(project):
    project.write('s.yaml', CLUSTER | {'fuzz': {'often': ['others']}})
    assert "unknown fault 'others'" in project.exits([65], 'fuzz', 's.yaml')
