# SPDX-License-Identifier: Apache-2.0
"""Every command must fail each buggy program, and pass it once it is fixed. See README.md."""
import pytest

from program_pairs import header_of, pair_names

RUNS_TO_FIND = 300
SHRINK_TIME = '10m'  # never reached, so that a busy machine gets the same finding


def only_the_fuzzer_shrinks(header):
    """Shrinking takes minutes for these, and every command has the same shrinker."""
    return header.get('tier') == 'slow' and 'no fuzz' not in header


def for_each_pair(command, is_slow=lambda header: False, unless=lambda header: False):
    def marks(header):
        if is_slow(header) or (header.get('tier') == 'slow' and command != 'run'):
            return [pytest.mark.slow]
        is_quick = header.get('tier') == 'default' and command in ('run', 'fuzz')
        return [] if is_quick else [pytest.mark.ci]

    return pytest.mark.parametrize('pair', [
        pytest.param(name, marks=marks(header_of(name)))
        for name in pair_names()
        if f'no {command}' not in header_of(name) and not unless(header_of(name))], indirect=True)


@for_each_pair('run')
def test_run(pair):
    pair.passes('run', 'scenario.yaml')
    pair.fix_and_compare('faults.yaml')


@for_each_pair('fuzz')
def test_fuzz_and_shrink(pair):
    """The fixed program gets the finding's own search, and the fuzzer's first tours of faults."""
    pair.fails('fuzz', 'scenario.yaml', '--first', '--runs', RUNS_TO_FIND,
               '--shrink-time', SHRINK_TIME)
    pair.fix_and_compare('findings/*.yaml')
    pair.passes('fuzz', 'scenario.yaml', '--first', '--runs', 16, '--shrink-time', 0)


@for_each_pair('explore')
def test_explore(pair):
    pair.fails('explore', 'scenario.yaml')
    pair.fix()
    pair.passes('explore', 'scenario.yaml')


@for_each_pair('shrink', is_slow=lambda header: 'no fuzz' not in header and 'tier' not in header,
               unless=only_the_fuzzer_shrinks)
def test_shrink_a_timeline(pair):
    pair.passes('shrink', 'faults.yaml', '--time', SHRINK_TIME, '-o', 'shrunk.yaml')
    pair.fix_and_compare('shrunk.yaml')


@for_each_pair('explore', is_slow=lambda header: True, unless=only_the_fuzzer_shrinks)
def test_shrink_a_crash_point(pair):
    pair.fails('explore', 'scenario.yaml', '-o', 'point.yaml')
    pair.passes('shrink', 'point.yaml', '--time', SHRINK_TIME, '-o', 'shrunk.yaml')
    pair.fix_and_compare('shrunk.yaml')
