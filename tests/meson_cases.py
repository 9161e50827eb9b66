# SPDX-License-Identifier: Apache-2.0
"""Runs each Meson test as a pytest case, so that all tests share one pool of workers."""
import contextlib
import functools
import os
import re
import signal
import subprocess
import warnings

import pytest

from build_directory import BUILD, CALLER_ENVIRONMENT, introspect

MARKED_SUITES = ('ci', 'browser', 'sanitizers', 'lint', 'slow', 'release', 'gate', 'realtime',
                 'subset')
SKIPPED = 77
TIMEOUT_FACTOR = 3  # Meson's timeouts assume an idle machine
STOP_SECONDS = 10  # from SIGTERM to SIGKILL
LOG_LINES = 200
TESTS = {test['name']: {**test, 'suite': {suite.partition(':')[2] for suite in test['suite']}}
         for test in introspect('tests')}


def marks(name):
    suites = TESTS[name]['suite']
    yield from (getattr(pytest.mark, suite) for suite in MARKED_SUITES if suite in suites)
    if 'release-files' in suites:
        yield pytest.mark.xdist_group('release-files')


def stop(process):
    """Ends its process group. SIGTERM comes first, so that scripts can clean up."""
    for number in signal.SIGTERM, signal.SIGKILL:
        with contextlib.suppress(ProcessLookupError, subprocess.TimeoutExpired):
            os.killpg(process.pid, number)
            process.wait(STOP_SECONDS)


@functools.cache
def run(name):
    """Returns the exit code, or None after a timeout. The output goes to the test's log."""
    test = TESTS[name]
    environment = {'MALLOC_PERTURB_': '165', **CALLER_ENVIRONMENT, **test['env']}
    with log_of(name).open('w') as log:
        process = subprocess.Popen(test['cmd'], cwd=test['workdir'] or BUILD, env=environment,
                                   stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                                   start_new_session=True)
    try:
        return process.wait(test['timeout'] * TIMEOUT_FACTOR)
    except subprocess.TimeoutExpired:
        return None
    finally:
        stop(process)


def log_of(name):
    return BUILD / 'meson-logs' / f'{name}.log'


def check(name):
    status = run(name)
    lines = log_of(name).read_text(errors='replace').splitlines()
    if status == SKIPPED:
        pytest.skip(lines[-1] if lines else 'it gives no reason')
    if status != 0:
        ending = 'timed out' if status is None else f'exited with {status}'
        pytest.fail('\n'.join([f'{name} {ending}; see {log_of(name)}', *lines[-LOG_LINES:]]),
                    pytrace=False)
    for case in sorted(set(re.findall(r'^\[  SKIPPED \] (\w+)$', '\n'.join(lines), re.M))):
        warnings.warn(f'{name} skipped {case}, which does not apply to this machine')


@pytest.mark.timeout(0)  # each has its own
@pytest.mark.parametrize('name', [pytest.param(name, marks=list(marks(name)))
                                  for name in TESTS if name != 'pytest'])
def test(name):
    if 'release-files' in TESTS[name]['suite']:
        check('build-release')  # also on resuming, because a fix changes those files
    check(name)
