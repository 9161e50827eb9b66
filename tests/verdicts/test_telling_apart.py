# SPDX-License-Identifier: Apache-2.0
"""Different bugs are different findings, and one bug is one."""
import json
import subprocess
import sys

import pytest

pytestmark = pytest.mark.ci

# Runs `crashed` at a start after a crash, and `stopped` at one after a stop.
APP = '''cat first
if [ -e clean ]; then {stopped}; elif [ -e mark ]; then {crashed}; fi
touch mark; sync; trap 'touch clean; sync; exit 0' TERM
while :; do sleep 1 & wait; done
'''
TRACEBACK = 'Traceback (most recent call last):\n  File "a.py", line 3, in load\nKeyError: 1\n'
GO = ("printf -- '--- FAIL: TestA (0.00s)\\n    a_test.go:4: starting\\n    a_test.go:%d: wrong\\n"
      "    a_test.go:9: done\\nFAIL\\n' {}; exit 1")


def write(project, first, crashed, stopped):
    (project.path / 'first').write_text(first)
    project.write('app.sh', APP.format(crashed=crashed, stopped=stopped))
    project.write('s.yaml', {
        'version': 2, 'duration': '6s', 'fuzz': {'faults': ['crash', 'stop']},
        'cluster': {'process': 'command', 'groups': {'app': {'run': ['sh', 'app.sh']}}}})


def findings(project, code, *words):
    project.exits([code], 'fuzz', 's.yaml', '--runs', 6, '--shrink-time', 0, '--json', 'r.json',
                  *words)
    return json.loads(project.read('r.json'))['findings']


@pytest.mark.parametrize('first, crashed, stopped, count', [
    (TRACEBACK, 'echo stale lock; exit 1', 'echo bad config; exit 1', 2),
    (TRACEBACK, 'exit 1', 'exit 1', 1),
    ('--- FAIL: TestSelf (0.00s)\n    a_test.go:9: probe\nFAIL\n', 'echo stale lock; exit 1',
     'echo bad config; exit 1', 2),
    ('', 'echo bye; exit 0', 'echo bye; exit 1', 2),
    ('', 'exit 3', 'exit 4', 2),
    ('', 'echo delta 102; exit 1', 'echo delta -114; exit 1', 1),
    ('', GO.format(5), GO.format(6), 2)],
    ids=['traceback', 'only a traceback', 'test', 'zero', 'status', 'sign', 'go'])
def test_two_exits(project, first, crashed, stopped, count):
    write(project, first, crashed, stopped)
    assert len(findings(project, 1)) == count


@pytest.mark.parametrize('first, crashed, stopped, identity, message', [
    (TRACEBACK, 'echo stale lock; exit 1', 'echo bad config; exit 1',
     'KeyError in load at a.py:3', 'its last error: KeyError: 1'),
    ('', GO.format(5), GO.format(6), 'TestA at a_test.go:4, a_test.go:9; exited with status 1',
     'failed test: TestA: a_test.go:9: done')], ids=['traceback', 'go'])
def test_a_finding_with_a_coarser_identity_excuses_only_its_own_bug(
        project, first, crashed, stopped, identity, message):
    """The finding is as 0.9.0 wrote it."""
    write(project, first, crashed, stopped)
    project.write('old.yaml', project.read('s.yaml') + 'seeds: 1\n'
                  'timeline: [{at: 2s, crash: app, for: 1s}]\nfinding: ' + json.dumps({
                      'property': 'service_runs', 'scenario': 's', 'identity': identity,
                      'message': f'app exited with status 1 by itself; {message}'}))
    [new] = findings(project, 1, '--known', 'old.yaml')
    assert 'bad config' in new['text'] or 'a_test.go:6' in new['text']


# ---- exception groups ----

GROUPS = """\
import sys, unittest
def lose(): return {}['order']
def divide(): return 1 / 0
def gather(*works):
    errors = []
    for work in works:
        try:
            work()
        except Exception as error:
            errors.append(error)
    raise ExceptionGroup('tasks', errors)
def nested(*works): gather(lambda: gather(*works))
class Orders(unittest.TestCase):
    def test_all(self): eval(open('work').read())
if __name__ == '__main__':
    Orders().test_all()
"""
RULE = '    +' + '-' * 36
PYTEST = f'{sys.executable} -m pytest -q -p no:cacheprovider'


def group_output(project, runner, work):
    """The programs print what the real runner has printed."""
    project.write('test_orders.py', GROUPS)
    project.write('work', work)
    done = subprocess.run(f'{runner} test_orders.py', shell=True, cwd=project.path, text=True,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
    return project.read('r.xml') if '--junitxml' in runner else done.stdout


def write_outputs(project, crashed, stopped):
    (project.path / 'crashed').write_text(crashed)
    (project.path / 'stopped').write_text(stopped)
    write(project, '', 'cat crashed; exit 1', 'cat stopped; exit 1')


@pytest.mark.parametrize('runner', [sys.executable, f'{sys.executable} -m unittest', PYTEST,
                                    f'{PYTEST} --junitxml=r.xml'],
                         ids=['python', 'unittest', 'pytest', 'junit'])
@pytest.mark.parametrize('one, other, count', [
    ('gather(lose)', 'gather(divide)', 2), ('nested(lose)', 'nested(divide)', 2),
    ('gather(lose)', 'gather(divide, lose)', 2), ('gather(lose)', 'gather(lose, lose)', 1)])
def test_the_members_of_an_exception_group_count(project, runner, one, other, count):
    write_outputs(project, *(group_output(project, runner, work) for work in (one, other)))
    found = findings(project, 1)
    assert len(found) == count
    assert any('KeyError' in f['text'] and 'test_orders.py:2' in f['identity'] for f in found)
    assert not any(':11' in f['identity'] for f in found), 'the group itself is no failure'


# ---- Go ----

GO_SOURCE = """package a
func TestA(t *testing.T) {
    t.Logf("retrying %v", err)
    t.Errorf("audit: %s", problem)
    t.Error("stock")
}
"""


def go_text(*messages):
    lines = ''.join(f'    a_test.go:{message}\n' for message in messages)
    return f'=== RUN   TestA\n{lines}--- FAIL: TestA (0.00s)\nFAIL\n'


def go_json(*messages):
    """As Go 1.27 prints it, while another test has started later."""
    events = [{'Test': test, 'Output': f'=== RUN   {test}\n', 'OutputType': 'frame'}
              for test in ('TestA', 'TestB')]
    events += [{'Test': 'TestA', 'Output': f'    a_test.go:{message}\n'} |
               ({} if message[0] == '3' else {'OutputType': 'error'}) for message in messages]
    events += [{'Test': 'TestA', 'Output': '--- FAIL: TestA (0.00s)\n', 'OutputType': 'frame'}]
    return ''.join(json.dumps({'Action': 'output'} | event, separators=(',', ':')) + '\n'
                   for event in events).replace('<', '\\u003c').replace('>', '\\u003e')


LOST = '4: audit: order 17 is <nil> after 1.5ms'


@pytest.mark.parametrize('layout', [go_text, go_json])
@pytest.mark.parametrize('messages, count', [
    (['4: audit: charged twice'], 2), (['4: audit: order 9 is <nil> after 20µs'], 1),
    (['3: retrying EOF', LOST], 1), (['5: stock', LOST], 2)],
    ids=['words', 'data', 'log', 'error'])
def test_the_messages_of_a_go_test_count(project, layout, messages, count):
    if layout is go_text:
        project.write('shop/a_test.go', GO_SOURCE)
    write_outputs(project, layout(LOST), layout(*messages))
    found = findings(project, 1)
    assert len(found) == count
    assert any('is <nil>' in f['text'] and f['identity'].startswith('TestA at a_test.go:4~')
               for f in found)


# ---- findings of 0.10.0 ----

@pytest.mark.parametrize('kind', ['go', 'json', 'group', 'unittest'])
def test_an_older_finding_excuses_only_its_own_bug(project, kind):
    if kind in ('go', 'json'):
        project.write('a_test.go', GO_SOURCE)
        layout = go_text if kind == 'go' else go_json
        own, other = layout('3: retrying', LOST), layout('3: retrying', '4: audit: charged twice')
    else:
        runner = sys.executable + ' -m unittest' * (kind == 'unittest')
        own, other = (group_output(project, runner, f'gather({f})') for f in ('lose', 'divide'))
    name = 'test_all (test_orders.Orders.test_all)'
    stored = {
        'go': {'identity': 'TestA at a_test.go:3, a_test.go:4; exited with status 1',
               'quote': f'TestA: a_test.go:{LOST}'},
        'json': {'identity': 'TestA; exited with status 1; see the message',
                 'quote': 'TestA: a_test.go:4: audit: order 17 is u003cnilu003e after 1.5ms'},
        'group': {'quote': RULE},
        'unittest': {'identity': f'{name}; exited with status 1; see the message', 'quote': name}}
    write_outputs(project, own, other)
    project.write('old.yaml', project.read('s.yaml') + 'seeds: 1\n'
                  'timeline: [{at: 2s, crash: app, for: 1s}]\nfinding: ' + json.dumps({
                      'property': 'service_runs', 'scenario': 's', 'format': 5, 'reason': 'exited',
                      'node': 'app', 'wait_status': 256, 'message': 'app exited', **stored[kind]}))
    [new] = findings(project, 1, '--known', 'old.yaml')
    assert 'charged twice' in new['text'] or 'ZeroDivisionError' in new['text']


# ---- checks ----

@pytest.mark.parametrize('has_bug', [0, 1])
def test_a_footer_does_not_make_a_check_fail_by_length(project, has_bug):
    """The check fails in every long run, but says something else if the server was cut off."""
    project.write('app.pl', r'''use IO::Socket; $SIG{PIPE} = 'IGNORE'; system 'date +%s >began';
        $s = IO::Socket::INET->new(Listen => 9, LocalPort => 80); $last = time;
        for (; $c = $s->accept; $last = time, close $c) {
            system 'touch bad' if $ARGV[0] && time - $last > 200;
            $SIG{ALRM} = sub {}; alarm 1; sysread $c, $_, 999; alarm 0;
            print $c "HTTP/1.0 200 OK\r\n\r\n";
        }''')
    project.write('check.sh', 'age=$(($(date +%s) - $(cat began))); code=1\n'
                              'if [ -e bad ]; then echo broken; elif [ $age -gt 99 ]; then '
                              'echo expired after $age s; else code=0; fi; echo done; exit $code')
    project.write('s.yaml', {
        'version': 2, 'duration': '6s',
        'fuzz': {'faults': ['partition'], 'nodes': ['app'], 'try_checks': False},
        'cluster': {'process': 'command', 'groups': {
            'app': {'run': ['perl', 'app.pl', has_bug], 'ready': {'port': 80}},
            'client': {'idle': True, 'after': ['app']}}},
        'workload': {'commands': [{'on': 'client', 'run': {'url': 'app:80'}, 'timeout': '1s'}]},
        'finally': [{'on': 'app', 'run': ['sh', 'check.sh']}]})
    assert len(findings(project, 2 * has_bug)) == has_bug
    assert has_bug or json.loads(project.read('r.json'))['excused'][0]['reason'] == 'length'
