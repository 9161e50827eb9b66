# SPDX-License-Identifier: Apache-2.0
"""tools/mutate as a developer and CI meet it, on a small tree and on this one."""
import os
import re
import shutil
import signal
import subprocess
import tempfile
import time
import unittest

import pytest

from mini_project import FILES, MUTATE, MiniProject

pytestmark = pytest.mark.tooling

BOUNDS = ('core/bounds.c', '--kind', 'bound')
HARMLESS = 'tests/mutate/harmless/core.txt'
project = None


def setUpModule():
    global project
    project = MiniProject(unittest.enterModuleContext(tempfile.TemporaryDirectory()))


def verdicts(done):
    """By function, what the progress lines say."""
    return dict(re.findall(r'^\[\d+/\d+\] .* in (\w+) \[\w+\]: (.*)', done.stderr, re.M))


def listed(*words):
    """By function, the id of its change."""
    return dict(re.findall(r'^core/.* in (\w+) \[(\w+)\]$', project.mutate('--list', *words).stdout,
                           re.M))


class InProject(unittest.TestCase):
    def setUp(self):
        self.addCleanup(project.restore)

    def assert_ends(self, done, status, last_line):
        self.assertEqual((done.returncode, done.stdout.splitlines()[-1:]), (status, [last_line]),
                         done.stderr)


class Verdicts(InProject):
    def test_each_change_gets_its_verdict_and_survivors_their_diff(self):
        done = project.mutate('--kind', 'bound')
        self.assertEqual(verdicts(done), {
            'by_unit': 'unit test: bounds, exit 1',
            'by_both': 'unit test: bounds, exit 1',
            'in_header': 'unit test: bounds, exit 1',
            'get': 'unit test: bounds, exit 1',
            'sum_below': 'unit test: bounds, hangs',
            'by_scenario': 'scenario: scenarios/b.yaml, seed 3: a_property',
            'by_fuzzer': 'fuzzer: exit 1',
            'unchecked': 'SURVIVED',
            'unequal': 'NOT REACHED'}, done.stderr)
        self.assertEqual(re.findall(r'^\+bool.*', done.stdout, re.M),
                         ['+bool unchecked(int a) { return a <= 50; }',
                          '+bool unequal(int a) { return a <= 60; }'])
        self.assertIn('0 do not compile, 1 give the same code', done.stdout)
        self.assert_ends(done, 1, 'mutate: 7 passed, 2 failed')
        for name, text in FILES.items():
            self.assertEqual((project.root / name).read_text(), text)

    def test_change_that_the_compiler_notices_is_dropped(self):
        done = project.mutate('core/bounds.c', '--kind', 'reset')
        self.assertIn('1 do not compile', done.stdout)
        self.assert_ends(done, 0, 'mutate: 0 passed, 0 failed')

    def test_table_counts_a_change_for_the_scenarios_if_both_notice_it(self):
        done = project.mutate('core/bounds.c', 'core/lua', '--kind', 'bound', '--table')
        self.assertIn('| `core` | 6 | 4 (67 %) | 3 (50 %) |\n'
                      '| `core/lua` | 1 | 1 (100 %) | 0 (0 %) |\n'
                      '| all | 7 | 5 (71 %) | 3 (43 %) |\n', done.stdout)

    def test_only_runs_that_reach_a_change_are_made_and_no_more_than_allowed(self):
        ids = listed(*BOUNDS)
        project.mutate('--only', ids['by_scenario'], '--only', ids['unchecked'], '--runs', '2')
        self.assertCountEqual(re.findall(r'^on (.*)', project.runs.read_text(), re.M),
                              ['scenarios/b.yaml 3', 'scenarios/a.yaml 2', 'scenarios/a.yaml 3'])

    def test_scenario_that_fails_without_a_change_notices_nothing(self):
        done = project.mutate(*BOUNDS, '--table', MINI_FAILS='1')
        self.assertRegex(done.stderr, r'\.yaml fails without a change')
        self.assertEqual((done.returncode, verdicts(done)), (70, {}))

    def test_sample_depends_on_its_seed_and_grows_from_a_smaller_one(self):
        small, large, other = (listed('--sample', size, '--seed', seed).items()
                               for size, seed in (('2', '7'), ('5', '7'), ('5', '8')))
        self.assertLess(small, large)
        self.assertNotEqual(large, other)

    def test_sample_replaces_what_is_dropped(self):
        done = project.mutate('core/bounds.c', '--sample', '6')
        self.assertEqual(len(verdicts(done)), 6)


class Harmless(InProject):
    def test_listed_survivors_pass_and_an_outdated_line_only_warns(self):
        ids = listed(*BOUNDS)
        project.write(HARMLESS, f"# why\n{ids['unchecked']} core/bounds.c unchecked: unused\n"
                      f"{ids['unequal']} core/bounds.c unequal: is never 60\n"
                      '0123456789 core/bounds.c gone: was unused\n')
        done = project.mutate(*BOUNDS)
        self.assertEqual(re.findall(r'harmless/core.txt:(\d+): warning', done.stderr), ['4'])
        self.assertNotIn('unchecked', verdicts(done))
        self.assert_ends(done, 0, 'mutate: 6 passed, 0 failed')

    def test_line_without_a_reason_is_refused(self):
        project.write(HARMLESS, '0123456789 core/bounds.c unchecked:\n')
        done = project.mutate()
        self.assertEqual(done.returncode, 70)
        self.assertIn('harmless/core.txt:1: write `ID FILE FUNCTION: why', done.stderr)


class StopAndContinue(InProject):
    def test_stopped_campaign_ends_its_programs_and_continues(self):
        waits = project.folder / 'waits'
        waits.write_text('')
        with project.start(*BOUNDS, '-j1', MINI_WAITS=waits) as child:
            while not waits.read_text().endswith('\n'):
                self.assertIsNone(child.poll())
                time.sleep(0.05)
            second = project.mutate(*BOUNDS, continues=True)
            child.send_signal(signal.SIGTERM)
            stopped = subprocess.CompletedProcess([], 0, *child.communicate())
        self.assertIn('another tools/mutate works in', second.stderr)
        self.assertEqual(child.returncode, 130)
        self.assertRaises(ProcessLookupError, os.kill, int(waits.read_text()), 0)
        self.assertTrue(verdicts(stopped))

        verdict_files = (project.folder / f'work{project.calls}/verdicts').iterdir()
        with next(verdict_files).open('a') as journal:
            journal.write('["a line that a kill has cut')
        continued = project.mutate(*BOUNDS, continues=True)
        self.assertFalse(verdicts(stopped).keys() & verdicts(continued).keys())
        self.assertIn('by_fuzzer', verdicts(continued))
        self.assert_ends(continued, 1, 'mutate: 4 passed, 2 failed')

    def test_edited_test_makes_verdicts_anew(self):
        words = ('--only', listed(*BOUNDS)['unequal'])
        self.assertEqual(project.mutate(*words).returncode, 1)
        project.write('tests/test_bounds.c',
                      FILES['tests/test_bounds.c'].replace('!unequal(1)', 'unequal(60)'))
        self.assert_ends(project.mutate(*words, continues=True), 0, 'mutate: 1 passed, 0 failed')


class Refusals(InProject):
    def test_bad_input_is_named(self):
        for words, status, message in (
                (['--sample', '0'], 64, '--sample: must be at least 1'),
                (['--kind', 'typo'], 64, "invalid choice: 'typo'"),
                (['tests'], 70, "'tests' has no code of the core"),
                (['core/bouds.c'], 70, "'core/bouds.c': no such file or folder"),
                (['--only', 'abc'], 70, "no change has the id 'abc'"),
                (['--since', 'HEAD'], 70, "cannot compare with 'HEAD'"),
                (['--build', project.folder], 70, 'is no build folder')):
            done = project.mutate(*words)
            self.assertEqual(done.returncode, status, words)
            self.assertIn(message, done.stderr)

    def test_changed_passes_without_history_and_says_so(self):
        done = project.mutate('--changed')
        self.assertRegex(done.stdout, 'no change is tried: (the tree has no git|git is not)')
        self.assert_ends(done, 0, 'mutate: 0 passed, 0 failed')


@unittest.skipUnless(shutil.which('git'), 'git is not installed')
class Changed(InProject):
    def setUp(self):
        super().setUp()
        self.addCleanup(shutil.rmtree, project.root / '.git')
        project.git('init')
        self.commit()

    def commit(self):
        project.git('add', '.')
        project.git('commit', '--allow-empty', '-m', 'edit')

    def edit(self, before, after):
        project.write('core/bounds.c',
                      (project.root / 'core/bounds.c').read_text().replace(before, after))

    def test_first_commit_has_nothing_to_compare_with(self):
        done = project.mutate('--changed')
        self.assertIn('HEAD has no parent', done.stdout)
        self.assert_ends(done, 0, 'mutate: 0 passed, 0 failed')

    def test_lines_are_the_uncommitted_ones_or_else_those_of_the_last_commit(self):
        self.edit('a < 10', '10 > a')
        self.commit()
        self.assert_ends(project.mutate('--changed'), 0, 'mutate: 1 passed, 0 failed')
        self.edit('a < 50', '50 > a')
        self.assert_ends(project.mutate('--changed'), 1, 'mutate: 0 passed, 1 failed')
        self.commit()
        self.commit()
        self.assertEqual(listed('--changed'), {})
        self.assertCountEqual(listed('--since', 'HEAD~3'), ['by_unit', 'unchecked'])

    def test_large_commit_gets_a_sample(self):
        self.edit('int invalid', ''.join(f'int f{n}(int a) {{ return a < {n}; }}\n'
                                         for n in range(30)) + '\nint invalid')
        self.assertEqual(len(listed('--changed')), 8)


class ThisTree(unittest.TestCase):
    def test_real_scenario_notices_a_change_of_the_lease_and_one_of_its_script(self):
        words = [MUTATE, '--kind', 'comparison', 'core/lease/majority.c', 'core/records/records.c',
                 '--work', self.enterContext(tempfile.TemporaryDirectory())]
        changes = subprocess.check_output([*words, '--list'], text=True)
        for scope in ('stands_behind', 'replace'):
            words += ['--only', re.search(rf' in {scope} \[(\w+)\]$', changes, re.M)[1]]
        done = subprocess.run([*words, '--table', '--scenarios', 'scenarios/leader-crash.yaml'],
                              capture_output=True, text=True)
        self.assertEqual(len(re.findall(r'\]: scenario: leader-crash, seed \d+', done.stderr)), 2,
                         done.stderr)
