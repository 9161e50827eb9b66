# SPDX-License-Identifier: Apache-2.0
"""The commands of lock libraries. Each script runs on `muster redis`, and on a real server with a
replica if that has the commands. REDIS_SERVER selects the server; see tools/test-servers."""

import contextlib
import os
import random
import shutil
import signal
import socket
import subprocess
import tempfile
import time
import unittest

import pytest

from resp import Client, Error, Server

pytestmark = pytest.mark.realtime

DIGEST = "e6c632b61e964e1f"  # of "a"


def wait_for(condition):
    deadline = time.monotonic() + 60
    while time.monotonic() < deadline:
        with contextlib.suppress(ConnectionError):
            if result := condition():
                return result
        time.sleep(0.02)
    raise TimeoutError


class LockCommands(unittest.TestCase):
    @classmethod
    def start(cls, *options):
        with socket.create_server(("127.0.0.1", 0)) as free:
            port = free.getsockname()[1]
        folder = cls.enterClassContext(tempfile.TemporaryDirectory())
        program = os.environ.get("REDIS_SERVER") or shutil.which("redis-check-rdb")
        if not program:
            raise unittest.SkipTest("no Redis")
        process = cls.enterClassContext(subprocess.Popen(  # its name selects what the program does
            ["redis-server", "--bind", "127.0.0.1", "--port", str(port), "--appendonly", "yes",
             "--appendfsync", "always", "--repl-diskless-sync-delay", "0", *options],
            executable=program, cwd=folder, stdout=subprocess.DEVNULL))
        cls.addClassCleanup(process.kill)
        wait_for(lambda: Client(port)).close()
        return process, port

    @classmethod
    def setUpClass(cls):
        _, cls.port = cls.start()
        cls.replica, _ = cls.start("--replicaof", "127.0.0.1", str(cls.port))

    def connect(self, port):
        return self.enterContext(contextlib.closing(Client(port)))

    def setUp(self):
        self.server = self.enterContext(Server(os.environ["MUSTER"]))
        self.fake, self.real = self.connect(self.server.port), self.connect(self.port)
        wait_for(lambda: "state=online" in self.real.ask("INFO", "replication"))
        self.real.ask("FLUSHALL")
        self.commands = {name.lower() for name in self.real.ask("COMMAND", "LIST")}

    def check(self, needs, *script):
        for name in ["fake", "real"] if needs in self.commands else ["fake"]:
            for line, wanted in script:
                got = getattr(self, name).ask(*line.split(" "))
                self.assertEqual(got[:len(str(wanted))] if isinstance(got, Error) else got, wanted,
                                 f"{name}: {line}")

    def stop_replication(self):
        self.fake.ask("MUSTER.LAG")
        self.replica.send_signal(signal.SIGSTOP)
        self.addCleanup(self.replica.send_signal, signal.SIGCONT)
        os.waitpid(self.replica.pid, os.WUNTRACED)

    def test_wait(self):
        self.check("wait", ("SET k a", "OK"), ("WAIT 1 0", 1), ("WAIT 2 20", 1), ("WAIT -1 0", 1),
                   ("WAIT 1 -1", "ERR timeout is negative"))
        self.stop_replication()
        self.check("wait", ("SET k b", "OK"), ("WAIT 1 20", 0),
                   ("MULTI", "OK"), ("WAIT 1 0", "QUEUED"), ("EXEC", [0]))
        for client in self.fake, self.real:
            self.assertIn("connected_slaves:1\r", client.ask("INFO", "replication"))
        for port in self.server.port, self.port:  # another connection has nothing to wait for
            self.assertEqual(self.connect(port).ask("WAIT", 1, 0), 1)

    def test_waitaof(self):
        self.check("waitaof", ("SET k a", "OK"), ("WAITAOF 1 1 0", [1, 1]),
                   ("WAITAOF 2 0 0", "ERR value is out of range, value must between 0 and 1"),
                   ("WAITAOF 0 -1 0", "ERR value is out of range, must be positive"),
                   (f"WAITAOF 0 0 {2 ** 63 - 1}", "ERR timeout is out of range"))
        self.stop_replication()
        self.check("waitaof", ("SET k b", "OK"), ("WAITAOF 1 1 20", [1, 0]))
        # Redis 8.8 ignores the connection's writes in a script and answers [1, 1]; Valkey does not.
        self.check("delifeq", ("EVAL return(redis.call('waitaof',1,1,0)) 0", [1, 0]))

    def test_demotion_ends_a_wait_with_one_error(self):
        self.fake.ask("MUSTER.LAG")
        client = self.connect(self.server.port)
        client.ask("SET", "k", "a")
        client.send("WAIT", 1, 0)
        wait_for(lambda: "blocked_clients:1" in self.fake.ask("INFO"))
        self.fake.ask("MUSTER.DEMOTE")
        self.assertIn("UNBLOCKED", client.read())
        self.assertRaises(ConnectionError, client.read)

    def test_compare_and_set(self):
        self.check("delex" if "delex" in self.commands else "delifeq",
                   ("SET k a IFEQ a", None), ("SET k a", "OK"), ("SET k b IFEQ x", None),
                   ("SET k b IFEQ a GET EXAT 9000000000", "a"), ("EXPIRETIME k", 9000000000),
                   ("SET k c XX IFEQ b", "ERR syntax"), ("SET k c IFEQ", "ERR syntax"),
                   ("GET k", "b"))

    def test_compare_and_delete(self):
        self.check("delex", ("SET k a", "OK"), ("DIGEST k", DIGEST), ("DELEX k IFEQ b", 0),
                   (f"DELEX k IFDNE {DIGEST}", 0), ("DELEX k IFEQ a", 1), ("EXISTS k", 0))
        self.check("delifeq", ("SET k a", "OK"), ("DELIFEQ k b", 0), ("DELIFEQ k a", 1),
                   ("EXISTS k", 0))

    def test_random_conditions(self):
        if "delex" in self.commands:
            tests = ["IFEQ a", "ifeq b", "IFNE a", f"IFDEQ {DIGEST.upper()}", f"IFDNE {DIGEST}"]
            lines = [f"DELEX k {t}" for t in [*tests, "", "IFEQ", "IF a", "IFDEQ 1"]] + ["DIGEST k"]
        elif "delifeq" in self.commands:
            tests, lines = ["IFEQ a", "ifeq b"], ["DELIFEQ k a", "DELIFEQ k b", "DELIFEQ k"]
        else:
            self.skipTest("not applicable: needs Redis 8.4 or Valkey 9")
        rng = random.Random(1)
        options = ["", "", "GET", "KEEPTTL", "EXAT 9000000000", "PX 0"]
        for step in range(3000):
            parts = [["SET k a", "SET k b"], options + ["NX", "XX"], tests, options]
            line = rng.choice([" ".join(map(rng.choice, parts)), rng.choice(lines),
                               rng.choice(["SET k a", "RPUSH k a", "GET k", "EXPIRETIME k"])])
            self.assertEqual(self.fake.ask(*line.split()), self.real.ask(*line.split()),
                             f"{step}: {line}")

    def test_setinfo(self):
        self.check("client|setinfo", ("CLIENT SETINFO LIB-NAME x", "OK"),
                   ("CLIENT SETINFO lib-ver 1", "OK"), ("RESET", "RESET"),
                   ("CLIENT SETINFO os x", "ERR Unrecognized option 'os'"),
                   ("CLIENT SETINFO lib-ver \n", "ERR lib-ver cannot contain spaces"))
        for client in [self.fake, self.real][:1 + ("client|setinfo" in self.commands)]:
            self.assertIn(" lib-name=x lib-ver=1", client.ask("CLIENT", "INFO"))

    def test_a_drained_stream_blocks_after_a_reader_was_woken(self):
        read = "XREADGROUP GROUP g c BLOCK %d STREAMS s >"
        self.check("xadd", ("XGROUP CREATE s g $ MKSTREAM", "OK"))
        for writer, port in (self.fake, self.server.port), (self.real, self.port):
            reader = self.connect(port)
            reader.send(*(read % 0).split())
            wait_for(lambda client=writer: "\nblocked_clients:1" in client.ask("INFO"))
            writer.ask("XADD", "s", 1, "a", "b")
            self.assertEqual(reader.read(), [["s", [["1-0", ["a", "b"]]]]])
        self.check("xadd", ("XADD s 2 a b", "2-0"), ("XDEL s 2", 1), (read % 10, None))

    def test_missing_commands_point_to_the_real_server(self):
        # Later releases keep adding commands, so only Debian's list is checked in full.
        names = {"hexpire", "client|no-touch"} if "waitaof" in self.commands else self.commands
        for name in names - set(self.fake.ask("COMMAND", "LIST")):
            self.assertRegex(self.fake.ask(*name.split("|")), "^ERR unknown .*a real redis-server")
        self.assertIn("a real redis-server", self.fake.ask("EVAL", "redis.call('PFADD', 'k')", 0))
        self.assertNotIn("a real redis-server", self.fake.ask("STE"))
