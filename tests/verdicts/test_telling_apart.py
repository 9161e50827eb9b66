# SPDX-License-Identifier: Apache-2.0
"""Different bugs are different findings, and one bug is one."""
import json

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
