# SPDX-License-Identifier: Apache-2.0
"""Findings of a user's rules and policies: one for each bug, which passes once that is fixed."""
import re
import shutil

import pytest

from build_directory import BUILD, ROOT, built
from policy_program import build_simulator


@pytest.fixture
def custom(project):
    project.program = built('tests/musterd/policy/policy_sim')
    shutil.copy(ROOT / 'examples/failover/failover.c', project.path)
    return project


def assert_two_shrunk_findings(custom, **keys):
    """The rule fails at any crash, with one message for n1 and another for the other members."""
    custom.write('s.yaml', {'version': 2, 'duration': '1m', 'fuzz': {'faults': ['crash']}, **keys})
    assert '(2 distinct failures)' in custom.fails('fuzz', 's.yaml', '--runs', 30)
    findings = custom.glob('findings/*.yaml')
    assert all(' -> ' in custom.read(finding) for finding in findings)
    assert sorted('the primary is lost' in custom.fails('run', finding)
                  for finding in findings) == [False, True]


@pytest.mark.ci
@pytest.mark.parametrize('prefix', ['', 'a long introduction, ' * 14], ids=['short', 'long'])
def test_shrinking_keeps_the_messages_of_a_lua_rule_apart(custom, prefix):
    assert_two_shrunk_findings(custom, cluster={'script': f"""always("steady", function(e)
      if e.event ~= "crash" then return end
      return false, "{prefix}" .. (e.member == "n1" and "the primary is lost" or "a copy is lost")
    end)"""})


@pytest.mark.ci
@pytest.mark.uninstrumented('b_sanitize', 'b_coverage')
def test_shrinking_keeps_the_messages_of_a_c_property_apart(custom):
    source = custom.read('failover.c') + """
    #include "sim/process.h"
    #include "sim/world.h"
    static void on_crash(void *own, struct muster_world *w, const struct muster_record *r)
    {
        muster_judged(w);
        muster_violated(w, r->process == 0 ? "the primary is lost" : "a copy is lost");
    }
    static const struct muster_on on[] = {{MUSTER_EVENT_CRASH, on_crash}, {0}};
    static const struct muster_property steady = {
        .name = "steady", .rule = "No member crashes.", .class = MUSTER_SAFETY, .on = on};
    static const struct muster_property *const properties[] = {&steady, NULL};
    static const struct muster_registry registry = {NULL, properties};
    """
    custom.program = build_simulator(BUILD, custom.path / 'sim', 'failover', source, '&registry')
    assert_two_shrunk_findings(custom, cluster={'nodes': 3}, always=['steady'])


CRASHING = """
#include "core/recovery/policy.h"
#include <assert.h>
static volatile int *volatile nowhere;
static void decide(struct muster_situation *s)
{
    FIRST;
    SECOND;
    for (uint32_t i = 0; i < s->member_count; i++)
        if (s->members[i].status == MUSTER_IS_FAILED)
            (void)muster_policy_request(s, 0, i, "it has failed");
}
const struct muster_policy crashing_policy = {
    .name = "crashing", .actions = (const char *const[]){"reboot", NULL}, .decide = decide};
"""
CRASHES = {'assertion': 'assert(ok)', 'fault': 'if (!ok) *nowhere = MEMBER'}
SCENARIO = {'version': 2, 'duration': '1m', 'fuzz': {'faults': ['health']},
            'cluster': {'config': {'policy': {'name': 'crashing'}, 'poll_interval': '2s'}},
            'targets': {'machines': {'runs': 'reboot', 'takes': '2s', 'heals': 'subject'}}}


def build_crashing(custom, crash, *members, moved_by=0):
    """Each of `members`, 0 or 1, has a line of its own that crashes when that member fails."""
    source = '\n' * moved_by + CRASHING
    for member, place in enumerate(('FIRST', 'SECOND')):
        line = '{ const bool ok = s->members[MEMBER].status != MUSTER_IS_FAILED; ' + crash + '; }'
        source = source.replace(place, line.replace('MEMBER]', f'{member}]')
                                .replace('= MEMBER', f'= {member}') if member in members else '')
    custom.program = build_simulator(BUILD, custom.path / 'sim', 'crashing', source)


@pytest.mark.ci
@pytest.mark.uninstrumented('b_sanitize', 'b_coverage')
@pytest.mark.parametrize('kind', CRASHES)
def test_crashes_on_two_lines_are_two_findings(custom, kind):
    custom.write('s.yaml', SCENARIO)
    build_crashing(custom, CRASHES[kind], 0)
    custom.fails('fuzz', 's.yaml', '--runs', 30, '-o', 'first')
    build_crashing(custom, CRASHES[kind], 0, 1, moved_by=1)
    assert '(2 distinct failures)' in custom.fails('fuzz', 's.yaml', '--runs', 30)
    known, = custom.glob('first/*.yaml')
    old, count = re.subn(r'  identity: .*\n', '', custom.read(known))  # as 0.7.0 saved it
    assert count == 1
    for text in custom.read(known), old:
        custom.write('first/known.yaml', text)
        assert '(1 distinct failure)' in custom.fails('fuzz', 's.yaml', '--runs', 30, '-o',
                                                      'second', '--known', 'first/known.yaml')
    build_crashing(custom, CRASHES[kind], 1)
    assert 'n2' in custom.fails('run', 'second')


@pytest.mark.ci
@pytest.mark.uninstrumented('b_sanitize', 'b_coverage')
@pytest.mark.parametrize('script', [None, """always("on_machines", function(e)
    if e.event == "target_started" then return e.target_name == "machines", "another target" end
    end)"""], ids=['alone', 'with-a-rule'])
def test_a_shrunk_crash_keeps_its_targets_and_passes_after_the_fix(custom, script):
    custom.write('s.yaml', SCENARIO | {'cluster': SCENARIO['cluster'] | (
        {'script': script} if script else {})})
    build_crashing(custom, CRASHES['assertion'], 0)
    custom.fails('fuzz', 's.yaml', '--runs', 30)
    finding, = custom.glob('findings/*.yaml')
    assert ' -> ' in custom.read(finding) and 'targets' not in custom.read(finding)
    build_crashing(custom, CRASHES['assertion'])
    custom.passes('run', finding)
