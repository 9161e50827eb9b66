# SPDX-License-Identifier: Apache-2.0
"""Actions that change health, the selector `subject`, settling, and the summary of a recovery."""
import json
import re

import pytest

from build_directory import BUILD, ROOT, built
from policy_program import build_simulator

GUIDE = ROOT / 'examples/policy/drain.yaml'
FIXED = re.sub('.*BUG.*\n', '', (ROOT / 'examples/policy/drain.c').read_text())
REPAIR = ROOT / 'scenarios/policy/repair.inc.yaml'
HANGS = ('if (m->last.running)', 'if (m->last.running || m->last.result == MUSTER_RESULT_UNKNOWN)')
TRUSTS_TIMEOUTS = ('== MUSTER_RESULT_SUCCESS;',
                   '== MUSTER_RESULT_SUCCESS || m->last.result == MUSTER_RESULT_TIMED_OUT;')
SEED = 3  # n3 does not lead, so n2 is repaired first
LOST_UNDRAIN = {'when': 'target_started', 'action': 'undrain', 'subject': 'n3', 'crash': 'leader',
                'for': '20s'}


def compiles(test):
    return pytest.mark.ci(pytest.mark.uninstrumented('b_sanitize', 'b_coverage')(test))


def use_policy(project, old='', new=''):
    """The guide's repaired policy, with one replacement."""
    assert old in FIXED
    project.program = build_simulator(BUILD, project.path / 'sim', 'drain', FIXED.replace(old, new))


def extend(project, base, *timeline, **keys):
    """Adds to a scenario, without its expectations."""
    text = re.sub(r'expect:\n(  - .*\n)+', '', base.read_text())
    project.write('base.yaml', text.replace('include: ', f'include: {base.parent}/'))
    return project.write('s.yaml', {'include': 'base.yaml', 'seeds': SEED,
                                    'timeline': timeline, **keys})


def flat(output):
    return ' '.join(output.split())


def records(project, path, kind, seed=1):
    project.passes('run', path, '--strict', '--seed', seed, '--trace-dir', f't{seed}')
    lines = map(json.loads, project.read(*project.glob(f't{seed}/*.jsonl')).splitlines())
    return [line for line in lines if line.get('k') == kind]


def health_changes(project, target, seed=1):
    """Of one action at 20 s that takes 4 s: the second of each change, and the new status."""
    path = project.write('s.yaml', {
        'version': 2, 'duration': '60s', 'cluster': {'nodes': 3},
        'targets': {'t': {'runs': 'default', 'takes': '4s', **target}},
        'timeline': [{'at': '20s', 'trigger': 'safe_mode'}]})
    return [(r['t'] // 10**9, re.search(r'system=(\w+)', json.dumps(r))[1])
            for r in records(project, path, 'health_set', seed)]


@pytest.mark.parametrize('target, changes', [
    ({}, []),
    ({'harms': 'subject'}, [(20, 'FAILED'), (24, 'HEALTHY')]),
    ({'harms': 'subject', 'recovers_in': '9s', 'heals': 'subject'},
     [(20, 'FAILED'), (24, 'FAILED'), (33, 'HEALTHY')]),
    ({'harms': 'subject', 'result': 'hang'}, [(20, 'FAILED'), (24, 'HEALTHY')]),
    ({'sets': {'system': 'DEGRADED'}}, [(24, 'DEGRADED')]),
    ({'sets': {'system': 'DEGRADED'}, 'result': 'fail'}, [])])
def test_action_changes_the_health_of_its_subject(project, target, changes):
    assert health_changes(project, target) == changes


def test_recovery_time_is_sampled(project):
    target = {'harms': 'subject', 'recovers_in': '5s..25s'}
    ends = {health_changes(project, target, seed)[-1][0] for seed in range(1, 6)}
    assert len(ends) > 1 and all(29 <= end <= 49 for end in ends)


def test_recovery_time_needs_harm(project):
    path = extend(project, REPAIR, {'at': '1s', 'target': 'balancer', 'recovers_in': '1s'})
    assert "needs 'harms: subject'" in project.exits((65,), 'run', path)


def test_subject_is_that_of_the_firing_action_or_else_the_latest(project):
    project.passes('run', extend(
        project, REPAIR,
        {'at': '70s', 'health': {'n3': {'system': 'FAILED'}}},
        {'when': 'target_started', 'then': '60s', 'pause': 'subject', 'for': '1s'},
        {'at': '120s', 'crash': 'subject', 'for': '1s'},
        expect=[{'event': 'pause', 'of': 'n2'}, {'event': 'crash', 'of': 'n3'}]))
    early = extend(project, REPAIR, {'at': '20s', 'crash': 'subject'})
    assert 'nothing matches' in project.fails('run', early)


@pytest.fixture
def guide(project):
    project.program = built('tests/musterd/policy/policy_sim')
    return project


def test_restart_storm_fails(guide):
    path = extend(guide, GUIDE, {'at': '60s', 'health': {'n3': {'healthy': True}}},
                  targets={'machines': {'recovers_in': '30s'}})
    assert re.search('still acts .* most recently restart for n2', flat(guide.fails('run', path)))


def test_run_waits_for_unfinished_work(guide):
    guide.passes('run', '--strict',
                 extend(guide, GUIDE, duration='55s', eventually=['policy_settles']))


@pytest.mark.parametrize('fault, reason', [
    ({'pause_recovery': True}, 'recovery stays paused'), ({'crash': 'n2'}, 'n2 stays down'),
    ({'target': 'balancer', 'result': 'fail'}, 'a target stays broken'),
    ({'target': 'balancer', 'takes': '1h'}, 'a target stays broken'),
    ({'partition': [['n2'], ['store']]}, 'a fault is still in effect'),
    ({'health': {'n2': {'system': 'DEGRADED'}}}, 'n2 stays unhealthy; unfinished work: n2.dr')])
def test_fault_that_never_ends_excuses_the_policy(guide, fault, reason):
    entry = {'when': 'target_ended', 'action': 'restart', 'then': '1ms', **fault}
    output = guide.passes('run', extend(guide, GUIDE, entry))
    assert f'not checked: `policy_settles`, because {reason}' in flat(output)
    named = extend(guide, GUIDE, entry, eventually=['policy_settles'])
    assert f'could not be checked: {reason}' in flat(guide.fails('run', named))


def test_fuzzer_counts_the_runs_that_settled(guide):
    assert re.search(r'policy_settles [1-9]', guide.passes('fuzz', GUIDE, '--runs', 5, '-v'))


def test_last_line_of_a_failed_campaign_says_so(guide):
    path = extend(guide, GUIDE, expect=[{'event': 'target_started', 'count': 99}])
    assert 'but FAILED' in guide.fails('fuzz', path, '--runs', 2).splitlines()[-1]


# It restarts n2 `times` times, 50 s apart. No setting or state shows that timer.
SLOW = """
#include "core/recovery/policy.h"
struct count { uint32_t n; };
static void decide(struct muster_situation *s)
{
    const struct count *limit = s->settings;
    struct count *done = s->state;
    if (done->n < limit->n && (done->n == 0 || s->members[1].last.ago > 50 * MUSTER_SECOND))
        done->n += muster_policy_request(s, 0, 1, "due");
}
const struct muster_policy slow_policy = {
    .name = "slow", .decide = decide, .actions = (const char *const[]){"restart", NULL},
    .settings = (const struct muster_field[]){FIELD("times", NUMBER, "x", INTO(count, n)), {0}},
    .state = (const struct muster_field[]){FIELD("done", NUMBER, "x", INTO(count, n)), {0}},
    .unfinished = (const char *const[]){NULL}};
"""


@compiles
@pytest.mark.parametrize('faults', [
    [], [{'at': '30s', 'health': {'n1': {'system': 'DEGRADED'}}}], [{'at': '30s', 'crash': 'n3'}]])
def test_slow_repeat_fails_only_if_it_is_endless(project, faults):
    def scenario(times):
        config = {'policy': {'name': 'slow', 'times': times}, 'poll_interval': '2s',
                  'cooldowns': {'restart': '1s'}}
        return project.write('s.yaml', {
            'version': 2, 'duration': '110s', 'timeline': faults,
            'cluster': {'config': config, 'configs': {'w': {'nodes': ['n3'], 'witness': True}}},
            'targets': {'t': {'runs': 'restart', 'takes': '1s', 'harms': 'subject'}}})

    project.program = build_simulator(BUILD, project.path / 'sim', 'slow', SLOW)
    assert 'still acts' in project.fails('run', scenario(1000))
    assert 'policy_settles' not in project.passes('run', '--strict', scenario(7))


def test_output_says_that_settling_is_not_checked(guide):
    output = guide.passes('run', guide.write('s.yaml', {
        'version': 2, 'duration': '30s', 'cluster': {'config': {'policy': {'name': 'budget'}}}}))
    assert '`policy_settles`, because the policy does not declare' in flat(output)


@compiles
def test_hanging_policy_fails_unless_recovery_is_waived(project):
    use_policy(project, *HANGS)
    output = project.fails('run', extend(project, GUIDE, LOST_UNDRAIN))
    assert 'unfinished work (n3.drained)' in flat(output)
    output = project.passes('run', extend(project, GUIDE, LOST_UNDRAIN, recovery=False))
    assert '`policy_settles`' in output
    repaired = extend(project, GUIDE, LOST_UNDRAIN,
                      {'at': '50s', 'target': 'machines', 'result': 'success'},
                      targets={'machines': {'result': 'fail'}})
    assert 'unfinished work (n3.drained)' in flat(project.fails('run', repaired))


@compiles
@pytest.mark.parametrize('item, problem', [('draned', 'not in'), ('drained=1', 'only a WORD')])
def test_wrong_unfinished_item_is_refused(project, item, problem):
    use_policy(project, '{"drained", NULL}', f'{{"{item}", NULL}}')
    assert f"'{item}' is in `unfinished`, but {problem}" in project.fails('run', GUIDE)


@compiles
@pytest.mark.parametrize('bug, failure', [
    (HANGS, 'policy_settles'), (TRUSTS_TIMEOUTS, 'drained')])
def test_fuzzer_finds_the_bug_and_the_finding_passes_on_the_fix(project, bug, failure):
    use_policy(project, *bug)
    project.fails('fuzz', GUIDE, '--runs', 200, '--fail-fast')
    finding, = project.glob(f'findings/*{failure}*.yaml')
    project.fails('run', finding)
    use_policy(project)
    project.passes('run', '--strict', finding)


@compiles
def test_summary_names_the_earlier_action_and_its_result(project):
    use_policy(project, *TRUSTS_TIMEOUTS)
    hang = {'at': '40s', 'for': '20s', 'target': 'balancer', 'result': 'hang'}
    output = project.fails('run', extend(project, GUIDE, hang))
    assert re.search(r'runs drain for n2: timed out .*state n2.drained=true', output)


@compiles
@pytest.mark.parametrize('code', ['*(volatile int *)s->command = 1;',
                                  'if (__builtin_strlen((const char *)s->command) == 7) return;'])
def test_crash_in_decide_names_its_line(project, code):
    old = 'if (m->last.running)'
    use_policy(project, old, code + old)
    line = FIXED[:FIXED.index(old)].count('\n') + 1
    assert f'in repair at sim.c:{line}' in flat(project.fails('run', GUIDE))
