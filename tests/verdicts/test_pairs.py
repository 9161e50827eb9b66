# SPDX-License-Identifier: Apache-2.0
"""Every command must fail each buggy program, and pass it once it is fixed. See README.md."""
import re

import pytest

from program_pairs import header_of, pair_names

RUNS_TO_FIND = 300
SHRINK_TIME = '10m'  # never reached, so that a busy machine gets the same finding


def pairs_for(command):
    return [name for name in pair_names() if f'no {command}' not in header_of(name)]


def is_slow(name):
    return header_of(name).get('tier') == 'slow'


def over(names, part_of):
    """`part_of` gives the part of the tests that a pair is in."""
    return pytest.mark.parametrize('pair', [
        pytest.param(name, marks=[] if part == 'short' else getattr(pytest.mark, part))
        for name, part in zip(names, map(part_of, names))], indirect=True)


def usual_part(name):
    return 'short' if header_of(name).get('tier') == 'default' else 'ci'


def one_for_each_property(names):
    """Every command has the same shrinker, so only the fuzzer shrinks each of its findings."""
    unfuzzed = [name for name in names if name not in pairs_for('fuzz')]
    by_property = {re.match(r'\w+', header_of(name)['failure'])[0]: name
                   for name in names if not is_slow(name) and name not in unfuzzed}
    return sorted([*unfuzzed, *by_property.values()])


def fuzz_and_fix(pair, shrink_time):
    """The fixed program gets the finding's own search, and the fuzzer's first tours of faults."""
    pair.fails('fuzz', 'scenario.yaml', '--fail-fast', '--runs', RUNS_TO_FIND,
               '--shrink-time', shrink_time)
    pair.fix_and_compare('findings/*.yaml')
    pair.passes('fuzz', 'scenario.yaml', '--fail-fast', '--runs', 16, '--shrink-time', 0)


@over(pairs_for('run'), usual_part)
def test_run(pair):
    pair.passes('run', 'scenario.yaml')
    pair.fix_and_compare('faults.yaml')


@over(pairs_for('fuzz'), lambda name: 'release' if is_slow(name) else usual_part(name))
def test_fuzz_and_shrink(pair):
    fuzz_and_fix(pair, SHRINK_TIME)


@over(list(filter(is_slow, pairs_for('fuzz'))), lambda name: 'slow')
def test_fuzz(pair):
    """Shrinking takes minutes for these, so the full check has only their verdicts."""
    fuzz_and_fix(pair, 0)


@over(pairs_for('explore'), lambda name: 'release' if is_slow(name) else 'ci')
def test_explore(pair):
    pair.fails('explore', 'scenario.yaml')
    pair.fix()
    pair.passes('explore', 'scenario.yaml')


@over(one_for_each_property(pairs_for('shrink')), lambda name: 'slow')
def test_shrink_a_timeline(pair):
    pair.passes('shrink', 'faults.yaml', '--time', SHRINK_TIME, '-o', 'shrunk.yaml')
    pair.fix_and_compare('shrunk.yaml')


@over(one_for_each_property(pairs_for('explore')), lambda name: 'slow')
def test_shrink_a_crash_point(pair):
    pair.fails('explore', 'scenario.yaml', '-o', 'point.yaml')
    pair.passes('shrink', 'point.yaml', '--time', SHRINK_TIME, '-o', 'shrunk.yaml')
    pair.fix_and_compare('shrunk.yaml')
