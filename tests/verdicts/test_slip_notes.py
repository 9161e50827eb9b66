# SPDX-License-Identifier: Apache-2.0
"""Slips that leave a check without effect get a note, which changes no exit code."""
import re

import pytest

from build_directory import ROOT

FORBIDS = {'events': {'corrupt': 'index is corrupt'}}
SILENT = "note: .*group 'db' printed nothing"
MISPLACED = "note: .*group 'app' printed a line that matches `events.corrupt`.*for group 'db'"


def program(script):
    return {'run': ['sh', '-c', script + '; exec sleep 99']}


def write(project, groups, **keys):
    return project.write('s.yaml', {'version': 2, 'duration': '3s', **keys,
                                    'cluster': {'process': 'command', 'groups': groups}})


def says(project, note, *command):
    said = project.passes(*(command or ['run']), '--strict', 's.yaml')
    return bool(re.search(note, ' '.join(said.split())))


def test_the_example_of_never_survives_a_search(project):
    page = (ROOT / 'docs/reference/scenario-keys.md').read_text()
    name, = re.findall(r'(?m)^\| `never` \|[^|]*`\[(\w+)]`', page)
    write(project, {'db': program('echo up') | FORBIDS}, never=[name],
          fuzz={'faults': ['crash']})
    project.passes('fuzz', 's.yaml', '--runs', 4)


@pytest.mark.parametrize('cluster, error', [
    ({'process': 'comand'}, "unknown process 'comand'"), ({'proces': 'command'}, "'proces'"),
    ({'nodes': 1}, "'stretch' needs")])
def test_stretch_is_not_blamed_for_a_misspelled_process(project, cluster, error):
    project.write('s.yaml', {'version': 2, 'duration': '3s', 'stretch': {'at': '1s', 'by': '1m'},
                             'cluster': cluster})
    assert error in project.exits([65], 'run', 's.yaml').splitlines()[0]
