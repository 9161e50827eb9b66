# SPDX-License-Identifier: Apache-2.0
"""A skipped or broken test never counts as passed. Each case runs in a tree of its own."""
import os
import shutil
import signal
import subprocess
import sys

import pytest

from build_directory import ROOT
from case_selection import (CI_BUDGET_SECONDS, Case, changed_part, expected_seconds,
                            format_seconds, read_seconds)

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
                     'tests/lib/under_supervisor.py tests/lib/changed_files.py .gitignore '
                     'tests/lib/related_steps.py tests/lib/step_record.py '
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

    def commit(self, *paths):
        """Appends a line to each file, commits the tree, and returns the commit."""
        for path in paths:
            self.edit(path)
        self.run(0, 'git', 'init')
        self.run(0, 'git', 'add', '.')
        self.run(0, 'git', '-c', 'user.name=a', '-c', 'user.email=a@example.org', 'commit', '-m.')
        return self.run(0, 'git', 'rev-parse', '--short=12', 'HEAD').strip()

    def edit(self, path, line='edited'):
        (self.root / path).parent.mkdir(parents=True, exist_ok=True)
        with (self.root / path).open('a') as file:
            print(line, file=file)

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


def chosen(history, seconds, short=0):
    """The ids that the part `changed` takes from these tests of `ci`, beside a short test."""
    cases = [Case(name, frozenset({'ci'}), '', each) for name, each in seconds.items()]
    cases.append(Case('tests/test_short.py::a', frozenset(), '', short))
    return [case.id for case in changed_part(cases, history)]


@pytest.mark.parametrize('path, expected', [
    ('sim/judge/recovery/wait.c', ['tests/verdicts/test_pairs.py::a']),
    ('sim/hosts/library/host.c', ['tests/wrap/test_kit.py::a']),
    ('sim/hosts/native/host.c', ['tests/programs/test_dns.py::a']),
    ('tests/programs/test_dns.py', ['tests/programs/test_dns.py::a']),
    ('tests/programs/test_short.py', []),
    ('tests/verdicts/a-pair/scenario.yaml', ['tests/verdicts/test_pairs.py::a']),
    ('tests/unit/sim/test_plan.c', ['tests/meson_cases.py::test[plan]']),
    ('LICENSE', [])])
def test_a_change_selects_only_its_related_tests(path, expected):
    names = ('tests/verdicts/test_pairs.py::a tests/wrap/test_kit.py::a '
             'tests/programs/test_dns.py::a tests/meson_cases.py::test[plan]').split()
    assert chosen([[path]], dict.fromkeys(names, 1)) == expected


def test_the_latest_change_gets_what_the_short_tests_leave_and_the_rest_is_named(capsys):
    seconds = {f'tests/{name}.py::t{n}': 10 for n in range(3)
               for name in ('wrap/test_a', 'wrap/test_b', 'install/test_c')}
    assert chosen([['wrap/a.h'], ['packaging/a']], seconds, CI_BUDGET_SECONDS - 35) == [
        'tests/wrap/test_a.py::t0', 'tests/wrap/test_b.py::t0', 'tests/wrap/test_a.py::t1']
    assert 'tests/install/test_c.py tests/wrap/test_a.py tests/wrap/test_b.py' in (
        capsys.readouterr().out)
    assert chosen([['wrap/a.h']], seconds, CI_BUDGET_SECONDS + 5) == []
    assert 'exceed its budget by 5 s' in capsys.readouterr().out


def test_fast_tests_are_recorded_as_the_mean_of_their_module(tmp_path):
    (tmp_path / 's').write_text(format_seconds({'a.py::x': 0.02, 'a.py::y': 0.04, 'a.py::z': 7}))
    seconds = read_seconds(tmp_path / 's')
    assert [expected_seconds(f'a.py::{name}', frozenset(), seconds) for name in 'xz'] == [0.03, 7]


@pytest.mark.ci
def test_changes_count_from_the_last_release_in_clones_branches_and_edited_trees(tree):
    steps = 'scenarios', 'like-redis', 'trace_stream', 'changed-known-bugs'
    tree.configure(**{name: [f'echo {name} >>ran', 'ci'] for name in steps}, long=['false', 'ci'])
    tree.edit('tests/seconds.txt', '999 tests/meson_cases.py::test[long]')
    tree.edit('tests/known-bugs/planted.patch', '+++ b/trace/a.c')

    def ran():
        return sorted(tree.check(0, 'changed')[1])

    assert ran() == ['scenarios']  # without Git
    release = tree.commit('trace/a.c')
    assert ran() == ['changed-known-bugs', 'scenarios', 'trace_stream']  # without the release
    tree.edit('tests/released/releases.txt', f'9.0.0 {release}')
    tree.run(0, 'git', 'switch', '-c', 'topic')
    tree.commit('sim/redis/a.c')
    tree.commit('LICENSE')
    assert ran() == ['like-redis', 'scenarios']
    tree.edit('trace/a.c')
    assert ran() == sorted(steps)
    assert read_seconds(tree.root / 'build/meson-logs/seconds.txt')[
        'tests/meson_cases.py::test[long]'] == 999
    tree.edit('tests/seconds.txt', f'{CI_BUDGET_SECONDS - 9} tests/meson_cases.py::test[scenarios]')
    output, nothing = tree.check(0, 'changed', '--dry-run')
    assert 'do not fit:\n  planted\n' in output and 'like-redis' in output and not nothing
    tree.run(2, 'env', 'PYTEST_ADDOPTS=-v', sys.executable, 'tests/run-suites', 'build', 'changed')


@pytest.mark.ci
def test_the_gate_has_its_steps_of_any_part(tree):
    tree.configure(compilers=['echo compilers >>ran', 'release', 'gate'],
                   upgrade=['echo upgrade >>ran', 'slow', 'gate'], other=['false', 'release'])
    assert sorted(tree.check(0, 'gate')[1]) == ['compilers', 'upgrade']


@pytest.mark.ci
def test_a_step_is_recorded_only_if_all_of_it_passes_on_a_commit(tree):
    tree.configure(good=['true', 'release'], bad=['false', 'release'], lacks=['exit 77', 'release'],
                   compilers=['true', 'release', 'gate'], late=['true', 'release'])
    tree.write('pytestmark = pytest.mark.release\n' + PASSES + 'def test_bad(): assert False\n')
    tree.edit('tests/last-passed.txt', '2020-01-01 0123456789ab bad')
    commit = tree.commit()
    tree.check(1, 'release', *(f'--step={name}' for name in (
        'good', 'bad', 'lacks', 'compilers', 'tests/musterd/test_new.py')))
    tree.edit('main.c')
    assert 'not recorded' in tree.check(0, 'release', '--step=late')[0]
    rows = [line.split()[-2:] for line in tree.check(0, '--last-passed')[0].splitlines()]
    assert rows == [['pass', 'lacks'], ['pass', 'late'], ['pass', 'tests/musterd/test_new.py'],
                    ['0123456789ab', 'bad'], [commit, 'good']]


@pytest.mark.ci
def test_a_resumed_step_is_recorded_with_the_oldest_commit_of_its_passes(tree):
    def commit(works):
        tree.write(f'pytestmark = pytest.mark.release\n{PASSES}def test_bad(): assert {works}\n')
        return tree.commit()

    def last_pass():
        return tree.check(0, '--last-passed')[0].split()[-2]

    tree.configure()
    first = commit(False)
    tree.check(1, 'release')
    assert last_pass() == 'pass'
    second = commit(True)
    tree.check(0, 'release', '--resume')
    assert last_pass() == first
    tree.check(0, 'release')
    assert last_pass() == second
