# SPDX-License-Identifier: Apache-2.0
"""A skipped or broken test never counts as passed. Each case runs in a tree of its own."""
import os
import shutil
import signal
import subprocess
import sys

import pytest

from build_directory import ROOT
from case_selection import RANDOM_BUDGET_SECONDS, Case, random_sample, read_seconds

PASSES = 'def test_good(): pass\n'
SKIPS = '''class Nothing(unittest.TestCase):
    def test_it(self):
        self.skipTest("a package is missing")
'''


class Tree:
    def __init__(self, root):
        self.root = root
        for name in ('pytest.ini conftest.py tests/lib/build_directory.py tests/run-suites '
                     'tests/lib/user_project.py tests/lib/case_selection.py '
                     'tests/lib/worker_pool.py tests/meson_cases.py tests/released/releases.txt '
                     'tests/musterd/conftest.py tests/musterd/live/live_checks.py '
                     'tests/lib/under_supervisor.py '
                     'tools/run tools/test tools/coverage tools/lib.sh .ci/run').split():
            (root / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / name, root / name)

    def run(self, code, *command, ci=False):
        done = subprocess.run(command, cwd=self.root, text=True, capture_output=True,
                              env={**os.environ, 'MUSTER_TEST_NO_SKIPS': '1' if ci else ''})
        assert done.returncode == code, done.stdout + done.stderr
        return done.stdout

    def write(self, source):
        (self.root / 'tests/musterd/test_new.py').write_text('import pytest, unittest\n' + source)

    def pytest(self, code, source, ci=False):
        self.write(source)
        return self.run(code, sys.executable, '-m', 'pytest', ci=ci)

    def configure(self, **tests):
        """Makes a Meson project. Each test is a shell command, which runs in build/, and suites."""
        (self.root / 'main.c').touch()
        (self.root / 'meson.build').write_text(
            "project('small', 'c')\nexecutable('main', 'main.c')\n" + ''.join(
                f"test({name!r}, find_program('sh'), args: ['-c', {command!r}], suite: {suites})\n"
                for name, (command, *suites) in tests.items()))
        self.run(0, 'meson', 'setup', 'build')

    def check(self, code, *words, ci=False):
        """Returns the output, and what the tests have appended to build/ran."""
        ran = self.root / 'build/ran'
        ran.write_text('')
        output = self.run(code, sys.executable, 'tests/run-suites', 'build', *words, ci=ci)
        return output, ran.read_text().split()


@pytest.fixture
def tree(tmp_path):
    return Tree(tmp_path)


def test_a_run_of_skipped_tests_has_not_passed(tree):
    assert 'a package is missing' in tree.pytest(77, SKIPS)


@pytest.mark.parametrize('script', ['tools/run', 'tools/test', 'tools/coverage', '.ci/run'])
def test_help_builds_nothing(tree, script):
    assert tree.run(0, script, '--help').startswith('usage: tools/')
    assert not (tree.root / 'build').exists()


@pytest.mark.ci
@pytest.mark.parametrize('source', [SKIPS, 'pytest.importorskip("no_such_package")',
                                    'pytestmark = pytest.mark.needs("no-such-target")'],
                         ids=['test', 'module', 'target'])
def test_a_missing_package_fails_in_ci(tree, source):
    assert 'skipped in CI' in tree.pytest(2 if 'import' in source else 1, PASSES + source, ci=True)


@pytest.mark.ci
def test_ci_skips_what_does_not_apply(tree):
    source = PASSES + SKIPS.replace('a package', 'not applicable: IPv6')
    assert '1 passed, 1 skipped' in tree.pytest(0, source, ci=True)


@pytest.mark.ci
def test_a_skip_hides_no_failure(tree):
    output = tree.pytest(1, '''from live_checks import check
def test_daemon():
    check(False, "two leaders")
    pytest.skip("the rest")
class Parts(unittest.TestCase):
    def test_it(self):
        with self.subTest("first"):
            self.skipTest("only this part")
        with self.subTest("second"):
            self.fail()
''')
    assert '2 failed' in output and 'two leaders' in output


@pytest.mark.ci
@pytest.mark.parametrize('ci', [False, True])
def test_the_summary_lists_skips_and_failures(tree, ci):
    tree.configure(lacking=['echo no Redis; exit 77'], later=['echo the cause; false', 'ci'])
    tree.write(PASSES + SKIPS + '@pytest.mark.ci\ndef test_later(): assert False\n')
    output, _ = tree.check(int(ci), 'short', *['ci'] * ci, ci=ci)
    assert 'no Redis' in output and 'a package is missing' in output
    assert ('the cause' in output) == ci
    assert output.endswith(f'\n1 passed, {4 * ci} failed\n')


@pytest.mark.ci
def test_resuming_repeats_only_what_has_not_passed(tree):
    tree.configure(gate=['echo gate >>ran; test -e open', 'slow'], last=['echo last >>ran', 'slow'],
                   other=['true'])
    output, ran = tree.check(1, 'slow')
    assert sorted(ran) == ['gate', 'last'] and output.endswith('\n1 passed, 1 failed\n')
    tree.check(0, 'short')  # another check keeps the record
    assert tree.check(1, 'slow', '--resume')[1] == ['gate']
    (tree.root / 'build/open').touch()
    output, ran = tree.check(0, 'slow', '--resume')
    assert ran == ['gate'] and output.endswith('\n2 passed, 0 failed\n')
    assert tree.check(0, 'slow', '--step=last')[1] == ['last']
    assert tree.check(1, 'slow', '--step=lats')[1] == []
    assert sorted(tree.check(0, 'slow')[1]) == ['gate', 'last']


@pytest.mark.ci
def test_release_files_are_built_again_for_a_resumed_test(tree):
    suites = 'release', 'release-files'
    tree.configure(**{'build-release': ['echo build >>ran', *suites],
                      'packages': ['echo packages >>ran; false', *suites]})
    assert tree.check(1, 'release')[1] == ['build', 'packages']
    assert tree.check(1, 'release', '--resume')[1] == ['build', 'packages']


@pytest.mark.ci
@pytest.mark.parametrize('source, passed', [
    ('import os\n@pytest.mark.parametrize("n", [os.getpid()])\ndef test_renamed(n): pass\n', 1),
    ('import os\ndef test_ends_its_worker(): os._exit(0)\n', None),
    ('@pytest.fixture\ndef late():\n    yield\n    assert False\ndef test_it(late): pass\n', 1),
    ('import no_such_module\n', 0)], ids=['renamed', 'crash', 'teardown', 'import'])
def test_a_test_without_a_clean_end_fails_the_check_also_on_resuming(tree, source, passed):
    tree.configure(other=['true'])
    tree.write(source)
    for more in [], ['--resume']:
        output, _ = tree.check(1, 'short', *more)
        assert output.endswith(' failed\n' if passed is None else f'\n{passed} passed, 1 failed\n')


@pytest.mark.ci
def test_sleeping_tests_run_beside_each_other_and_have_priority(tree):
    meet = 'touch $$.pid; nice >>ran; until [ $(ls *.pid | wc -l) = 5 ]; do sleep 0.1; done'
    tree.configure(**{f'sleeps{n}': [meet, 'realtime'] for n in range(4)}, computes=[meet])
    base = os.nice(0)
    assert sorted(map(int, tree.check(0, 'short')[1])) == [base] * 4 + [min(base + 10, 19)]


@pytest.mark.ci
@pytest.mark.realtime
@pytest.mark.parametrize('number', [signal.SIGTERM, signal.SIGKILL], ids=['TERM', 'KILL'])
def test_a_killed_check_leaves_no_test_running(tree, number):
    tree.configure(hang=['exec 9>lock; flock 9; sleep 600 & echo >started; wait', 'realtime'])
    os.mkfifo(tree.root / 'build/started')
    with subprocess.Popen([sys.executable, 'tests/run-suites', 'build', 'short'], cwd=tree.root,
                          stdout=subprocess.DEVNULL) as check:
        tree.run(0, 'timeout', '120', 'cat', 'build/started')
        check.send_signal(number)
    assert check.returncode != 0
    tree.run(0, 'flock', '--timeout', '60', 'build/lock', 'true')  # the test and its child held it


def test_samples_fit_their_budget_and_reach_every_test_that_does():
    seconds = {'huge.py::one': RANDOM_BUDGET_SECONDS + 1, 'large.py::one': 70,
               **{f'usual{n}.py::one': 20 for n in range(9)},
               **{f'a.py::many[{n}]': 2 for n in range(30)}}
    cases = [Case(name, frozenset(), '', each) for name, each in seconds.items()]
    samples = [random_sample(cases, str(commit)) for commit in range(200)]
    assert samples[0] == random_sample(cases[::-1], '0')
    assert set(sum(samples, [])) == set(cases[1:])
    for sample in samples:
        assert 0 <= RANDOM_BUDGET_SECONDS - sum(case.seconds for case in sample) <= 20


@pytest.mark.ci
def test_the_sample_has_the_scenarios_and_the_changed_modules(tree):
    tree.configure(scenarios=['echo scenarios >>ran', 'ci'], brief=['echo brief >>ran', 'ci'],
                   long=['false', 'ci'], unchanged=['false', 'slow'])
    (tree.root / 'tests/seconds.txt').write_text(
        '999 tests/meson_cases.py::test[long]\n999 tests/meson_cases.py::test[scenarios]\n'
        f'{RANDOM_BUDGET_SECONDS + 1} tests/musterd/test_new.py::test_outdated[a b]\n')
    tree.write('@pytest.mark.ci\n@pytest.mark.parametrize("n", ["a b"])\n'
               'def test_outdated(n): assert False\n')
    assert sorted(tree.check(0, 'sample')[1]) == ['brief', 'scenarios']
    tree.run(0, 'git', 'init')  # now the module is a new file
    assert tree.check(1, 'sample')[0].endswith('\n2 passed, 1 failed\n')
    assert read_seconds(tree.root / 'build/meson-logs/seconds.txt')[
        'tests/meson_cases.py::test[long]'] == 999
    tree.run(2, 'env', 'PYTEST_ADDOPTS=-v', sys.executable, 'tests/run-suites', 'build', 'sample')
