# SPDX-License-Identifier: Apache-2.0
"""A printed time can be pasted into a scenario. A unit test covers all formats."""
import json

import jsonschema
import pytest

from build_directory import built


def scenario(time):
    return {'version': 2, 'duration': '9h', 'cluster': {
        'process': 'lua', 'nodes': 1, 'start': f'0 ms..{time}', 'script': 'sleep(1)'},
        'timeline': [{'at': time, 'for': time, 'pause': 'n1'}]}


def test_the_duration_of_a_summary_is_a_duration(project):
    keys = {'version': 2, 'cluster': {'nodes': 1}}
    assert '14m50s' in project.passes('run', project.write('s.yaml', keys | {'duration': '890s'}))
    assert '14m50s' in project.passes('run', project.write('s.yaml', keys | {'duration': '14m50s'}))


@pytest.mark.parametrize('time, is_valid', [
    ('14m50s', True), ('3h00m', True), ('1h02m03.5s', True), ('9.0 s', True), ('250 ms', True),
    ('7 µs', True), ('3 min', True), ('1m30', False), ('1m 30s', False), ('3 mins', False)])
def test_the_schema_agrees_with_the_loader(project, time, is_valid):
    schema = json.loads(project.passes('schema', 'scenario'))
    assert jsonschema.Draft7Validator(schema).is_valid(scenario(time)) == is_valid
    code, _ = project.muster('lint', project.write('s.yaml', scenario(time)))
    assert code == (0 if is_valid else 65)


def test_a_script_gets_such_a_time_in_milliseconds(project):
    project.write('s.yaml', """
        version: 2
        duration: 1s
        cluster:
          process: lua
          nodes: 1
          config: {ttl: 1m30s}
          script: assert(config.ttl == 90000) sleep(5000)
    """)
    project.passes('run', 's.yaml')


@pytest.mark.needs('musterctl')
@pytest.mark.parametrize('period, is_valid', [('1m30s', True), ('2d04h', True), ('1500ms', False)])
def test_the_period_of_a_job(project, period, is_valid):
    project.program = built('tools/musterctl')
    _, said = project.muster('once', '--api', project.path, 'job', period, '--', 'true')
    assert ('the period must be' not in said) == is_valid
