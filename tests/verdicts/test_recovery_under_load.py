# SPDX-License-Identifier: Apache-2.0
"""The damage to requests must end. See also test_law_recovery.py and the pairs."""
import json
import re
from pathlib import Path

import pytest

pytestmark = pytest.mark.ci

# A request fails if $n, which counts them, meets a condition. /ill exists after the restart.
REQUEST = 'read n </n; echo $((n += 1)) >/n; ill=0; [ -e /ill ] && ill=1; [ $((%s)) = 0 ]'


def write(project, fails_if, again=':', at='4s', workload=None, **keys):
    command = {'run': ['sh', '-c', REQUEST % fails_if], 'concurrency': 1, **keys}
    server = f'[ ! -e /n ] || {{ : >/ill; {again}; }}; exec sleep 9999'
    project.write('s.yaml', {
        'version': 2, 'seeds': 2, 'duration': '20s',
        'cluster': {'process': 'command', 'nodes': 1, 'config': {'run': ['sh', '-c', server]}},
        'workload': {'every': '1s', **(workload or {'commands': [command]})},
        'timeline': [{'at': at, 'stop': 'n1', 'for': '200ms'}]})


def failure_of(project):
    return ' '.join(project.fails('run', 's.yaml').split())


def test_a_small_share_that_fails_for_ever_is_a_violation(project):
    write(project, 'ill && n % 12 == 0')
    assert '% of the requests succeed, against 100% without faults' in failure_of(project)


def test_a_share_that_hangs_is_a_violation(project):
    write(project, '', workload={'commands': [{'concurrency': 1, 'run': [
        'sh', '-c', REQUEST % 'ill && n % 3 == 0' + ' || sleep 9999']}]})
    assert 'no longer ends' in failure_of(project)


def test_a_slow_recovery_passes_with_its_length(project):
    write(project, 'ill && n % 2', again='sleep 330; rm /ill')
    output = ' '.join(project.passes('run', 's.yaml', '--strict').split())
    assert re.findall(r'recovers slowly: it still failed (\d+) min', output) in (['4'], ['5'])


def test_a_busy_program_gets_the_whole_wait(project):
    project.write('busy.c', '#include <unistd.h>\nint main(void) { for (;;) usleep(5000); }')
    project.compile('busy.c', 'busy')
    write(project, 'ill', again='./busy & sleep 330; rm /ill')
    project.passes('run', 's.yaml')


@pytest.mark.parametrize('fails_if, keys', [
    ('ill && n % 2', {'again': 'sleep 45; rm /ill'}),
    ('ill && n % 2', {'may_fail': True}),
    ('n > 6 && n % 2', {})], ids=['heals late', 'may fail', 'also without faults'])
def test_no_finding(project, fails_if, keys):
    write(project, fails_if, **keys)
    assert 'note:' not in project.passes('run', 's.yaml', '--strict')


@pytest.mark.slow
def test_the_standard_is_the_run_without_faults(project):
    write(project, 'ill ? n % 4 : n % 4 == 0')
    assert re.search('25% of the requests succeed, against 7[45]% without', failure_of(project))


@pytest.mark.slow
def test_a_first_success_is_no_recovery(project):
    write(project, 'ill && n > 9')
    assert 'succeeds without faults no longer does' in failure_of(project)


def test_a_block_of_successes_is_no_recovery(project):
    write(project, 'ill && n % 100 > 9 && n % 100 < 85')
    assert 'recovery not met' in failure_of(project)


def test_a_fault_at_the_end_of_the_load_is_judged(project):
    write(project, 'ill && n % 5 != 4', at='19700ms')
    assert 'against 100% without faults' in failure_of(project)


def test_a_node_that_stays_down_prevents_a_verdict_with_a_note(project):
    write(project, 'ill && n % 2', on='n1')
    project.write('down.yaml', {'version': 2, 'include': 's.yaml', 'cluster': {'nodes': 2},
                                'recovery': ['n1'], 'timeline': [{'at': '5s', 'crash': 'n2'}]})
    assert 'while a node stays down' in ' '.join(project.passes('run', 'down.yaml').split())


def test_writes_are_judged_too(project):
    def writes(fails_if):
        return {'write': REQUEST % fails_if + ' && echo $ID >>/ids', 'read': 'cat /ids',
                'clients': 'all'}

    write(project, '', workload=writes('ill && n % 2'))
    assert 'against 100% without faults: "`write` exited' in failure_of(project)
    write(project, '', workload=writes('n > 6 && n % 2'))
    assert 'no_duplicate_items' not in project.passes('run', 's.yaml')


@pytest.mark.slow
@pytest.mark.parametrize('work', ['usleep(200000 + random() % 500000);',
                                  'if (arc4random() % 10 >= 3)'], ids=['slow', 'rejecting'])
def test_a_healthy_server_passes_a_campaign(project, work):
    """The server of the retry storm, with its fix, other work, and a client that asks once."""
    source = (Path(__file__).parent / 'load-retry-storm/main.c').read_text()
    for old, new in (('FIXED = 0', 'FIXED = 1'), ('i < ATTEMPTS', 'i < 1'),
                     ('usleep(WORK_MS * 1000);', work)):
        assert old in source
        source = source.replace(old, new)
    project.write('main.c', '#include <stdlib.h>\n' + source)
    project.compile('main.c', 'app')
    project.write('s.yaml', """
        version: 2
        duration: 10s
        cluster:
          process: command
          groups: {app: {run: [./app], ready: {port: 8000}}, users: {idle: true}}
        workload: {commands: [{on: users, run: [./app, ask], every: 500ms..2s}]}""")
    assert 'less often' not in project.passes('fuzz', 's.yaml', '--runs', 60, '--shrink-time', 0)


@pytest.mark.parametrize('read', ['cat /ids', 'grep $ID /ids; true'])
def test_a_read_waits_for_late_items(project, read):
    def queue(delay=30, **keys):
        write(project, '', at='1ms', workload={
            'write': f': >>/ids; (sleep {delay}; echo $ID >>/ids) &', 'read': read,
            'clients': 'all', 'from': '1s', 'until': '4s', **keys})

    queue(within='40s')
    project.passes('run', 's.yaml')
    queue(within='10s')
    assert 'no acknowledged id' in failure_of(project)
    queue(delay=200, within='4m')
    project.passes('run', 's.yaml')
    queue(settle='30s')
    assert "(4s) plus 'settle' (30s)" in project.exits([65], 'lint', 's.yaml')


def test_a_slow_final_read_passes_with_its_length(project):
    write(project, '', again='sleep 330; rm /ill', workload={
        'write': 'echo $ID >>/ids; : >/n', 'read': '[ ! -e /ill ] && cat /ids', 'clients': 'all'})
    project.write('s.yaml', project.read('s.yaml') + 'recovery: true\n')
    assert re.search('the final read recovers slowly: it still failed [45] min',
                     ' '.join(project.passes('run', 's.yaml', '--strict').split()))


def test_one_read_must_list_all_items(project):
    write(project, '', at='1ms', workload={
        'write': 'echo $ID >>/ids', 'read': 'echo >>/reads; sed -n "$(wc -l </reads)p" /ids',
        'clients': 'all', 'from': '1s', 'until': '4s', 'within': '40s'})
    assert 'even without faults' in failure_of(project)


# A leader that refuses every other `remove`, as when too few voters are left.
LEADER = r'''$| = 1; print "leader 1\n";
while (<STDIN>) {
    printf qq({"id":%d,"type":"%s"}\n), /"id": ?(\d+)/, /remove/ && $removals++ % 2 ? 'fail' : 'ok';
}'''
CHANGES = '''local function generate(id, _, context)
  return {f = (context.late or math.random(2) == 1) and "write" or "remove", value = id}
end
return {generate = generate, step = function(state) return true, state end}'''


def test_refusals_in_a_lua_model_with_a_leader_are_no_sign_of_a_storm(project):
    project.write('leader.pl', LEADER)
    project.write('s.yaml', {
        'version': 2, 'duration': '12s', 'recovery': True,
        'cluster': {'process': 'command', 'nodes': 1, 'config': {
            'run': ['perl', 'leader.pl'], 'leads': {'output': r'^leader (\d+)', 'term': 1}}},
        'workload': {'model': 'lua', 'script': CHANGES, 'clients': 'all', 'concurrency': 1,
                     'every': '300ms', 'from': '2s'},
        'timeline': [{'at': '1s', 'pause': 'n1', 'for': '10ms'}],
        'fuzz': {'faults': ['pause'], 'until': '2s', 'try_checks': False}})
    project.passes('fuzz', 's.yaml', '--runs', 4, '--json', 'r.json')
    # The written run has a fault, so one control shows which work recurs.
    assert json.loads(project.read('r.json'))['costs']['controls']['runs'] == 1


# n1 leads, and refuses a write if a condition holds. n2 forwards one write in eight, and no `add`.
FORWARDING = r'''$| = 1; $leads = $ENV{MUSTER_NODE} eq 'n1'; print "leader 1\n" if $leads;
$ill = -e '/started'; open(F, '>/started');
while (<STDIN>) {
    $fails = $leads ? !/add/ && (%s) : /add/ || $n %% 8;
    $n++;
    printf qq({"id":%%d,"type":"%%s"}\n), /"id": ?(\d+)/, $fails ? 'fail' : 'ok';
}'''
WRITES = '''return {generate = function(id) return {f = "write", value = id} end,
  step = function(state) return true, state end, final = {{f = "add"}}}'''


def write_forwarding(project, fails_if):
    project.write('node.pl', FORWARDING % fails_if)
    project.write('s.yaml', {
        'version': 2, 'seeds': '1..8', 'duration': '12s', 'recovery': '1m',
        'cluster': {
            'process': 'command', 'nodes': 2,
            'script': 'recovers_when("up", function() return true end)',
            'config': {'run': ['perl', 'node.pl'],
                       'leads': {'output': r'^leader (\d+)', 'term': 1}}},
        'workload': {'model': 'lua', 'script': WRITES, 'clients': 'all', 'concurrency': 1,
                     'every': '50ms..350ms', 'from': '1s'},
        'timeline': [{'at': '500ms', 'stop': 'n1', 'for': '200ms'}]})


def test_a_follower_that_forwards_some_requests_does_not_stand_for_the_leader(project, monkeypatch):
    write_forwarding(project, '0')
    monkeypatch.setenv('MUSTER_RUN_LOG', str(project.path / 'runs'))
    project.passes('run', 's.yaml', '--seeds', '1..24')
    assert max(int(line.split()[3]) for line in project.read('runs').splitlines()) < 14000


def test_a_leader_that_keeps_refusing_some_requests_is_a_violation(project):
    write_forwarding(project, '$ill && $n % 2')
    assert 'against 100% without faults' in failure_of(project)
