# SPDX-License-Identifier: Apache-2.0
"""A failure prints its entry for `allow`, and that entry allows this failure and no other."""
import re

import pytest

IDLE = 'echo up; exec sleep 9999'
ONCE = f'[ -e /ran ] && {{ {IDLE}; }}; : >/ran; sync; echo up; ulimit -c 0; sleep 1; '
COUNT = 'echo >>/tmp/%s; [ $(($(wc -l </tmp/%s) %% 4)) = 1 ]'
QUEUE = '''
    local items = {}
    while true do
      local op = workload.next()
      if op.f == "enqueue" then items[#items + 1] = op.value workload.ok(op)
      elseif op.f == "dequeue" then workload.ok(op, #items > 9 and table.remove(items) or nil)
      else local all = items items = {} %s workload.ok(op, all) end
    end'''
BUGS = {'lost_items': 'table.remove(all, 1)', 'duplicate_items': 'all[#all + 1] = all[#all]',
        'unexpected_items': 'all[#all + 1] = 999999'}


def programs(a=IDLE, b=IDLE, config=None, **keys):
    groups = {name: {'run': ['sh', '-c', script], 'ready': {'output': 'up'}, **(config or {})}
              for name, script in (('a', a), ('b', b))}
    return {'version': 2, 'duration': '4s', 'cluster': {'process': 'command', 'groups': groups},
            **keys}


def commands(*scripts, **more):
    return {'commands': [{'on': 'a', 'run': ['sh', '-c', script], 'every': '200ms',
                          'concurrency': 1, **more} for script in scripts]}


def restarted(a, b=IDLE):
    return programs(ONCE + a, b if b == IDLE else ONCE + b, {'restart': 'always'})


def child(signal):
    return f'echo up; ulimit -c 0; sleep 1; perl -e "kill {signal} => \\$\\$"; exec sleep 9999'


def broken_by_restart(*scripts, **more):
    return programs(f'[ -e /ran ] && : >/ill; : >/ran; sync; {IDLE}', recovery='20s',
                    workload=commands(*scripts, **more),
                    timeline=[{'at': '2s', 'crash': 'a', 'for': '100ms'}])


def queue(*bugs, **keys):
    script = QUEUE % ' '.join(code for bug, code in BUGS.items() if bug in bugs)
    return {'version': 2, 'duration': '3s', 'workload': {'model': 'queue', 'clients': 'all'},
            'cluster': {'process': 'lua', 'nodes': 1, 'script': script}, **keys}


def run(project, scenario, allow=''):
    project.write('s.yaml', scenario)
    project.write('s.yaml', project.read('s.yaml') + allow)
    code, output = project.muster('run', 's.yaml')
    return code, ' '.join(output.split())


ABORT = '''echo "it's lease (no. 7) of \\$1"; kill -ABRT $$'''
ASSERT = """echo 'a: a.c:3: f: Assertion `%s'"' failed."; kill -ABRT $$"""
ILL, SILLY = '[ ! -e /ill ]', 'no-such-program; :'
RARE_WRITES = {'write': COUNT % ('n', 'n') + ' && echo $ID >>/tmp/ids', 'read': 'cat /tmp/ids',
               'clients': 'a', 'every': '100ms'}
# The reason, a scenario with that failure, and some that have a similar one.
CASES = {
    'abort': ('aborted', restarted(ABORT), restarted(ABORT, ABORT),
              restarted('echo other; kill -ABRT $$')),
    'silent abort': ('aborted', restarted('sleep 1; kill -ABRT $$'), restarted('kill -SEGV $$')),
    'assertion': ('aborted', restarted(ASSERT % 'n > 0'), restarted(ASSERT % 'p')),
    'child': ('child_crash', programs(child('SEGV')), programs(child('SEGV'), child('SEGV')),
              programs(child('BUS'))),
    'command': ('requests_fail', broken_by_restart(ILL, ':'), broken_by_restart(ILL, ILL)),
    'rare command': ('mostly_fails', programs(workload=commands(COUNT % ('n', 'n'))),
                     programs(workload=commands(COUNT % ('n', 'n'), COUNT % ('m', 'm')))),
    'rare write': ('mostly_fails', programs(workload=RARE_WRITES),
                   programs(workload=RARE_WRITES | commands(COUNT % ('m', 'm')))),
    'script': ('error_replies', programs(workload=commands(SILLY)),
               programs(workload=commands(SILLY), **{'finally': [{'run': ['sh', '-c', SILLY]}]})),
    **{bug: (bug, queue(bug), *(queue(bug, other) for other in BUGS if other != bug))
       for bug in BUGS},
}


@pytest.mark.ci
@pytest.mark.parametrize('case', CASES)
def test_the_printed_entry_allows_this_failure_and_no_other(project, case):
    reason, scenario, *others = CASES[case]
    code, said = run(project, scenario)
    entry = re.search(r'to allow it, add `(allow: \[\{reason: (\w+).*?\}\])`', said)
    assert code in (1, 2) and entry[2] == reason
    assert run(project, scenario, entry[1])[0] == 0
    for other in others:
        assert run(project, other, entry[1])[0] in (1, 2)


def test_a_long_error_does_not_cut_the_entry(project):
    said = run(project, restarted(f'echo error: {"long " * 90}; kill -ABRT $$'))[1]
    assert run(project, restarted(f'echo error: {"long " * 90}; kill -ABRT $$'),
               re.search(r'`(allow: .*?\}\])`', said)[1])[0] == 0


def test_an_entry_may_name_a_command_by_its_text_and_its_node(project):
    scenario = programs(workload=commands(SILLY))
    for keys, code in ('about: no-such', 0), ('of: a', 0), ('of: b', 2), ('about: curl', 2):
        assert run(project, scenario, f'allow: [{{reason: error_replies, {keys}}}]')[0] == code


def test_the_entries_of_includes_and_old_keys_add_up(project):
    project.write('base.inc.yaml', 'allow: [{reason: child_crash, about: SIGSEGV}]\n'
                  'cluster: {groups: {b: {child_crash: ignore}}}')
    both = programs(child('SEGV').replace('exec sleep 9999', child('BUS')), child('ILL'),
                    include='base.inc.yaml')
    assert 'SIGBUS' in run(project, both)[1]
    assert run(project, both, 'allow: [{reason: child_crash, about: SIGBUS}]')[0] == 0


@pytest.mark.parametrize('entry, error', [
    ('{reason: throwin}', "did you mean 'throwing'"),
    ('{reason: two_leaders}', "'two_leaders' cannot be allowed"),
    ('{of: a}', 'reason'),
    ('throwing', 'a mapping such as'),
    ('{reason: throwing, of: ghost}', "unknown node or group 'ghost'"),
    ('{reason: throwing, of: nodes}', "unknown node or group 'nodes'"),
    ("{reason: throwing, about: '('}", 'not a valid regular expression'),
    ('{reason: lost_items, of: a}', 'about the whole history')])
def test_a_bad_entry_is_refused(project, entry, error):
    code, said = run(project, programs(), f'allow: [{entry}]')
    assert code == 65 and error in said


def test_an_entry_that_cannot_apply_gets_a_warning(project):
    assert 'no effect on a model' in run(project, queue(), 'allow: [{reason: throwing}]')[1]


def test_naming_a_rule_turns_no_other_off(project):
    named = queue('duplicate_items', always=['no_lost_items'])
    assert 'no_duplicate_items' in run(project, named)[1] and run(project, named)[0] == 1
    assert run(project, named, 'allow: [{reason: lost_items}]')[0] == 65


def test_older_files_keep_their_choice_of_rules(project):
    named = queue('duplicate_items', always=['no_lost_items'])
    assert run(project, named | {'version': 1})[0] == 0
    finding = {'scenario': 's', 'property': 'no_lost_items', 'message': 'm', 'search_runs': 0}
    assert run(project, named | {'finding': finding})[0] == 0
    assert run(project, named | {'finding': finding | {'format': 6}})[0] == 1


@pytest.mark.ci
def test_an_old_waiver_covers_only_its_own_group_or_command(project):
    scenario = broken_by_restart(ILL, ILL)
    for index, code in (0, 2), (1, 0):
        scenario['workload']['commands'][index]['may_fail'] = True
        assert run(project, scenario)[0] == code
    scenario = restarted(ABORT, ABORT)
    for group, code in ('a', 1), ('b', 0):
        scenario['cluster']['groups'][group]['may_abort'] = 'lease'
        assert run(project, scenario)[0] == code
