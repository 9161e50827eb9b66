# SPDX-License-Identifier: Apache-2.0
"""The table of faults agrees with the loader and with the fuzzer."""
import json
import re
from pathlib import Path

import pytest

VARIANTS = {'kill': 'crash', 'power_loss': 'crash', 'new_address': 'crash'}
PROGRAMS = 'cluster: {process: command, nodes: 2, config: {run: [sleep, "99"]}}'
MUSTERD = 'cluster: {process: muster, nodes: 3}'
FULL_MUSTERD = MUSTERD[:-1] + ', config: {work_items: 4, orchestrator: enhanced}}'
NEED_MORE = {'request', 'tell', 'command', 'target', 'target_unfenced', 'program'}


@pytest.fixture
def table(project):
    lines = project.passes('list', '--faults').splitlines()
    return {name: cells for name, _, *cells in (re.split('  +', line) for line in lines)}


def write(project, cluster, more=''):
    return project.write('s.yaml', f'version: 2\nduration: 20s\n{cluster}\n{more}\n')


def test_it_has_every_kind(table):
    header = (Path(__file__).parents[2] / 'sim/fault_kinds.h').read_text()
    assert {*table, 'none'} == {*re.findall(r'X\(\w+, "(\w+)"\)', header), *VARIANTS}


@pytest.mark.parametrize('column, cluster', [(0, PROGRAMS), (1, MUSTERD)])
def test_its_defaults_are_the_fuzzers(project, table, column, cluster):
    said = project.passes('fuzz', write(project, cluster), '--left-out', '--runs', 0)
    left_out = set(' '.join(re.findall(r'leaves out (.*?) \(', said)).split())
    for name, cells in table.items():
        if name not in {*VARIANTS, 'command', 'no_reply'} and cells[column] != 'no':
            assert (cells[column] == 'yes') == (name not in left_out), name


@pytest.mark.ci
def test_each_entry_is_valid_and_of_its_kind(project, table):
    without_effect = set()
    for name, (_, musterd, entry, _) in table.items():
        entry = entry if entry.startswith('{when') else '{at: 5s, ' + entry[1:]
        assert entry in project.passes('explain', name)
        if name in NEED_MORE:
            continue
        file = write(project, PROGRAMS if musterd == '-' else FULL_MUSTERD,
                     f'store: {{replicas: 1}}\ntimeline: [{entry}]')
        project.exits([0, 1, 2], 'run', file, '--seed', 1, '--coverage', name + '.json')
        tried = json.loads(project.read(name + '.json'))['tried']
        assert tried in ([], [VARIANTS.get(name, name)])
        without_effect |= set() if tried else {name}
    assert len(without_effect) < len(table) / 2, without_effect
