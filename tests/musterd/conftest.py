# SPDX-License-Identifier: Apache-2.0
"""Fixtures and options for the tests of real daemons, which report through live_checks.check."""
import argparse
import inspect
import os
import pickle
import shutil
import tempfile
import unittest.mock

import pytest

import live_checks
from under_supervisor import can_supervise, run_python

FLAG = {'action': 'store_true'}
OPTIONS = {
    'count': {'type': int, 'help': 'repeat a fault or change so many times'},
    'seed': {'type': int, 'default': 1, 'help': 'choose other faults, or another schedule'},
    'old_musterd': {'type': os.path.abspath, 'help': 'upgrade from this released daemon'},
    'record': {'type': os.path.abspath, 'help': 'record the state of this released daemon'},
    'default_times': {**FLAG, 'help': 'fail over with the default timeouts'},
    'long_leases': {**FLAG, 'help': 'change between leases of 15 to 30 s'},
    'measure': {**FLAG, 'help': 'take the measurements for the docs'},
    'minute': {**FLAG, 'help': 'wait for the log lines that come once a minute'},
}


def pytest_addoption(parser):
    """A run of all tests loads this file after parsing, and then sets only explicit defaults."""
    for name, settings in OPTIONS.items():
        parser.getgroup('musterd').addoption('--' + name.replace('_', '-'),
                                             **{'default': None, **settings})


@pytest.fixture
def options(pytestconfig):
    return argparse.Namespace(**{name: pytestconfig.getoption(name) for name in OPTIONS})


@pytest.fixture
def folder(request):
    """A new directory, kept if the test fails. Its path is short enough for Unix sockets."""
    if not (shutil.which('redis-check-rdb') and shutil.which('redis-cli')):
        pytest.skip('needs redis-tools')
    path = tempfile.mkdtemp(prefix='muster-live.')
    print('directory:', path)
    failed = request.session.testsfailed
    with unittest.mock.patch.dict(os.environ):
        yield path
    if request.session.testsfailed == failed:
        shutil.rmtree(path, ignore_errors=True)  # the action of a killed daemon may still write


def run_in_virtual_time(item, folder, **parameters):
    """Call the test under the supervisor, where the load of the machine cannot affect it."""
    module = item.module.__name__
    source = (f'import pickle, tempfile, live_checks, {module}; live_checks.require_all('
              f'{module}.{item.originalname}, folder=tempfile.mkdtemp(), '
              f'**pickle.loads(bytes.fromhex("{pickle.dumps(parameters).hex()}")))')
    run_python(source, folder, item.config.getoption('seed'))


def pytest_pyfunc_call(pyfuncitem):
    names = inspect.signature(pyfuncitem.obj).parameters
    arguments = {name: pyfuncitem.funcargs[name] for name in names}
    if pyfuncitem.get_closest_marker('virtual_time') and can_supervise():
        run_in_virtual_time(pyfuncitem, **arguments)
    else:
        live_checks.require_all(pyfuncitem.obj, **arguments)
    return True
