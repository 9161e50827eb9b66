# SPDX-License-Identifier: Apache-2.0
"""A runner's own totals decide whether it has checked anything, and what may be excused.

The samples are the output of the real runners, with shorter paths."""
import re

import pytest

from build_directory import ROOT

pytestmark = pytest.mark.ci

SAMPLES = {path.name: path.read_text(errors='replace')
           for path in (ROOT / 'tests/fuzz/corpus/exit_quote').iterdir()}
FAILING = ['pytest-default', 'pytest-no-traceback', 'pytest-verbose-color', 'pytest-setup',
           'unittest', 'go-default', 'go-verbose', 'cargo', 'cargo-nocapture', 'junit4', 'junit5',
           'junit-java', 'jest-color', 'vitest', 'mocha', 'node-spec-nested', 'node-tap-nested']
BROKEN = '--- FAIL: TestA (0s)\nFAIL\nFAIL\tx/a\t0.1s\n'
NO_TEST = 'ran no test'
EMPTY_BINARY = 'running 0 tests\n\ntest result: ok. 0 passed; 0 failed; 0 ignored\n'


def run(project, code, output, script='cat output', place='test', **config):
    command = ['sh', '-c', script]
    (project.path / 'output').write_text(output)
    keys = {'finally': [{'run': command}]} if place == 'finally' else {}
    config |= {'run': command, 'test': True} if place == 'test' else {'run': ['sleep', '99']}
    config |= {'check': command} if place == 'check' else {}
    project.write('s.yaml', {'version': 2, 'seeds': '1..2', 'duration': '5s', **keys,
                             'cluster': {'process': 'command', 'nodes': 1, 'config': config}})
    strict = ['--strict'] if code == 0 else []
    return ' '.join(project.exits([code], 'run', 's.yaml', *strict).split())


def ignoring(project, code, output, *names):
    return run(project, code, output, 'cat output; exit 1', ignored_tests=names)


@pytest.mark.parametrize('sample', sorted(name for name in SAMPLES if name.startswith('none-')))
def test_each_runner_that_runs_nothing(project, sample):
    assert NO_TEST in run(project, 2, SAMPLES[sample])


@pytest.mark.parametrize('output', [
    'no tests ran in 0.01s\n', '3 deselected in 0.01s\n', 'Ran 0 tests in 0.000s\n\nOK\n',
    'test result: ok. 0 passed; 0 failed; 0 ignored; 0 measured; 2 filtered out\n',
    '?   \tx\t[no test files]\n', 'No tests found, exiting with code 0\n', 'OK (0 tests)\n',
    '[INFO] Tests run: 2, Failures: 0, Errors: 0, Skipped: 2\n', '[  PASSED  ] 0 tests.\n',
    '[         0 tests successful      ]\n', 'No tests were found!!!\n', '1..0 # SKIP no db\n',
    '1..1\nok 1 # skip\n', EMPTY_BINARY,
    f'   Compiling z\n     Running unittests\n{EMPTY_BINARY}   Doc-tests z\n{EMPTY_BINARY}'])
def test_a_runner_that_says_why_it_ran_nothing(project, output):
    said = run(project, 2, output)
    assert NO_TEST in said


@pytest.mark.parametrize('place', ['test', 'finally', 'check'])
@pytest.mark.parametrize('output', [
    'Tests: 57 ok, 0 failed, 57 total\n', 'Tests: 56 ok, 1 skipped, 57 total\n', '1..57\n',
    'OK (3 replicas tested)\n', '[INFO] No tests to run.\nAll 57 specs hold\n',
    f'{EMPTY_BINARY}57 scenarios (57 passed)\n{EMPTY_BINARY}',
    f'     Running tests/silent.rs\n   Doc-tests z\n{EMPTY_BINARY}'])
def test_totals_that_may_be_misread_pass(project, output, place):
    said = run(project, 0, output, place=place)
    assert NO_TEST not in said


def test_muster_test_passes_totals_that_may_be_misread(project):
    said = project.passes('test', '--strict', '--seed', 1, '--', 'echo', 'Tests: 5 ok, 5 total')
    assert NO_TEST not in said


@pytest.mark.parametrize('place', ['test', 'finally', 'check'])
def test_each_kind_of_check(project, place):
    assert NO_TEST in run(project, 2, SAMPLES['none-pytest'], place=place)
    run(project, 0, SAMPLES['none-pytest'] + '1 passed in 0.01s\n', place=place)


@pytest.mark.parametrize('passed, has_note', [('', True), (', 1 passed', False)])
def test_a_suite_of_ignored_tests_gets_a_note(project, passed, has_note):
    output = ('=== short test summary info ===\nFAILED test_t.py::test_a - assert 0\n'
              f'1 failed{passed} in 0.01s\n')
    said = ignoring(project, 0, output, 'test_t.py::test_a')
    assert ('count only its `ignored_tests`' in said) == has_note


def test_muster_test_fails_without_a_test(project):
    words = '--seed', 1, '--', 'echo', '1 skipped in 0.01s'
    assert NO_TEST in project.exits([2], 'test', *words)


@pytest.mark.parametrize('output', [
    'done\n', '0 errors in 0.01s\n', '?   \tx\t[no test files]\nok  \tx/a\t0.1s\n', 'PASS\n',
    's.\nRan 1 test in 0.1s\n\nOK (skipped=1)\n', '1..1\nok 1 - sum\n',
    '1..57 are all present\n'])
def test_other_successes_pass(project, output):
    assert NO_TEST not in run(project, 0, output)


def test_one_run_with_a_test_is_enough(project):
    run(project, 0, '', '[ $MUSTER_SEED = 1 ] && r=skipped || r=passed; echo 1 $r in 0.01s')


@pytest.mark.parametrize('place', ['test', 'finally'])
def test_a_junit_file_counts(project, place):
    report = '<testsuite><testcase name="a">%s</testcase></testsuite>'
    assert NO_TEST in run(project, 2, report % '<skipped/>', 'cat output >r.xml', place)
    run(project, 0, report % '', 'cat output >r.xml; echo No tests to run.', place)


@pytest.mark.parametrize('sample', FAILING)
def test_each_runner_can_keep_going(project, sample):
    (project.path / 'output').write_text(SAMPLES[sample])
    said = project.exits([1], 'test', '--keep-going', '--seeds', 2, '--', 'sh', '-c',
                         'cat output; exit 1')
    assert 'no other test failed' in said
    run(project, 0, SAMPLES[sample])  # its tests count as run


@pytest.mark.parametrize('other, reason', [
    ('panic: closed twice\n\ngoroutine 7 [running]:\n', 'panic: closed twice'),
    ('FAIL\tx/b [build failed]\n', 'build failed'), ('PASS\nFAIL\tx/b\t0.1s\n', 'x/b'),
    ('running 2 tests\n', 'without its totals'), ('1 failed in 0.01s\n', 'more failures'),
    ('     Errors  1 error\n', '1 error'), ('[ERROR] Crashed tests:\n', 'Crashed')])
def test_a_failure_without_a_name_is_not_excused(project, other, reason):
    ignoring(project, 0, BROKEN + 'FAIL\n', 'TestA')
    for output in other + BROKEN, BROKEN + other:
        assert re.search('apart from its ignored tests: .{0,30}' + reason,
                         ignoring(project, 1, output, 'TestA'))


@pytest.mark.parametrize('name', ['t.py::test_ids', 't.py::test_ids[a - [b]]'])
def test_a_message_of_pytest_is_no_part_of_the_name(project, name):
    line = name + ' - assert [7] - [1] == []'
    output = f'== short test summary info ==\nFAILED {line}\n1 failed in 0.01s\n'
    ignoring(project, 0, output, name)
    ignoring(project, 0, output, line)  # as 0.6.0 stored it
    ignoring(project, 1, output, name + 'x')


@pytest.mark.parametrize('sample', ['node-spec-nested', 'node-tap-nested'])
def test_names_of_node_have_their_suites(project, sample):
    said = run(project, 1, SAMPLES[sample], 'cat output; exit 1')
    assert re.search("failed test: orders > total: .{1,7}off by one'?; "
                     'also failed: users > total, parent > child ', said)
    ignoring(project, 1, SAMPLES[sample], 'orders > total', 'parent > child')
    ignoring(project, 0, SAMPLES[sample], 'orders > total', 'users > total', 'parent > child')
    ignoring(project, 0, SAMPLES[sample], 'total', 'child')


def test_a_failure_of_mocha_names_its_test(project):
    assert ('failed test: latency: AssertionError [ERR_ASSERTION]: took 31 ms; also failed: money '
            'charges once') in run(project, 1, SAMPLES['mocha'], 'cat output; exit 2')
