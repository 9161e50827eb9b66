# SPDX-License-Identifier: Apache-2.0
"""The environment of all Python tests, and the rules for skipping one. See tests/README.md."""
import contextlib
import os
import shutil
import tempfile
import unittest.mock

import pytest

from build_directory import BUILD, SYSTEM_PYTHON, built, has_option, has_target, introspect
from user_project import Project

NOT_APPLICABLE = 'not applicable: '  # starts the reason of a skip that no package would prevent
ALL_SKIPPED = 77  # as Meson and Automake read it
PROGRAMS = {'MUSTER': 'tools/muster', 'SUPERVISE': 'tests/supervisor/supervise',
            'CONTAINED': 'tests/supervisor/contained', 'NO_TIMER': 'tests/programs/no_timer.so'}
# The Meson target that all tests in a directory need.
DIRECTORY_NEEDS = {'programs': 'muster-native', 'verdicts': 'muster-native',
                   'supervisor': 'muster-supervisor', 'serve': 'muster-serve',
                   'live': 'musterd', 'admin': 'musterctl', 'fence': 'muster-fence'}

collect_ignore = ['tests/mutate/test_mistakes.py']  # imports libclang; see tools/test-mutate


def path_with_system_python():
    """As a program under test, `python3` is the one that sees Debian's packages. Directories
    without a `python3` stay in front, so that their compilers and runtimes are tested."""
    path = os.get_exec_path()
    others = [entry for entry in path if not shutil.which('python3', path=entry)]
    return os.pathsep.join(dict.fromkeys([*others, os.path.dirname(SYSTEM_PYTHON), *path]))


@contextlib.contextmanager
def sub_test(case, *message, **parameters):
    """For Debian's pytest in the guest of tools/test-arm64. Before version 9, pytest does not name
    a failed subtest, and ends a test at a skipped one."""
    try:
        yield
    except unittest.SkipTest as skip:
        case.addCleanup(case.skipTest, str(skip))
    except Exception:
        print('failed subtest:', *message, parameters or '')
        raise


def pytest_configure(config):
    try:
        program = next(target for target in introspect('targets') if target['type'] == 'executable')
    except OSError:
        raise pytest.UsageError(f'{BUILD} is not a build directory: run tools/test, '
                                'or set MUSTER_TEST_BUILD') from None
    if config.getoption('dist', 'no') != 'no':
        return  # this process only starts workers, and each sets up its own environment
    if 'modules' in getattr(config, 'workerinput', {}):  # see tests/lib/worker_pool.py
        config.args = config.workerinput['modules']
        os.nice(config.workerinput['niceness'])
    compiler = [word for word in program['target_sources'][0]['compiler'] if 'ccache' not in word]
    user_cache = os.getenv('XDG_CACHE_HOME') or os.path.expanduser('~/.cache')
    os.environ.setdefault('GOCACHE', f'{user_cache}/go-build')  # only muster's cache starts empty
    os.environ.setdefault('CCACHE_DIR', f'{user_cache}/ccache')
    cache = tempfile.TemporaryDirectory(ignore_cleanup_errors=True)
    config.add_cleanup(cache.cleanup)
    os.environ.update({name: built(path) for name, path in PROGRAMS.items()},
                      MUSTER_TEST_BUILD=str(BUILD), CC=' '.join(compiler),
                      XDG_CACHE_HOME=cache.name, PATH=path_with_system_python())
    os.environ.setdefault('MALLOC_PERTURB_', '165')  # exposes reads of freed or fresh memory
    if not hasattr(pytest, 'Subtests'):
        unittest.TestCase.subTest = sub_test


@pytest.fixture(scope='module', autouse=True)
def isolated_module():
    """A worker runs many modules in one process."""
    with unittest.mock.patch.dict(os.environ):
        yield
        unittest.case.doModuleCleanups()


@pytest.fixture(autouse=True)
def working_directory(request):
    """A test may enter a directory that it then deletes."""
    yield
    os.chdir(request.config.invocation_params.dir)


@pytest.fixture
def project(tmp_path, monkeypatch):
    monkeypatch.delenv('MALLOC_PERTURB_', raising=False)  # it doubles the cost of short runs
    return Project(tmp_path / 'project')


@pytest.fixture
def pair(request, project):
    """Takes the name of a directory in tests/verdicts as an indirect parameter."""
    from program_pairs import Pair  # its imports need the environment of pytest_configure
    return Pair(request.param, project.path)


def obstacles(item):
    """Yields the reasons why a test does not apply to this build."""
    target = DIRECTORY_NEEDS.get(item.path.parent.name)
    if target == 'muster-native' and item.get_closest_marker('realtime'):
        target = 'muster-real'
    for name in (target, *(name for mark in item.iter_markers('needs') for name in mark.args)):
        if name and not has_target(name):
            yield f'the build is configured without {name}'
    for mark in item.iter_markers('uninstrumented'):
        yield from (f'{NOT_APPLICABLE}the build has {name}' for name in mark.args
                    if has_option(name))


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup(item):
    for reason in obstacles(item):
        pytest.skip(reason)


def forbid_skip(report):
    if report.skipped and os.getenv('MUSTER_TEST_NO_SKIPS') and not hasattr(report, 'wasxfail'):
        reason = report.longrepr[2].removeprefix('Skipped: ')
        if not reason.startswith(NOT_APPLICABLE):
            report.outcome = 'failed'
            report.longrepr = (f'skipped in CI: {reason}\nAdd the missing package to tools/lib.sh. '
                               f'If none would help, start the reason with "{NOT_APPLICABLE}".')


@pytest.hookimpl(hookwrapper=True, tryfirst=True)
def pytest_runtest_makereport():
    forbid_skip((yield).get_result())


@pytest.hookimpl(hookwrapper=True)
def pytest_make_collect_report():
    forbid_skip((yield).get_result())


def pytest_sessionfinish(session):
    reporter = session.config.pluginmanager.get_plugin('terminalreporter')
    outcomes = reporter.stats if reporter else {}
    if session.exitstatus == 0 and 'skipped' in outcomes and 'passed' not in outcomes:
        session.exitstatus = ALL_SKIPPED
