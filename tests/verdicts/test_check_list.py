# SPDX-License-Identifier: Apache-2.0
"""Checks that are off are named, and those that a user would assume are on."""
import json

import pytest

FAST = ('--runs', 2, '--shrink-time', 0)
FINE = 'always("fine", function() return true end) '


def model(project, script, **keys):
    project.write('s.yaml', {'version': 2, 'seeds': 2, 'duration': '3s', **keys,
                             'cluster': {'process': 'lua', 'nodes': 2, 'script': script}})


def program(project, script, config=None, nodes=1, **keys):
    project.write('s.yaml', {'version': 2, 'seeds': 2, 'duration': '3s', **keys, 'cluster': {
        'process': 'command', 'nodes': nodes,
        'config': {'run': ['sh', '-c', script + '; exec sleep 999'], **(config or {})}}})


def test_a_requested_kind_that_is_left_out_warns(project):
    keys = {'always': ['service_runs'], 'fuzz': {'faults': ['crash', 'disk_rot', 'store']}}
    program(project, 'echo a >/data; sync', **keys)
    output = project.fails('fuzz', 's.yaml', *FAST, '--strict', '--json', 'r.json')
    assert 'lists disk_rot, which is left out' in output
    assert json.loads(project.read('r.json'))['scenarios'][0]['dropped'] == ['disk_rot']
    program(project, 'echo a >/data; sync', **keys, assumptions={'durable_voters': False})
    project.passes('fuzz', 's.yaml', *FAST, '--strict')


def test_model_checking_names_what_it_drops(project):
    model(project, FINE + 'eventually("a", function() return true end) '
          'recovers_when("b", function() return true end) sleep(5)',
          expect=[{'event': 'crash', 'count': 0}])
    output = project.passes('explore', 's.yaml', '--strict')
    assert 'not checked: `a`, `b`, except in the scenario as written' in output
    assert 'not checked: `expect`' in output


def test_a_changed_setting_turns_off_the_expected_failure(project):
    model(project, 'always("p", function() return config.fixed or "broken" end)',
          expect_failure='p')
    assert 'not checked' not in project.passes('run', 's.yaml')
    assert 'not checked: `expect_failure`' in project.passes('run', 's.yaml', '--with', 'fixed=1')
    assert 'not checked: `expect_failure`' in project.fails('run', 's.yaml', '--with', 'other=1')


def test_verbose_output_shows_why_the_expected_failure_came(project):
    model(project, 'always("p", function() return "out of ink" end)', expect_failure='p')
    assert 'the expected failure: out of ink' in project.passes('run', 's.yaml', '-v')


def test_an_expected_failure_does_not_hide_an_earlier_crash(project):
    script = ('echo up; [ -e /ran ] || { : >/ran; %s; }; echo job 1; echo job 1')
    config = {'ready': {'output': 'up'}, 'acts': {'output': r'job (\d+)'}, 'restart_after': '1s'}
    keys = {'expect_failure': 'no_job_twice', 'recovery': True}
    program(project, script % 'sleep 1; kill -SEGV $$', config, **keys)
    assert 'died of SIGSEGV' in project.exits([2], 'run', 's.yaml', '--strict')
    program(project, script % 'sleep 1; exit 1', config, **keys)
    project.passes('run', 's.yaml', '--strict')


def test_may_fail_does_not_hide_a_missing_command(project):
    def entry(command):
        program(project, 'true', always=['service_runs'],
                timeline=[{'at': '1s', 'exec': 'n1', 'run': [command], 'may_fail': True}])
    entry('./missing')
    assert 'could not be executed' in project.exits([2], 'run', 's.yaml', '--strict')
    assert 'could not be executed' in project.fails('fuzz', 's.yaml', *FAST, '--strict')
    entry('false')
    project.passes('run', 's.yaml', '--strict')


def test_a_dropped_assumption_names_its_properties(project):
    project.write('s.yaml', {'version': 2, 'duration': '60s', 'assumptions': {'drift': False}})
    listed = project.passes('run', 's.yaml').partition('not checked:')[2]
    assert '`one_valid_lease`' in listed and '`drift`' in listed


def test_must_reach_is_off_for_fewer_seeds(project):
    model(project, FINE + 'always("p", function() end)', must_reach=['p'], seeds='1..3')
    project.fails('run', 's.yaml')
    assert 'not checked: `must_reach`' in project.passes('run', 's.yaml', '--seed', 2)


def test_two_leaders_of_a_model(project):
    model(project, FINE + 'leading(true)')
    assert 'not checked: `one_leader`' in project.passes('run', 's.yaml', '--strict')
    model(project, FINE)
    assert 'not checked' not in project.passes('run', 's.yaml')


def test_another_expected_failure_turns_off_one_leader(project):
    program(project, 'echo won; sleep 1; exit 1', {'leads': {'output': 'won'}}, 2,
            expect_failure='service_runs')
    assert 'not checked: `one_leader`' in project.passes('run', 's.yaml')


def test_reported_tokens_must_differ(project):
    script = 'while sleep(700) do local t = %s if t then leading(true, t) leading(false) end end'
    model(project, script % 'redis("INCR", "token")', fuzz={'faults': ['store_flushall']})
    project.passes('run', 's.yaml')
    assert 'one_leader_per_epoch' in project.fails('fuzz', 's.yaml', '--fail-fast', '--runs', 99)
    assert 'one_leader_per_epoch' in project.fails('run', 'findings')
    model(project, script % 'now() * 2 + (me == "n1" and 1 or 0)',
          fuzz={'faults': ['store_flushall']})
    project.passes('fuzz', 's.yaml', '--runs', 30)


@pytest.mark.parametrize('body, code', [
    ('if e.event == "paid" then return e[1] >= 0 end', 1),
    ('return e.event == "paid" and e[1] >= 0', 1),
    ('return e.event == "paid" and e[1] >= -9', 0)])
def test_false_is_a_violation_where_true_was_an_answer(project, body, code):
    model(project, f'always("solvent", function(e) {body} end) '
                   'local paid = event "paid" sleep(1) paid(5) paid(-5)')
    project.exits([code], 'run', 's.yaml')


def test_a_forbidden_line_need_not_appear(project):
    keys = {'config': {'events': {'corrupt': 'corrupt'}}, 'finally': [{'run': ['true']}],
            'expect': [{'event': 'corrupt', 'count': 0}], 'fuzz': {'faults': ['crash']}}
    for line, code in ('fine', 0), ('corrupt', 2):
        program(project, 'echo ' + line, **keys)
        project.exits([code], 'run', 's.yaml', '--strict')
        project.exits([code], 'fuzz', 's.yaml', '--strict', *FAST)


@pytest.mark.ci
def test_a_known_failure_without_faults_stays_known(project):
    program(project, '[ -e /ran ] || echo up; : >/ran', {'ready': {'output': 'up'}},
            duration='20s', timeline=[{'at': '1s', 'stop': 'n1', 'for': '1s'}])
    assert 'still not ready' in project.fails('run', 's.yaml')
    project.fails('fuzz', 's.yaml', '--runs', 1, '--shrink-time', 0, '-o', 'known')
    project.passes('fuzz', 's.yaml', '--runs', 1, '--known', 'known')


@pytest.mark.ci
def test_late_crash_points_are_tried(project):
    script = 'cd; [ -e f -a ! -s f ] && exit 1; [ -e f ] || { sleep 2.95; %s; echo saved; }'
    keys = {'config': {'events': {'saved': 'saved'}}, 'expect': [{'event': 'saved'}]}
    program(project, script % 'echo x >f', **keys)
    assert 'exited with status 1' in project.fails('explore', 's.yaml')
    program(project, script % 'echo x >t; sync t; mv t f', **keys)
    assert 'not checked: `expect`, after a crash' in project.passes('explore', 's.yaml')


@pytest.mark.parametrize('condition, code', [('true', 0), ('false', 1)])
def test_an_assertion_that_stdio_would_buffer(project, condition, code):
    line = ('{"antithesis_assert": {"assert_type": "always", "message": "solvent", "hit": true, '
            f'"must_hit": true, "condition": {condition}}}}}\n')
    project.write('p.c', f'''
        #include <stdio.h>
        #include <stdlib.h>
        #include <unistd.h>
        int main(void) {{
            fputs({json.dumps(line)}, fopen(getenv("ANTITHESIS_SDK_LOCAL_OUTPUT"), "w"));
            pause();
        }}''')
    project.compile('p.c', 'p')
    program(project, 'exec ./p', always=['assertions_hold'])
    project.exits([code], 'run', 's.yaml', '--strict')


@pytest.mark.ci
def test_the_fix_of_a_race_passes_strict(project):
    def build(increment):
        project.write('p.c', '''
            #include <pthread.h>
            int n;
            void *add(void *unused) {
                %s;
                return unused;
            }
            int main(void) {
                pthread_t a, b;
                pthread_create(&a, 0, add, 0), pthread_create(&b, 0, add, 0);
                pthread_join(a, 0), pthread_join(b, 0);
                return n != 2;
            }''' % increment)
        project.compile('p.c', 'p', '-pthread')

    build('n++')
    project.fails('test', '--', './p')
    build('__atomic_fetch_add(&n, 1, __ATOMIC_SEQ_CST)')
    project.passes('run', 'findings', '--strict')


@pytest.mark.parametrize('steps_down, code', [(1, 0), (0, 1)])
def test_a_message_does_not_wake_a_stalled_leader(project, steps_down, code):
    project.write('node.pl', r'''
        $| = 1; $me = $ENV{MUSTER_NODE}; ($id) = <STDIN> =~ /"msg_id": ?(\d+)/;
        sub say_to { print qq({"src":"$me","dest":"$_[0]","body":{$_[1]}}\n) }
        say_to "c0", qq("type":"init_ok","in_reply_to":$id);
        if ($me eq "n1") { warn "won\n"; sleep 1; mkdir "/x"; warn "lost\n" if $ARGV[0] }
        else { sleep 2; warn "won\n"; say_to "n1", '"type":"ping"' for 1..3 }
        sleep 99''')
    program(project, f'exec perl node.pl {steps_down}',
            {'protocol': 'maelstrom', 'leads': {'output': 'won', 'until': 'lost'}}, 2,
            workload={'model': 'kv', 'clients': 'all'}, lenient=True, recovery=False,
            duration='5s', timeline=[{'at': '500ms', 'stall': 'n1', 'by': '2s'}])
    assert ('one_leader' in project.exits([code], 'run', 's.yaml')) == bool(code)
