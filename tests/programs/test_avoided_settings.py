# SPDX-License-Identifier: Apache-2.0
"""A value of `fuzz.config` that fails during start-up is a finding, and wastes few inputs."""
import json

import pytest

pytestmark = pytest.mark.ci


def write(project, fails_if, varied, then=''):
    script = f'echo ready; {fails_if} && echo bad setting && exit 1; {then} exec sleep infinity'
    project.write('s.yaml', {
        'version': 2, 'duration': '9s', 'fuzz': {'from': '2s', 'config': {'env': varied}},
        'cluster': {'process': 'command', 'nodes': 2, 'config': {
            'run': ['sh', '-c', script], 'ready': {'output': 'ready'},
            'env': {'SIZE': 'large', 'MODE': 'a', 'SLOTS': 500}}}})


def fuzz(project, runs, *more):
    project.fails('fuzz', 's.yaml', '--runs', runs, '--shrink-time', 0, '--json', 'j', *more)
    report = json.loads(project.read('j'))
    assert any('bad setting' in finding['text'] for finding in report['findings'])
    return report


def test_rest_of_the_group_gets_other_settings(project):
    write(project, '[ $SIZE = small ]', {'SIZE': ['large', 'small']})
    assert fuzz(project, 8, '--skip-strategy', 'avoidance')['failed'] >= 4
    assert fuzz(project, 8)['failed'] <= 2


@pytest.mark.parametrize('fails_if, varied', [
    ('[ $SIZE = small ]', {'SIZE': ['large', 'small']}),
    ('[ $SLOTS -lt 32 ]', {'SLOTS': '1..1000'})], ids=['list', 'range'])
def test_later_inputs_avoid_it_with_any_number_of_jobs(project, fails_if, varied):
    write(project, fails_if, varied)
    one, three = (fuzz(project, 48, '--jobs', jobs) for jobs in (1, 3))
    assert one['failed'] <= 8
    assert one['strategies'] == three['strategies']


def test_values_that_only_accompany_it_are_still_searched(project):
    crash = ('[ -e $MUSTER_STATE/on ] && echo cannot restart in $MODE && exit 1;'
             'touch $MUSTER_STATE/on; sync;')
    write(project, '[ $SIZE = small ]', {'SIZE': ['large', 'small'], 'MODE': ['a', 'b']}, crash)
    said = ' '.join(finding['text'] for finding in fuzz(project, 48)['findings'])
    assert 'restart in a' in said and 'restart in b' in said


def test_campaign_goes_on_if_every_value_fails(project):
    write(project, '[ $SIZE != large ]', {'SIZE': ['small', 'tiny']})
    report = fuzz(project, 24, '--jobs', 2)
    assert report['runs'] == 24 and report['failed'] > 12
