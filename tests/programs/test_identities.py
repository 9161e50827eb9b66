# SPDX-License-Identifier: Apache-2.0
"""A failed suite is identified by its tests and the places of their assertions.

Besides those of test_failed_tests.py, the samples are the output of libtest, JUnit 4.13 and 5,
Mocha 10, Vitest 1.6 and Node.js 20, with shorter paths."""
import re

import pytest

from build_directory import ROOT

SAMPLES = ROOT / 'tests/fuzz/corpus/exit_quote'
PYTEST = ('TestMoney.test_charge[a - b] at test_orders.py:11, test_orders.py:13; '
          'test_latency at test_orders.py:16')
GO = 'TestLatency at orders_test.go:8; TestMoney/charge at orders_test.go:5'
CARGO = 'latency at lib.rs:5; money::charges_once at lib.rs:2'
NODE = 'charges once at orders.mjs:4; latency at orders.mjs:8'
JEST = 'latency at orders.test.js:3; money › charges once at orders.test.js:1'
IDENTITIES = {
    'pytest-default': PYTEST, 'pytest-native': PYTEST, 'pytest-verbose-color': PYTEST,
    'unittest': 'test_charge (unit.Orders.test_charge) at unit.py:5; '
                'test_latency (unit.Orders.test_latency) (n=1) at unit.py:8',
    'go-default': GO, 'go-verbose': GO, 'go-panic': 'TestPanic at orders_test.go:9',
    'cargo': CARGO, 'cargo-nocapture': CARGO,
    'junit4': 'chargesOnce(OrdersTest) at OrdersTest.java:3; '
              'latency(OrdersTest) at OrdersTest.java:4',
    'junit5': 'OrdersTest:chargesOnce() at OrdersTest.java:3; '
              'OrdersTest:latency() at OrdersTest.java:4',
    'junit-java': 'OrdersTest.chargesOnce() at OrdersTest.java:3; '
                  'OrdersTest.latency() at OrdersTest.java:4',
    'jest': JEST, 'jest-color': JEST,
    'vitest': 'orders.test.mjs > latency at orders.test.mjs:8; '
              'orders.test.mjs > money > charges once at orders.test.mjs:4',
    'mocha': 'latency at orders.spec.mjs:8; money charges once at orders.spec.mjs:4',
    'node-spec': NODE, 'node-tap': NODE,
}
CAMPAIGN = ('fuzz', 's.yaml', '--runs', 1, '--shrink-time', 0)


def identity_of(project, output, place='finally', **keys):
    command = ['sh', '-c', 'cat output; exit 1']
    (project.path / 'output').write_text(output)
    config = {'run': command, 'test': True} if place == 'node' else {'run': ['sleep', '99']}
    keys |= {'exec': {'timeline': [{'at': '1s', 'exec': 'n1', 'run': command}]},
             'finally': {'finally': [{'on': 'n1', 'run': command}]}}.get(place, {})
    project.write('s.yaml', {'version': 2, 'seeds': 2, 'duration': '5s', **keys, 'cluster': {
        'process': 'command', 'nodes': 1,
        'config': config | ({'check': command} if place == 'check' else {})}})
    project.fails(*CAMPAIGN, '-o', 'known')
    [finding] = project.glob('known/*.yaml')
    found = re.search(r'''(?s)identity:\s+['"](.*?)['"]\n''', finding.read_text())
    return re.sub(r'~\d+|; exited with status 1', '', ' '.join(found[1].split()))


@pytest.mark.ci
@pytest.mark.parametrize('sample', IDENTITIES)
def test_each_runner(project, sample):
    assert identity_of(project, (SAMPLES / sample).read_text(), 'node') == IDENTITIES[sample]


@pytest.mark.ci
@pytest.mark.parametrize('place', ['exec', 'check'])
def test_each_kind_of_check(project, place):
    assert identity_of(project, (SAMPLES / 'cargo').read_text(), place) == CARGO


def go_output(names, line=7, value='1'):
    return ''.join(f'--- FAIL: Test{name} (0.00s)\n    a_test.go:{line}: got {value}\n'
                   for name in names)


@pytest.mark.ci
def test_known_tests_excuse_other_values_but_no_other_test_or_assertion(project):
    names = [f'Case{i:02}' for i in range(40)]
    assert 'more tests' in identity_of(project, go_output(names))
    for is_known, output in ((True, go_output(names[::-1], value='2')),
                             (False, go_output(names, value='no order')),
                             (True, go_output(names, line=9)),  # an edit has moved it
                             (False, go_output(names, line=9, value='another')),
                             (False, go_output([*names, 'Zero']))):
        project.write('output', output)
        assert 'cannot tell' not in project.exits([0 if is_known else 2], *CAMPAIGN,
                                                  '--known', 'known')


@pytest.mark.ci
def test_without_a_place_the_message_counts(project):
    output = (SAMPLES / 'pytest-no-traceback').read_text()
    assert identity_of(project, output).endswith('test_orders.py::test_latency; see the message')
    assert 'cannot tell these failures apart' in project.passes(*CAMPAIGN, '--known', 'known')
    project.write('output', output.replace('AssertionError', 'KeyError'))
    project.fails(*CAMPAIGN, '--known', 'known')


def test_no_part_of_a_secret_shows(project):
    secret = 'tok-7f3a9c51e2b48'
    identity_of(project, go_output([secret], value=f"'Authorizati...{secret[-13:]}'"),
                env={'TOKEN': secret})
    said = project.fails('run', 'known', '--junit', 'known/r.xml')
    assert 'Authorizati...****' in said
    for text in said, *(path.read_text() for path in project.glob('known/*')):
        assert secret[-9:] not in text
