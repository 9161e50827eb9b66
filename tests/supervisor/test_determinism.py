# SPDX-License-Identifier: Apache-2.0
"""Workers, servers and musterd give the same run hash $REPEATS times.

The runs use an installed and then moved copy of $BUILD, as a user other than root. More of them
than there are CPUs run at once, and each has another working directory and $TMPDIR. Every second
one is restricted as in a default container. In one of ten, the watchdog fires 100 times as often.
"""
import collections
import concurrent.futures
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

import pytest

from supervised import HERE, NOBODY, build_go, current

pytestmark = pytest.mark.tooling


class Determinism(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        os.umask(0o022)
        cls.work = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.work.chmod(0o755)
        log = pathlib.Path(os.environ['BUILD'], 'meson-logs/install-log.txt')
        before = log.read_bytes() if log.exists() else b''  # `ninja uninstall` needs it
        subprocess.run(['meson', 'install', '-C', os.environ['BUILD'], '--no-rebuild', '--quiet',
                        '--destdir', cls.work / 'staged'], check=True)
        log.write_bytes(before)
        cls.prefix = next(cls.work.glob('staged/**/bin/muster')).parents[1].rename(cls.work / 'opt')
        cls.contained = shutil.copy(os.environ['CONTAINED'], cls.work)
        cls.workers = shutil.copytree(HERE / 'workers', cls.work / 'workers')

    def hash_of(self, scenario, index):
        with tempfile.TemporaryDirectory('x' * (index % 50), dir=self.work) as directory:
            os.chmod(directory, 0o777)
            done = subprocess.run(
                [self.contained] * (index % 2)
                + [self.prefix / 'bin/muster', 'run', scenario, '--seed', '2', '--strict'],
                env={'PATH': f'{self.prefix}/bin:/usr/bin:/bin:/usr/local/bin',
                     'TMPDIR': directory,
                     'MUSTER_WATCHDOG_RATE': '100' if index % 10 == 2 else '1'},
                cwd=directory, text=True, capture_output=True, timeout=600, **NOBODY)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        return re.search(r'\b[0-9a-f]{16}\b', done.stdout)[0]

    def assert_repeats(self, scenario):
        count = int(os.environ['REPEATS'])
        with concurrent.futures.ThreadPoolExecutor(os.cpu_count() + 1) as pool:
            hashes = collections.Counter(pool.map(self.hash_of, [scenario] * count, range(count)))
        print(f'{max(hashes.values())} of {count} agree', end=' ', file=sys.stderr)
        self.assertEqual(len(hashes), 1, hashes)

    def worker(self, *command, **keys):
        scenario = self.workers / 'scenario.yaml'
        scenario.write_text(json.dumps({'version': 2, 'include': 'workers.inc.yaml',
                                        'cluster': {'config': {'run': command, **keys}}},
                                       default=str))
        self.assert_repeats(scenario)

    def example(self, name):
        self.assert_repeats(self.prefix / f'share/muster/examples/servers/{name}.yaml')

    def test_python_threads(self):
        self.worker('python3', 'threads.py')

    def test_python_asyncio(self):
        self.worker('python3', 'tasks.py')

    def test_node(self):
        # A copy, since it may be installed in root's home directory.
        self.worker(shutil.copy(shutil.which('node'), self.work), 'callbacks.js')

    def test_go(self):
        self.worker(build_go('go', self.workers / 'worker.go'))

    def test_current_go(self):
        self.worker(build_go(current('go'), self.workers / 'worker.go'))

    def test_ruby(self):
        self.worker('ruby', 'worker.rb')

    def test_java(self):
        subprocess.run(['javac', self.workers / 'Worker.java'], check=True)
        self.worker(shutil.which('java'), 'Worker')

    def test_etcd(self):
        self.example('etcd-election')

    def test_postgres(self):
        self.example('postgres-advisory-lock')

    def test_sentinel(self):
        self.example('sentinel-failover')

    def test_redis_cluster(self):
        self.example('cluster-failover')

    def test_musterd(self):
        self.example('musterd-failover')

    def test_a_leak_is_noticed(self):
        shared = self.work / 'shared'  # exactly one run creates the entry in it
        shared.mkdir()
        shared.chmod(0o777)
        with self.assertRaisesRegex(AssertionError, '!= 1 : Counter'):
            self.worker('sh', '-c', f'mkdir {shared}/first; exec python3 threads.py', root='shared')
