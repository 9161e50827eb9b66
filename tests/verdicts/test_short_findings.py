# SPDX-License-Identifier: Apache-2.0
"""A finding includes its scenario, wherever the two are, and whichever search has saved it."""
import shutil

import pytest

MODEL = '''always("%s", function(e) return e.event ~= "again", "work was repeated" end)
local again = event "again"
if disk.read() == config.mark then again() end
disk.write("x") disk.sync()
while sleep(700) do end
'''
SCENARIO = {'version': 2, 'duration': '6s', 'fuzz': {'faults': ['crash']},
            'cluster': {'process': 'model.lua', 'nodes': 1, 'config': {'mark': 'x'}}}
CRASH = {'timeline': [{'at': '3s', 'crash': 'n1', 'for': '1s'}]}
FIXED = {'cluster': SCENARIO['cluster'] | {'config': {'mark': 'y'}}}


def find(project, *words, **keys):
    project.write('sim/model.lua', MODEL % 'once')
    project.write('sim/s.yaml', SCENARIO | keys)
    project.fails('fuzz', 'sim/s.yaml', '--fail-fast', '--runs', 50, *words)
    [finding] = project.glob('findings/*.yaml')
    print(finding.read_text())
    return finding


@pytest.mark.parametrize('words', [[], ['--shard', '1/1']])
def test_it_can_move_within_the_project_and_to_another_machine(project, words):
    finding = find(project, *words)
    moved = project.write('tests/regressions/s.yaml', finding.read_text())
    outside = shutil.copy(finding, project.path.parent)
    project.path = project.path.rename(project.path.with_name('elsewhere'))
    for path in f'tests/regressions/{moved.name}', outside:
        project.write('sim/s.yaml', SCENARIO)
        project.fails('run', path, '--trace-dir', 'traces')
        project.write('sim/s.yaml', SCENARIO | FIXED)
        project.passes('run', path, '--strict')
    shutil.rmtree(project.path / 'sim')
    for trace in project.glob('*/*.jsonl'):
        project.passes('replay', trace)
    assert ('once violated' if words else "cannot find 'sim/s.yaml'") in project.exits(
        [1 if words else 65], 'run', outside)


def test_its_own_keys_win_and_later_checks_of_one_run_stay_behind(project):
    finding = find(project)
    project.write('sim/s.yaml', SCENARIO | FIXED | {
        'duration': '1s', 'expect': [{'by': '1s', 'event': 'crash', 'count': 7}]})
    project.passes('run', finding, '--strict')
    project.write('includer.yaml', {'include': str(finding), 'cluster': {'config': {'mark': 'x'}}})
    project.exits([1], 'run', 'includer.yaml')
    finding.write_text(finding.read_text() + 'cluster: {config: {mark: x}}\n')
    project.exits([1], 'run', finding)


def test_it_keeps_the_options_of_its_search(project):
    project.write('other.lua', MODEL % 'other')
    finding = find(project, '--with', 'mark=x', '--process', 'other.lua', **FIXED)
    assert 'other violated' in project.fails('run', finding)
    project.write('other.lua', (MODEL % 'other').replace('write("x")', 'write("z")'))
    project.passes('run', finding, '--strict')


def test_a_moved_bug_and_a_check_that_has_gone_idle_are_no_fix(project):
    project.write('model.lua', MODEL % 'once')
    project.write('s.yaml', SCENARIO | CRASH | {'always': ['once']})
    project.passes('shrink', 's.yaml', '-o', 'f.yaml')
    project.write('model.lua', (MODEL % 'once').replace('"again",', '"again" or e.at % 100 < 9,'))
    assert 'similar ones fail' in project.fails('run', 'f.yaml')
    project.write('model.lua', (MODEL % 'once').replace('return e.event', 'local _ = e.event'))
    assert 'no run around this finding exercised' in project.fails('run', 'f.yaml', '--strict')


def test_a_merge_notices_each_lost_finding_and_upholds_variants(project):
    rule = 'always("calm", function(e) return not (%s), "a fault" end) sleep(9000)'
    project.write('model.lua', rule % 'e.event == "crash" or e.event == "pause"')
    project.write('s.yaml', SCENARIO | {'fuzz': {'faults': ['crash', 'pause'], 'count': 1},
                                        'cluster': {'process': 'model.lua'}})
    project.fails('fuzz', 's.yaml', '--runs', 20, '--shard', '1/1', '-o', 'out')
    [finding], [variant] = project.glob('out/*.yaml'), project.glob('out/unshrunk/*.yaml')
    merge = ('fuzz', 's.yaml', '--runs', 0, '--merge', 'out')
    assert 'had findings' not in project.fails(*merge)
    finding.unlink()
    project.write('model.lua', rule % 'false')
    said = project.fails(*merge)
    assert "'out' has only 1 of 2" in said and 'a shard has seen it fail' in said
    assert 'did not show the failure either' in project.passes('run', variant, '--strict')


@pytest.mark.parametrize('name', ['limits', 'timeline', 'supervisor', 'expect', 'determinism'])
def test_the_name_of_a_property_decides_nothing(project, name):
    project.write('model.lua', MODEL % name)
    project.write('s.yaml', SCENARIO | CRASH)
    project.passes('shrink', 's.yaml', '-o', 'f.yaml')
    assert 'not show a bug' not in project.exits([1], 'fuzz', 's.yaml', '--runs', 2)
    assert 'excuses any like: work was repeated' in project.passes(
        'fuzz', 's.yaml', '--runs', 2, '--known', 'f.yaml')


def test_a_crash_point_that_does_not_repeat_is_no_bug(project):
    project.write('host/seen', '')
    project.write('a.sh', '''
        if [ -e /ran ] && [ "$(cat /host/seen)" != xx ]; then printf x >>/host/seen; exit 1; fi
        : >/ran; sync; exec sleep 99''')
    project.write('s.yaml', {'version': 2, 'duration': '5s', 'cluster': {
        'process': 'command', 'nodes': 1, 'config': {
            'run': ['sh', 'a.sh'], 'mounts': {'/host': {'host': 'host', 'writable': True}}}}})
    assert 'does not repeat' in project.exits([3], 'explore', 's.yaml')


def test_an_override_keeps_the_order_of_groups(project):
    script = 'sleep 2; [ -z "$BUG" ] && exec sleep 9'
    project.write('s.yaml', {'version': 2, 'duration': '5s', 'cluster': {
        'process': 'command', 'groups': {name: {'run': ['sh', '-c', script]} for name in 'ab'}}})
    project.fails('fuzz', 's.yaml', '--with', 'groups.b.env.BUG=1', '--runs', 1, '--shrink-time', 0)
    [finding] = project.glob('findings/*.yaml')
    assert 'sleep' not in finding.read_text()
    assert 'there are a, b' in project.exits([64], 'logs', finding, '--node', 'c')


def test_a_fix_may_leave_the_property_to_a_fault_that_shrinking_has_removed(project):
    project.write('model.lua', '''local work = event "work"
        always("owner", function(e) if e.event == "work" then return e[1], "stolen" end end)
        if disk.read() == config.mark then work(false) end
        disk.write("x") disk.sync() while receive() do work(true) end''')
    project.write('s.yaml', SCENARIO | {'always': ['owner'], 'timeline': [
        *CRASH['timeline'], {'at': '5s', 'command': 'work', 'to': 'n1'}]})
    project.passes('shrink', 's.yaml', '-o', 'f.yaml')
    project.fails('run', 'f.yaml')
    assert 'not checked: `owner`' in project.passes('run', 'f.yaml', '--strict', '--with', 'mark=y')
