# SPDX-License-Identifier: Apache-2.0
"""The page of JSON keys names what the reports contain, and nothing that muster never writes."""
import json
import re
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
PAGE = (ROOT / 'docs/reference/json-keys.md').read_text()
BY_NAME = {'numbers', 'exercised', 'costs'}  # their keys are names from other lists
SCENARIO = {'version': 2, 'duration': '20s', 'seeds': 1, 'cluster': {'nodes': 3},
            'timeline': [{'at': '10s', 'crash': 'leader'}]}
UNMET = {'expect': [{'by': '1ms', 'event': 'leader_elected'}]}
PROGRAM = {'version': 2, 'duration': '5s', 'seeds': 1, 'cluster': {
    'nodes': 1, 'process': 'command',
    'config': {'run': ['sh', '-c', 'mkdir lock && sync && sleep 9999']}}}


def keys_of(value):
    if isinstance(value, list):
        return set().union(*map(keys_of, value))
    if isinstance(value, dict):
        return set(value).union(*(keys_of(value[key]) for key in value.keys() - BY_NAME))
    return set()


def names_in(text):
    return {name for code in re.findall(r'`([\w.\[\]]+)`', text)
            for name in re.findall(r'\w+', code)}


@pytest.mark.parametrize(('command', 'scenario', 'options', 'sample'), [
    ('run', SCENARIO | UNMET, ['--stats', '--trace-dir', 'traces'], 'reproduce'),
    ('fuzz', SCENARIO, ['--runs', 5], 'effective'),
    pytest.param('fuzz', PROGRAM, ['--runs', 5], 'rate', marks=pytest.mark.ci),
    ('explore', SCENARIO | UNMET, ['--from', '10s', '--until', '10.001s'], 'reproduce'),
])
def test_every_key_of_a_report_is_documented(project, command, scenario, options, sample):
    project.write('x.yaml', scenario)
    project.exits((0, 1, 2), command, 'x.yaml', *options, '--json', 'report.json')
    keys = keys_of(json.loads(project.read('report.json')))
    section = PAGE.split(f'\n## `muster {command}`')[1].split('\n## ')[0]
    assert sample in keys
    assert keys - names_in(section) == set()


def test_every_documented_name_is_in_the_source():
    files = [*ROOT.glob('reports/*.c'), *ROOT.glob('tools/muster/**/*.c')]
    literals = set(re.findall(r'"(\w+)"', ''.join(file.read_text() for file in files)))
    assert names_in(PAGE) - literals == set()
