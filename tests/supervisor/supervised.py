# SPDX-License-Identifier: Apache-2.0
"""Plays plans with supervise.c, whose path is in $SUPERVISE."""
import os
import pathlib
import subprocess
import tempfile
import textwrap
import unittest

from build_directory import SYSTEM_PYTHON

HERE = pathlib.Path(__file__).resolve().parent
CC = os.environ.get('CC', 'cc').split()
CFLAGS = '-D_GNU_SOURCE', f'-I{HERE.parents[1]}'
OLD_ARM64_KERNEL = 'use Linux 6.12 or later'  # ends a warning that every run there has
NOBODY = {'user': 65534, 'group': 65534, 'extra_groups': []} if os.geteuid() == 0 else {}
PYTHON = (SYSTEM_PYTHON, '-BSu')
# Where an instrumented build writes its reports.
INSTRUMENTATION = {name: os.environ[name] for name in ('ASAN_OPTIONS', 'UBSAN_OPTIONS')
                   if name in os.environ}
ENVIRONMENT = {'PATH': os.environ['PATH'], 'LC_ALL': 'C.UTF-8',
               'TMPDIR': '/proc/thread-self/fd/1023', **INSTRUMENTATION}


def python(node, source):
    """The step that starts a script. An error prints just the name of its class."""
    source = ('import os, sys, time\nfrom _socket import *\n'
              'sys.excepthook = lambda kind, *_: print(kind.__name__)\n' + textwrap.dedent(source))
    return ('start', node, *PYTHON, '-c', f'exec({source!r})')


def current(name):
    """The path of a current `go`, `node` or `py-spy`; see tools/test-runtimes."""
    path = pathlib.Path(os.environ['CURRENT_RUNTIMES'], 'bin', name)
    if not path.exists():
        raise unittest.SkipTest(f'no current {name}: install micromamba, or set CURRENT_RUNTIMES')
    return path


def build_go(compiler, source):
    """Returns the path of a static executable."""
    subprocess.run([compiler, 'build', source.name], cwd=source.parent, check=True,
                   env=os.environ | {'CGO_ENABLED': '0'})
    return source.with_suffix('')


def plan(*steps):
    """A step is a tuple of fields, or a string of them."""
    return ''.join('\t'.join(map(str, step.split() if isinstance(step, str) else step)) + '\n'
                   for step in steps)


class Run:
    def __init__(self, *steps, seed=1, nodes='a b', environment=None, before=None, wrapper=()):
        with tempfile.TemporaryDirectory() as directory:
            done = subprocess.run(
                [*wrapper, os.environ['SUPERVISE'], directory, str(seed), directory + '/.log'],
                input=plan(*(('node', name) for name in nodes.split()), *steps), text=True,
                capture_output=True, env=ENVIRONMENT | (environment or {}), preexec_fn=before,
                timeout=200)
            self.log = pathlib.Path(directory, '.log').read_text().splitlines()
        assert done.returncode == 0, done.stderr
        self.stops = int(done.stderr.split()[-2])
        self.events = [line.split(' ', 3) for line in done.stdout.splitlines()
                       if not line.endswith(OLD_ARM64_KERNEL)]
        self.has_old_kernel = OLD_ARM64_KERNEL in done.stdout

    def texts(self, *kinds):
        return [text for _, _, kind, text in self.events if kind in kinds]

    def timeline(self):
        """The printed lines, with their times rounded to tenths of a second."""
        return [(round(float(at), 1), text) for at, _, kind, text in self.events
                if kind in ('printed', 'stderr')]


class Case(unittest.TestCase):
    maxDiff = None

    def assert_repeats(self, *steps, **options):
        """In the second run node a defers no calls, which must make no difference."""
        first, second = Run(*steps, **options), Run('watch-reads a', *steps, **options)
        self.assertEqual(first.texts('warned', 'error'), [])
        for one, other in zip(first.log, second.log):
            self.assertEqual(one, other)
        self.assertEqual(first.events, second.events)
        return first

    def assert_as_native(self, *command):
        with tempfile.TemporaryDirectory() as directory:
            native = subprocess.run(command, cwd=directory, env=ENVIRONMENT | {'TMPDIR': directory},
                                    text=True, stdout=subprocess.PIPE, check=True, timeout=100)
        run = self.assert_repeats(('start', 'a', *command), 'wait')
        self.assertEqual(run.texts('printed', 'stderr', 'ended'),
                         native.stdout.splitlines() + ['0'])


class Compiled(Case):
    def setUp(self):
        self.work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def build(self, source, *flags, compiler=CC):
        subprocess.run([*compiler, '-O1', *CFLAGS, '-pthread', source, *flags, '-o',
                        self.work / 'probe'], check=True)
        return self.work / 'probe'

    def assert_same_success(self, first, second):
        self.assertEqual(first.texts('stderr', 'warned', 'error', 'ended'), ['0'])
        self.assertEqual(first.events, second.events)
