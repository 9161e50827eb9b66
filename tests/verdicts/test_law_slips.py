# SPDX-License-Identifier: Apache-2.0
"""A check that checks nothing gets a message, and the corrected check gets none. A warning fails
`--strict` in every command. A note changes no exit code, and reaches every report."""
import json
import re

import pytest

from generated_scenarios import chance, config, generate, lua, merged, searches
from program_pairs import PAIRS

pytestmark = pytest.mark.ci

FUZZ = ('fuzz', '--runs', 4, '--shrink-time', 0)
# Answers with the number of earlier requests, and after a restart with the status $AGAIN.
SERVER = r'''use IO::Socket::INET; $SIG{PIPE} = 'IGNORE';
$status = -e '/ran' && $ENV{AGAIN} || $ENV{STATUS} || 200; mkdir '/ran'; system 'sync';
$s = IO::Socket::INET->new(LocalPort => 80, Listen => 9, ReuseAddr => 1);
while (1) {
    $c = $s->accept or next;
    while (<$c>) { /^\r$/ or next; print $c "HTTP/1.0 $status X\r\n\r\n", $count++; last }
    close $c;
}'''


def service(project, *changes):
    project.write('server.pl', SERVER)
    keys = {'version': 2, 'seeds': 2, 'duration': '4s',
            'fuzz': {'faults': ['pause'], 'nodes': ['app']},
            'workload': {'commands': [{'on': 'client', 'run': ['curl', '-s', 'app'],
                                       'every': '1s', 'concurrency': 1}]},
            'cluster': {'process': 'command', 'groups': {
                'app': {'run': ['perl', 'server.pl'], 'ready': {'port': 80}},
                'client': {'idle': True}}}}
    for change in changes:
        keys = merged(keys, change)
    return project.write('s.yaml', keys)


def app(**keys):
    return {'cluster': {'groups': {'app': keys}}}


def final(script, on='client'):
    return {'finally': [{'on': on, 'run': ['sh', '-c', script]}]}


def noted(project, text, *command):
    output = project.passes(*command, '--strict', '--json', 'r.json', '--junit', 'r.xml')
    report = json.loads(project.read('r.json'))
    notes = (report['scenarios'] if command[0] == 'fuzz' else report)[0].get('notes', [])
    assert (text in output) == (text in ' '.join(notes)) == (text in project.read('r.xml'))
    return text in output


# ---- trials ----

def test_each_final_check_is_tried(project):
    output = project.passes(*FUZZ, '--strict', '-v', service(
        project, final('[ "$(curl -s app)" -gt 1 ]'), final('test -d /', on='app'),
        final('curl -s app'), final('curl -s app; echo done')))
    lines = [line.partition(') ')[2].partition(';')[0]
             for line in output.replace('$(curl -s app)', '').splitlines() if 'final check' in line]
    said = '{} when muster erased all disks to test it, and {} when it stopped all servers'.format
    doubt = ', so muster has not seen it fail'
    assert lines == [said('failed', 'failed'), said('passed', 'could not run') + doubt,
                     said('passed', 'failed'), said('passed', 'passed') + doubt]


def test_trials_from_a_snapshot_equal_those_from_scratch(project, monkeypatch):
    scenario = service(project, final('[ "$(curl -s app)" -gt 1 ]'), final('curl -s app; true'))
    runs, said = {}, {}
    for setting in 'off', 'on', 'check':
        monkeypatch.setenv('MUSTER_SNAPSHOTS', '' if setting == 'on' else setting)
        monkeypatch.setenv('MUSTER_RUN_LOG', f'{setting}.log')
        said[setting] = project.passes('fuzz', '--runs', 1, '-v', scenario)
        runs[setting] = re.findall(r'^baseline .*', project.read(f'{setting}.log'), re.M)[-2:]
    assert len(set(runs['off'])) == 2 and runs['on'] == runs['off']
    notes = [re.findall('final check .*', text) for text in said.values()]
    assert len(notes[0]) == 2 and notes[0] == notes[1] == notes[2]
    last_count = re.findall(r'\d+ runs started from a snapshot.*', said['check'])[-1]
    assert last_count == '2 runs started from a snapshot; 2 match from scratch'


def test_a_trace_with_the_source_that_marked_a_trial_opens(project):
    project.passes('run', service(project), '--seed', 1, '--trace-dir', '.')
    replayed = project.passes('replay', 's-1.jsonl')
    trace = project.read('s-1.jsonl')
    assert '"sources":{' in trace
    project.write('s-1.jsonl', trace.replace('"sources":{', '"sources":{"--trial":"",', 1))
    assert replayed in project.passes('replay', 's-1.jsonl')  # after a warning about the digest


def test_a_trial_that_raises_no_doubt_is_only_in_the_reports(project):
    output = project.passes(*FUZZ, '--json', 'r.json', service(project, final('curl -s app')))
    assert re.fullmatch(r's: checked: [a-z_, ]*finally[a-z_, ]*\n(s: faults that are .*\n)?'
                        r's: first pass: complete.*\ns: planned faults: .*'
                        r'\n4 runs, .*: 0 failed\n', output)
    assert 'passed when muster' in json.loads(project.read('r.json'))['scenarios'][0]['notes'][0]


def test_trials_are_notes_and_can_be_turned_off(project):
    assert noted(project, 'not seen it fail', *FUZZ, service(project, final('true')))
    assert not noted(project, 'final check', *FUZZ,
                     service(project, final('true'), {'fuzz': {'try_checks': False}}))


@pytest.mark.parametrize('missing', ['ok', 'fail'])
def test_a_history_must_notice_lost_disks(project, missing):
    project.write('Pair.pm', (PAIRS / 'Pair.pm').read_text())
    project.write('client.pl', '''require './Pair.pm';
        print "ready\\n";
        while (next_operation()) {
            save('value', $value) if $f eq 'write';
            answer(-e 'value' ? ('ok', load('value')) : ($ARGV[0], 'null'));
        }''')
    project.write('s.yaml', {
        'version': 2, 'seeds': 2, 'duration': '4s', 'fuzz': {'faults': ['pause']},
        'workload': {'model': 'register', 'clients': 'all', 'operations': {'read': 1, 'write': 1}},
        'cluster': {'process': 'command', 'nodes': 1, 'config': {
            'run': ['perl', 'client.pl', missing], 'ready': {'output': 'ready'}}}})
    assert noted(project, 'workload passed' if missing == 'fail' else 'workload failed',
                 *FUZZ, 's.yaml', *['-v'] * (missing == 'ok'))
    project.write('client.pl', project.read('client.pl').replace(
        'print "ready', 'save("value", 12345) if -e "value"; print "ready'))
    project.write('s.yaml', project.read('s.yaml').replace('pause', 'stop'))
    said = project.fails('fuzz', 's.yaml', '--runs', 12, '--shrink-time', 0)
    assert 'not seen it fail' not in said


@pytest.mark.parametrize('pair', ['write-read-unsynced-item'], indirect=True)
def test_a_trial_waits_for_slow_final_reads(pair):
    pair.fix()
    assert 'workload failed' in pair.passes(*FUZZ, '-v', 'scenario.yaml')


@pytest.mark.parametrize('pair', ['write-read-unsynced-item'], indirect=True)
def test_a_check_that_cannot_read_after_the_loss_has_not_passed(pair):
    pair.fix()
    pair.write('s.yaml', {
        'version': 2, 'include': ['scenario.yaml'], 'clocks': {'date': '2030-01-01'},
        'cluster': {'groups': {'app': {'setup': ['sh', '-c', 'test $(date +%M%S) -lt 2']}}},
        'finally': [{'on': 'client', 'run': ['perl', 'note_files.pl', 'ask', 'put', 'x']}],
        'fuzz': {'often': ['pause'], 'without': ['others']}})
    assert 'workload could not run when muster erased' in pair.passes(
        'fuzz', '--runs', 1, '-v', 's.yaml')


# ---- evidence ----

@pytest.mark.parametrize('command, status, text', [
    (('run',), 500, 'only server errors (HTTP 500)'), (('run',), 308, 'redirected'),
    (('run',), 404, 'HTTP 4xx'), (FUZZ, 404, 'HTTP 4xx')])
def test_success_on_http_errors(project, command, status, text):
    said = project.exits([2], *command, service(project, app(env={'STATUS': status})))
    assert text in ' '.join(said.split()) and 'error_replies' in said
    project.write('s.yaml', project.read('s.yaml').replace(
        '"every"', '"expects_errors": true, "every"'))
    project.passes(*command, '--strict', 's.yaml')


@pytest.mark.slow
def test_server_errors_must_end_with_the_faults(project):
    crash = {'timeline': [{'at': '2s', 'crash': 'app', 'for': '200ms'}]}
    said = project.exits([2], 'run', '--seed', 1, service(project, crash, app(env={'AGAIN': 500})))
    assert 'recovery not met' in said and 'HTTP 500' in said
    assert not noted(project, 'HTTP', 'run', service(project, crash))


@pytest.mark.parametrize('slip, right, text', [
    (final('curl -s app:81 || true'), final('curl -s app || true'), 'connections were refused'),
    ({'workload': {'from': '2s'}, 'fuzz': {'until': '2s'}}, {'fuzz': {'until': '2s'}},
     'before `workload.from`')])
def test_success_without_evidence(project, slip, right, text):
    assert text in project.passes(*FUZZ, service(project, slip))
    assert not noted(project, text, *FUZZ, service(project, right))


@pytest.mark.parametrize('script, env, text', [
    ('if [[ a = b ]]; then exit 1; fi', {}, 'printed an error'),
    ('curl -s app', {'STATUS': 500}, 'only server errors')])
def test_a_final_check_that_ignores_errors_fails(project, script, env, text):
    check = final(script)

    def write():
        service(project, app(env=env), check)
        return project.write('s.yaml', re.sub('workload: .*\n', '', project.read('s.yaml')))

    assert text in project.exits([2], 'run', write())
    check['finally'][0]['expects_errors'] = True
    project.passes('run', '--strict', write())


@pytest.mark.parametrize('pair', ['write-read-unsynced-list'], indirect=True)
def test_durability_needs_crashes(pair):
    pair.fix()
    for fault in 'pause', 'crash':
        pair.write('s.yaml', {'include': 'scenario.yaml', 'fuzz': {'faults': [fault]}})
        assert ('no durability' in pair.passes(*FUZZ, 's.yaml')) == (fault == 'pause')


@pytest.mark.parametrize('pair', ['store-unsynced-rename'], indirect=True)
def test_an_expected_failure_does_not_hide_a_final_check(pair):
    for check in 'true', 'false':
        pair.write('s.yaml', {'include': 'faults.yaml', 'expect_failure': 'no_lost_items',
                              'finally': [{'run': [check]}]})
        assert noted(pair, 'final check 1 failed', 'run', 's.yaml') == (check == 'false')


def test_errors_during_a_fault_are_no_slip(project):
    assert not noted(project, 'HTTP', 'run', service(project, {
        'timeline': [{'at': '0s', 'answer': 'app', 'error': 503, 'for': '3s'}]}))


def test_a_campaign_names_spared_nodes_and_shows_jobs(project):
    ledger = {'run': ['sh', '-c', 'for i in 1 2 3 4; do echo paid "<$i>"; done; exec sleep 999'],
              'acts': {'output': 'paid (.*)'}}
    output = project.passes(*FUZZ, '--strict', service(
        project, {'cluster': {'groups': {'ledger': ledger}}}))
    assert '`fuzz.nodes` spares ledger\n' in output
    assert "`acts` captured '<1>', '<2>', '<3>'" in output
    assert 'spares' not in project.passes(*FUZZ, service(project))


# ---- forbidden events ----

@pytest.mark.parametrize('kind', ['core', 'c', 'lua', 'program'])
def test_never_holds_in_every_command(project, kind):
    keys = generate(project, kind, chance(kind))
    keys['timeline'] = [{'at': '500ms', 'pause': 'n1', 'for': '10ms'}]
    for command in ('run',), *searches(kind):
        project.write('s.yaml', keys | {'never': ['pause']})
        assert 'the forbidden event pause occurred on n1' in project.fails(*command, 's.yaml')
        project.write('s.yaml', keys | {'never': ['clock']})
        project.passes(*command, 's.yaml')
    project.write('s.yaml', keys | {'never': ['puase']})
    assert "did you mean 'pause'" in project.exits([65], 'run', 's.yaml')


@pytest.mark.parametrize('again', ['echo corrupt', 'true'])
def test_a_search_says_when_an_unexpected_event_occurs(project, again):
    project.write('s.yaml', merged(
        generate(project, 'program', chance(1)) | {'fuzz': {'faults': ['kill'], 'from': '1s'}},
        config(env={'AGAIN': again}, events={'corrupt': 'corrupt'})
        | {'expect': [{'event': 'corrupt', 'count': 0}]}))
    assert noted(project, 'never: [corrupt]', *FUZZ, 's.yaml') == (again != 'true')


def test_an_event_that_nothing_uses(project):
    keys = generate(project, 'program', chance(1)) | {'timeline': []}
    assert noted(project, 'never: [work]', 'run', project.write('s.yaml', keys))
    keys['expect'] = [{'event': 'work', 'at_least': 1}]
    assert not noted(project, 'never: [work]', 'run', project.write('s.yaml', keys))


# ---- names in Lua ----

def with_rule(project, kind, body, before=''):
    keys = generate(project, kind, chance(kind))
    rule = f'{before}\nalways("rule", function(e, nodes) {body} return true end)'
    return project.write('s.yaml', merged(keys, lua(rule)))


@pytest.mark.parametrize('kind, body, wrong, right', [
    ('core', 'if e.event == "NAME" then end', 'target_end', 'target_ended'),
    ('core', 'if e.NAME == 1 then end', 'reslt', 'result'),
    ('core', 'if "NAME" ~= e.result then end', 'fail', 'failed'),
    ('core', 'if e["action"] == "NAME" then end', 'safemode', 'safe_mode'),
    ('c', 'local name = e.event if e.at > 0 and name == "NAME" then end', 'Pause', 'pause'),
    ('lua', 'if e.event == "NAME" then end', 'worked', 'work'),
    ('lua', 'for _ in NAME(nodes) do end', 'ipairs', 'pairs'),
    ('program', 'local who = e.NAME', 'node', 'member'),
    ('program', 'helper(1, e)', 'wrok', 'work')])
def test_a_name_that_cannot_occur(project, kind, body, wrong, right):
    helper = 'local function helper(_, x) return x.event == "NAME" end' * ('helper' in body)
    with_rule(project, kind, body.replace('NAME', wrong), helper.replace('NAME', wrong))
    for command in ('run',), *searches(kind)[:1 if kind == 'core' else 2]:
        assert f"did you mean '{right}'" in project.fails(*command, '--strict', 's.yaml')
    with_rule(project, kind, body.replace('NAME', right), helper.replace('NAME', right))
    assert "'rule'" not in project.passes('run', 's.yaml')


@pytest.mark.parametrize('body', [
    '--[[ e.action == "gone" ]] local t = {action = "own"} if t.action == "own" then end',
    'for _, e in ipairs({{own = 1}}) do if e.own and e.event == "own" then end end',
    'e.own = 1 if e.own then end',
    'local name = "own" if e.at > 5 then name = e.event end if name == "own" then end',
    'if (e.action or "none") == "none" then end',
    'local f = function() return e end if e.event == "end" then end'])
def test_other_names_are_left_alone(project, body):
    assert "'rule'" not in project.passes('lint', with_rule(project, 'core', body))


@pytest.mark.parametrize('name, is_noted', [('lfet', True), ('gone', True), ('left', False)])
def test_a_key_that_may_be_computed_only_gets_a_note(project, name, is_noted):
    with_rule(project, 'lua', f'local t = {{left = 1}} if e.at < 0 and e[1].{name} then end')
    assert ('nothing seems to set' in project.passes('run', '--strict', 's.yaml')) == is_noted


def test_a_shared_rule_may_name_an_event_of_another_scenario(project):
    with_rule(project, 'program', 'if e.event == "wrok" then end')
    project.write('other.yaml', {'version': 2, 'include': 's.yaml'})
    assert "note: 'rule' tests for" in project.passes('run', '--strict', 'other.yaml')


def test_a_name_that_no_run_of_a_c_process_has(project):
    for event, is_missing in ('leader_elected', True), ('pause', False):
        with_rule(project, 'c', f'if e.event == "{event}" then end')
        assert noted(project, 'which no run had', *FUZZ, 's.yaml') == is_missing


def test_an_action_that_no_run_has(project):
    for action in 'pay', 'payment':
        project.write('s.yaml', {
            'version': 2, 'duration': '3s', 'targets': {'bank': {'runs': 'pay'}},
            'cluster': {'process': 'lua', 'nodes': 1, 'script': (
                f'always("rule", function(e) if e.action == "{action}" then end return true end) '
                'while sleep(500) do act("pay") end')}})
        assert noted(project, 'which no run had', *FUZZ, 's.yaml') == (action != 'pay')
