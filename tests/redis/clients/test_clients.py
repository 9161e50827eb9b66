# SPDX-License-Identifier: Apache-2.0
"""Try clients at `muster redis`: tools/test-clients installs them and calls this."""

import os
import subprocess
import unittest

import pytest

from build_directory import built
from resp import Server

pytestmark = pytest.mark.tooling

HERE = os.path.dirname(os.path.abspath(__file__))


class Clients(unittest.TestCase):
    muster = built("tools/muster")
    folder = built("clients")  # has node_modules and with-hiredis

    def run_at(self, servers, *command):
        """Run a client's program with the ports of as many servers of its own."""
        ports = []
        for _ in range(servers):
            server = Server(self.muster)
            self.addCleanup(server.stop)
            ports.append(str(server.port))
        environment = {**os.environ, "NODE_PATH": os.path.join(self.folder, "node_modules")}
        try:
            subprocess.run([*command, *ports], env=environment, timeout=120, check=True)
        except subprocess.SubprocessError as error:
            self.fail(error)

    def node(self, name, servers=1):
        self.run_at(servers, "node", os.path.join(HERE, name))

    def test_redis_cli(self):
        self.run_at(1, "sh", os.path.join(HERE, "with-redis-cli"))

    def test_hiredis(self):
        self.run_at(1, os.path.join(self.folder, "with-hiredis"))

    def test_redis_py(self):
        self.run_at(1, "/usr/bin/python3", os.path.join(HERE, "with_redis_py.py"))

    def test_redis(self):
        self.node("with-redis.js")

    def test_ioredis(self):
        self.node("with-ioredis.js")

    def test_redlock(self):
        self.node("with-redlock.js", 3)

    def test_bullmq(self):
        self.node("with-bullmq.js")
