# SPDX-License-Identifier: Apache-2.0
"""What a campaign tries first, and what waits after a finding."""
import json
import shutil

import pytest

from build_directory import ROOT

pytestmark = pytest.mark.ci

# It passes each order on, and gives up after so many attempts, of which it makes two a second.
RELAY = r'''serve(sub { save($_[1], 1); 1 }) if $ARGV[0] eq 'serve';
    for (my $i = 0;; $i++, nap(0.3)) {
        my $tries = 0;
        until (ask($_, "PUT $i")) { ++$tries < $ARGV[0] or die "giving up\n"; nap(0.5) }
    }'''


def relay(project, attempts, **fuzz):
    shutil.copy(ROOT / 'tests/verdicts/Pair.pm', project.path)
    project.write('p.pl', "require './Pair.pm'; $_ = 'broker'; " + RELAY)
    project.write('s.yaml', {'version': 2, 'duration': '9s', 'fuzz': fuzz, 'cluster': {
        'process': 'command', 'groups': {
            'broker': {'run': ['perl', 'p.pl', 'serve'], 'ready': {'output': 'ready'}},
            'relay': {'run': ['perl', 'p.pl', str(attempts)], 'after': ['broker']}}}})


def fuzz(project, codes, runs, *words):
    said = project.exits(codes, 'fuzz', 's.yaml', '--runs', runs, '--shrink-time', 0, '--json',
                         'out.json', *words)
    report = json.loads(project.read('out.json'))
    [matrix] = report['search']['matrices']
    matrix['cells'] = {(row['label'], cell['column']): cell
                       for row in matrix['rows'] for cell in row['cells']}
    return said, report, matrix


def test_it_has_one_input_for_each_risk(project):
    relay(project, 9999)
    said, report, matrix = fuzz(project, [0], 5)
    assert report['first_inputs'] == [
        'reply_lost', 'request_lost', 'downtime', 'caller_killed', 'restart']
    assert 's: first pass: complete, so the likeliest' in said and matrix['first_pass_left'] == 0
    assert not any(label.startswith('broker: ') and cell['state'] == 'passed'
                   for (label, _), cell in matrix['cells'].items())


def test_the_summary_says_what_is_left_of_it(project):
    relay(project, 9999)
    assert 's: first pass: incomplete, with 5 of the 7 likeliest' in fuzz(project, [0], 2)[0]


def test_a_merge_knows_it_too(project):
    relay(project, 9999)
    for shard in 1, 2:
        fuzz(project, [0], 1, '--shard', f'{shard}/2', '-o', f'shards/{shard}')
    matrix = fuzz(project, [0], 0, '--merge', 'shards')[2]
    assert 0 < matrix['first_pass_left'] < matrix['first_pass'] == 7


def test_a_dependency_is_down_for_a_minute(project):
    relay(project, 100)
    said, _, matrix = fuzz(project, [1], 3)
    assert matrix['cells']['broker', 'downtime']['state'] == 'failed' and 'for: 60s' in said
    assert 'pause: broker' in said
    relay(project, 100, without=['long_outage'])
    fuzz(project, [0], 12)


def test_cells_that_would_repeat_a_finding_wait(project):
    """A long outage of the broker would only show again what a minute has shown."""
    inputs = {}
    for attempts in 9999, 100:
        relay(project, attempts, often=['isolation'])  # eight inputs are drawn before any result
        cells = fuzz(project, [0, 1], 20)[2]['cells']
        inputs[attempts] = cells['relay → broker', 'long_outage'].get('input')
    assert inputs[9999] and not inputs[100]


# ---- names of patterns ----

def test_a_pattern_can_be_excluded(project):
    relay(project, 9999, without=['reply_lost'])
    _, report, matrix = fuzz(project, [0], 2)
    assert report['first_inputs'] == ['request_lost', 'downtime']
    assert matrix['cells']['relay → broker:7000 PUT', 'reply_lost']['enable'] == (
        'remove reply_lost from `fuzz.without`')


def test_a_pattern_can_be_the_only_one(project):
    relay(project, 9999, often=['long_outage'], without=['others'])
    assert set(fuzz(project, [0], 3)[1]['first_inputs']) - {'baseline'} == {'long_outage'}


def test_a_list_that_suits_nothing_fails_a_strict_campaign(project):
    relay(project, 9999, often=['large_write'], without=['others'])
    assert 'no added fault had an effect' in fuzz(project, [1, 2], 2, '--strict')[0]


def test_a_pattern_that_is_asked_for_joins_the_first_pass(project):
    relay(project, 9999, often=['half_reply_stalled'])
    assert 'half_reply_stalled' in fuzz(project, [0], 6)[1]['first_inputs']


@pytest.mark.parametrize('keys, error', [
    ({'without': ['long_outages']}, "did you mean 'long_outage'"),
    ({'without': ['burst'], 'often': ['burst']}, "'without' excludes 'burst'")])
def test_wrong_names(project, keys, error):
    relay(project, 9999, **keys)
    assert error in project.exits([65], 'fuzz', 's.yaml')
