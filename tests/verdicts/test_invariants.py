# SPDX-License-Identifier: Apache-2.0
"""A workload command can say which of its failures no outage excuses."""
import json
import re

import pytest

from build_directory import ROOT

SAMPLES = ROOT / 'tests/fuzz/corpus/exit_quote'
PASSES = 'echo "1 passed in 0.01s"'


def write(project, script, timeline=(), **keys):
    command = {'run': ['sh', '-c', script], 'concurrency': 1, 'every': '1s', **keys}
    project.write('s.yaml', {
        'version': 2, 'seeds': 1, 'duration': '4s', 'timeline': list(timeline),
        'cluster': {'process': 'command', 'groups': {'client': {'idle': True}}},
        'workload': {'commands': [command]}})


def fails_once(project, output, code=1, **keys):
    (project.path / 'output').write_text(output)
    write(project, f'[ -e /ran ] || {{ : >/ran; cat output; exit {code}; }}; {PASSES}', **keys)


def run(project, code, *words):
    return ' '.join(project.exits([code], 'run', 's.yaml', *words).split())


@pytest.mark.parametrize('status, code', [(3, 1), (4, 0)])
def test_an_exit_code(project, status, code):
    fails_once(project, 'charged twice\n', status, invariants=[3], may_fail=True)
    said = run(project, code, '--strict')
    assert ('broke an invariant: it exited with status 3; its last line: charged twice'
            in said) == bool(code)


# Each sample has a failed assertion in a test that charges.
@pytest.mark.ci
@pytest.mark.parametrize('sample', [
    'pytest-default', 'pytest-native', 'pytest-line', 'pytest-no-traceback', 'pytest-verbose-color',
    'unittest', 'go-default', 'go-verbose', 'cargo', 'cargo-nocapture', 'junit4', 'junit5',
    'junit-java', 'junit-jest', 'junit-pytest', 'jest', 'vitest', 'mocha', 'node-spec', 'node-tap'])
def test_the_printed_line_makes_an_assertion_count(project, sample):
    output = (SAMPLES / sample).read_text()
    fails_once(project, output)
    [line] = [line for line in re.findall('`(invariants: .*?)`', run(project, 0, '--strict'))
              if 'charge' in line]
    project.write('s.yaml', project.read('s.yaml').replace('"every"', line + ', "every"'))
    assert re.search('broke an invariant: [^;]*charge', run(project, 1))


RULE = '=' * 70
ERRORS = {
    **{name: (SAMPLES / name).read_text() for name in ('pytest-setup', 'go-panic', 'go-timeout')},
    'pytest': '= FAILURES =\n___ test_a ___\n\n>   assert get() == 1\nE   AssertionError: no\n\n'
              'During handling of the above exception, another exception occurred:\n\n'
              '    assert False\nE   socket.timeout: no\nE   assert 1\n\n1 failed in 0.01s\n',
    'unittest': f'{RULE}\nERROR: test_a (t.T.test_a)\nTraceback (most recent call last):\n'
                '  File "t.py", line 3, in test_a\n    assert get() == 1\n'
                'ConnectionRefusedError: [Errno 111] Connection refused\n',
    'go': '--- FAIL: TestA (0.00s)\n    a_test.go:3: starting\n    --- FAIL: TestA/b (0.00s)\n'
          '        a_test.go:7: dial tcp 10.0.0.2:80: connect: connection refused\nFAIL\n',
    'testify': '--- FAIL: TestA (0.00s)\n    a_test.go:7: \n        \tError Trace:\ta_test.go:7\n'
               '        \tError:      \tReceived unexpected error:\n        \t      \tbusy\nFAIL\n',
    'cargo': "failures:\n\n---- a stdout ----\nthread 'a' panicked at src/lib.rs:5:24:\n"
             'called `Result::unwrap()` on an `Err` value: Busy\n',
    'junit4': 'There was 1 failure:\n1) a(T)\njava.net.ConnectException: refused\n'
              '\tat T.a(T.java:4)\n',
    'xml': '<testsuite><testcase name="a"><error message="no">x</error></testcase><testcase '
           'name="b"><failure message="httpx.ReadTimeout: no">x</failure></testcase></testsuite>\n',
    'jest': 'FAIL ./a.test.js\n  ● a\n\n    connect ECONNREFUSED\n\n    > 1 | expect(get())\n',
    'node': "not ok 1 - a\n  ---\n  failureType: 'testCodeFailure'\n  error: 'fetch failed'\n"
            "  name: 'TypeError'\n  ...\n",
}


@pytest.mark.ci
@pytest.mark.parametrize('runner', ERRORS)
def test_an_error_is_no_assertion(project, runner):
    fails_once(project, ERRORS[runner], invariants=['assertions'])
    assert 'note' not in run(project, 0, '--strict')


def summary(*tests):
    return '= short test summary info =\n' + ''.join(f'FAILED t.py::{test}\n' for test in tests)


def test_only_named_tests_count(project):
    fails_once(project, summary('test_fast - assert 3 < 2', 'test_a - OSError: down'),
               invariants=['t.py::test_a'])
    assert '`invariants: [' in run(project, 0, '--strict')
    fails_once(project, summary('test_fast - assert 3 < 2'), invariants=[])
    assert 'note' not in run(project, 0, '--strict')


def test_errors_of_many_tests_hide_no_assertion(project):
    errors = [f'test_{i} - OSError: down' for i in range(40)]
    fails_once(project, summary('test_z - assert 2 == 1', *errors), invariants=['test_z'])
    assert 'test_z: assert 2 == 1' in run(project, 1)


def test_a_declaration_that_cannot_fail(project):
    write(project, 'echo fine', invariants=['assertions'])
    assert 'finds no tests in its output' in run(project, 2)
    for output in summary('test_a'), '[  FAILED  ] 1 test, listed below:\n':
        fails_once(project, output, invariants=['assertions'])
        assert 'does not say why a test has failed' in run(project, 2)
    write(project, PASSES, invariants=['test_tpyo'])
    assert "never printed the test 'test_tpyo'" in run(project, 2, '--strict')


@pytest.mark.parametrize('keys, message', [
    ({'invariants': [0]}, 'between 1 and 255'), ({'invariants': [256]}, 'between 1 and 255'),
    ({'invariants': 'assertions'}, 'a list such as'), ({'invariants': [[3]]}, 'an exit code'),
    ({'invariants': [1], 'run': {'url': 'client:80'}}, 'needs a program')])
def test_bad_declarations(project, keys, message):
    write(project, 'true', **keys)
    assert message in project.exits([65], 'lint', 's.yaml')


@pytest.mark.ci
@pytest.mark.parametrize('keys, code', [({}, 0), ({'invariants': ['assertions']}, 1)])
def test_a_campaign(project, keys, code):
    """The assertion fails once, after a crash."""
    (project.path / 'output').write_text(summary('test_once - assert 2 == 1'))
    write(project, '[ -e /busy ] && { rm /busy; cat output; exit 1; }; '
                   f': >/busy; sync; sleep 1; rm /busy; sync; {PASSES}', every='10ms', **keys)
    project.write('s.yaml', project.read('s.yaml') + 'fuzz: {nodes: [client], faults: [crash]}\n')
    said = project.exits([code], 'fuzz', 's.yaml', '--runs', 3, '--json', 'r.json')
    findings = json.loads(project.read('r.json'))['findings']
    assert [each['reason'] for each in findings] == ['broken_invariant'] * code
    assert code or "`invariants: ['t.py::test_once']`" in ' '.join(said.split())


def test_a_runner_reports_its_failures_at_a_timeout(project):
    report = ('=== FAILURES ===\n___ test_charged_once ___\nE   AssertionError: twice\n'
              'a.py:3: AssertionError\n=== 1 failed in 1.00s ===\n')
    (project.path / 'output').write_text(report)
    write(project, f'[ -e /ran ] || {{ : >/ran; trap "cat output; exit 2" INT; sleep 9 & wait; }}; '
          f'{PASSES}', invariants=['assertions'], timeout='1s')
    assert 'test_charged_once' in run(project, 1)
