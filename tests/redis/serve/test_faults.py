# SPDX-License-Identifier: Apache-2.0
"""What goes wrong with a served store: by MUSTER.* commands, and by a scenario."""

import functools
import os
import tempfile
import time
import unittest

import pytest

from resp import Error, Server
from under_supervisor import can_supervise, run_python

pytestmark = pytest.mark.realtime


class Case(unittest.TestCase):
    def serve(self, *options):
        server = Server(os.environ["MUSTER"], *options)
        self.addCleanup(server.stop)
        return server

    def setUp(self):
        self.server = self.serve()
        self.tester = self.connect()
        self.client = self.connect()

    def connect(self):
        client = self.server.client()
        self.addCleanup(client.close)
        return client

    def accepts(self):
        try:
            return self.connect()
        except ConnectionRefusedError:
            return None

    def order(self, *words):
        self.assertEqual(self.tester.ask(*words), "OK")

    def assert_ended(self, client, error=ConnectionError):
        with self.assertRaises(error):
            client.ask("PING")
            client.ask("PING")

    def wait_until(self, condition, seconds=10):
        end = time.monotonic() + seconds
        while not condition():
            self.assertLess(time.monotonic(), end)
            time.sleep(0.01)


class Orders(Case):
    def test_time_passes_at_once(self):
        self.client.ask("SET", "lock", "me", "PX", "30000")
        self.client.send("BLPOP", "queue", "60")
        self.order("MUSTER.ADVANCE", "29s")
        self.assertEqual(self.tester.ask("DBSIZE"), 1)
        self.order("MUSTER.ADVANCE", "1001ms")
        self.assertEqual(self.tester.ask("DBSIZE"), 0)
        self.order("MUSTER.ADVANCE", "30s")
        self.assertIsNone(self.client.read())
        before = int(self.tester.ask("TIME")[0])
        self.order("MUSTER.ADVANCE", "-1h")
        self.assertAlmostEqual(int(self.tester.ask("TIME")[0]), before - 3600, delta=5)

    def identity(self):
        fields = dict(line.split(":", 1) for line in self.tester.ask("INFO", "server").split()
                      if ":" in line)
        self.assertRegex(fields["run_id"], "^[0-9a-f]{40}$")
        return fields["run_id"], int(fields["uptime_in_seconds"])

    def test_info_tells_of_a_restart(self):
        seen = {self.identity()[0]}
        for orders, is_young in ((["RESTART"], True), (["FAILOVER"], False),
                                 (["CRASH", "ADVANCE 1h", "RESTART"], True)):
            self.order("MUSTER.ADVANCE", "1h")
            for order in orders:
                self.order(*f"MUSTER.{order}".split())
            run_id, uptime = self.identity()
            self.assertNotIn(run_id, seen)
            self.assertEqual(uptime < 3600, is_young, orders)
            seen.add(run_id)
        self.order("MUSTER.ADVANCE", "-1h")
        self.assertEqual(self.identity(), (run_id, 0))

    def test_a_replica_that_lags_behind_takes_over(self):
        self.client.ask("SET", "old", "1")
        sha = self.client.ask("SCRIPT", "LOAD", "return 1")
        self.order("MUSTER.LAG")
        self.client.ask("SET", "new", "1")
        self.order("MUSTER.FAILOVER")
        self.assert_ended(self.client)
        self.client = self.connect()
        self.assertEqual(self.client.ask("MGET", "old", "new"), ["1", None])
        self.assertIn("NOSCRIPT", self.client.ask("EVALSHA", sha, "0"))
        self.client.ask("SET", "new", "2")
        self.order("MUSTER.FAILOVER")
        self.assertEqual(self.tester.ask("GET", "new"), "2")

    def test_an_old_primary_keeps_its_connections_and_refuses_writes(self):
        waiting = self.connect()
        waiting.send("BLPOP", "queue", "0")
        self.wait_until(lambda: "blocked_clients:1" in self.tester.ask("INFO", "clients"))
        self.client.ask("SET", "key", "1")
        self.order("MUSTER.DEMOTE", "2s")
        self.assertIn("UNBLOCKED", waiting.read())
        self.assertEqual(self.client.ask("GET", "key"), "1")
        self.assertIn("READONLY", self.client.ask("SET", "key", "2"))
        self.assertEqual(self.client.ask("ROLE")[0], "slave")
        self.assertIn("READONLY", self.connect().ask("SET", "key", "2"))
        self.wait_until(lambda: self.connect().ask("SET", "key", "3") == "OK")
        self.assertEqual(self.client.ask("GET", "key"), "3")
        self.assertEqual(self.tester.ask("SET", "key", "4"), "OK")

    def test_it_answers_errors_for_a_while(self):
        self.order("MUSTER.ANSWER", "LOADING")
        self.assertIn("LOADING", self.client.ask("GET", "key"))
        self.order("MUSTER.ANSWER", "OOM", "100ms")
        self.assertIn("OOM", self.client.ask("SET", "key", "1"))
        self.wait_until(lambda: self.client.ask("SET", "key", "1") == "OK")

    def test_it_refuses_connections_and_comes_back(self):
        self.client.ask("SET", "key", "1")
        self.order("MUSTER.CRASH", "300ms")
        self.assert_ended(self.client)
        with self.assertRaises(ConnectionRefusedError):
            self.server.client()
        self.wait_until(self.accepts)
        self.assertEqual(self.connect().ask("GET", "key"), "1")
        self.order("MUSTER.CRASH")
        time.sleep(0.1)
        with self.assertRaises(ConnectionRefusedError):
            self.server.client()
        self.order("MUSTER.RESTART", "EMPTY")
        self.assertIsNone(self.connect().ask("GET", "key"))
        self.order("MUSTER.CRASH")
        self.tester.close()
        self.wait_until(self.accepts)
        self.assertEqual(self.connect().ask("PING"), "PONG")

    def test_a_reply_is_lost_and_the_command_was_executed(self):
        self.order("MUSTER.LOSE_REPLY", "SET")
        self.assertEqual(self.client.ask("PING"), "PONG")
        with self.assertRaises(ConnectionResetError):
            self.client.ask("SET", "lock", "me", "NX")
        self.assertEqual(self.connect().ask("GET", "lock"), "me")

    def test_every_connection_is_reset(self):
        self.order("MUSTER.RESET")
        self.assert_ended(self.client, ConnectionResetError)
        self.assertEqual(self.tester.ask("PING"), "PONG")

    def test_commands_wait_and_those_of_a_pipeline_do_so_together(self):
        self.order("MUSTER.SLOW", "100ms")
        began = time.monotonic()
        self.client.socket.sendall(b"".join(self.client.pack("INCR", "n") for _ in range(100)))
        self.assertEqual([self.client.read() for _ in range(100)], list(range(1, 101)))
        self.assertGreater(time.monotonic() - began, 0.09)
        self.assertLess(time.monotonic() - began, 5)
        self.order("MUSTER.SLOW", "0")
        self.assertEqual(self.client.ask("GET", "n"), "100")

    def test_wrong_orders_are_refused(self):
        for words, error in ((["MUSTER.NOPE"], "no such order"),
                             (["MUSTER.ADVANCE"], "wrong number of arguments"),
                             (["MUSTER.ADVANCE", "soon"], "a time is a number with a unit"),
                             (["MUSTER.ADVANCE", "x" * 5000], "a time is a number with a unit"),
                             (["MUSTER.ANSWER", "NOPE"], "it answers READONLY"),
                             (["MUSTER.RESTART", "NOPE"], "it restarts with")):
            with self.subTest(words=words[0]):
                reply = self.tester.ask(*words)
                self.assertIsInstance(reply, Error)
                self.assertIn(error, reply)
        self.assertIn("MUSTER.FAILOVER", " ".join(self.tester.ask("muster.help")))


def in_virtual_time(test):
    """The server keeps to its timeline, so in real time a busy machine makes the test miss it."""
    @functools.wraps(test)
    def run(self):
        if not can_supervise():
            return test(self)
        with tempfile.TemporaryDirectory() as folder:
            return run_python(f"from {__name__} import Scenario as S; case = S(); "
                              f"S.{test.__name__}.__wrapped__(case); case.doCleanups()", folder)
    return run


class Scenario(Case):
    def setUp(self):
        """Each test starts its own server."""

    def play(self, text):
        with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
            file.write("version: 2\nname: trouble\nduration: 60s\n" + text)
            file.flush()
            self.server = self.serve("--scenario", file.name)
        self.client = self.connect()

    def write_until_it_ends(self):
        written = 0
        try:
            while True:
                written = self.client.ask("INCR", "n")
                time.sleep(0.002)
        except ConnectionError:
            return written

    @in_virtual_time
    def test_a_failover_loses_what_the_replica_has_not_got(self):
        self.play("store: {replicas: 1, lag: 200ms}\ntimeline: [{at: 600ms, store: failover}]\n")
        written = self.write_until_it_ends()
        left = int(self.connect().ask("GET", "n"))
        self.assertGreater(left, 0)
        self.assertLess(left, written)
        self.assertIn("0.6 s: ", self.server.process.stdout.readline())

    @in_virtual_time
    def test_a_restart_gives_back_what_was_on_disk(self):
        self.play("store: {persistence: everysec}\ntimeline: [{at: 1500ms, store: restart}]\n")
        written = self.write_until_it_ends()
        left = int(self.connect().ask("GET", "n") or 0)
        self.assertLess(left, written)

    @in_virtual_time
    def test_the_other_faults(self):
        self.play("store: {persistence: none}\ntimeline:\n"
                  "  - {at: 0s, for: 1h, store: set, key: lock, value: other}\n"
                  "  - {at: 100ms, store: evict, key: oc}\n"
                  "  - {at: 200ms, for: 300ms, store: answer, error: MISCONF}\n"
                  "  - {at: 700ms, clock: store, step: 1h}\n"
                  "  - {at: 900ms, store: restart}\n")
        self.wait_until(lambda: self.client.ask("GET", "lock") == "other")
        self.wait_until(lambda: self.client.ask("GET", "lock") is None)
        self.wait_until(lambda: "MISCONF" in self.client.ask("SET", "key", "1", "EX", "3000"))
        self.wait_until(lambda: self.client.ask("SET", "key", "1", "EX", "3000") == "OK")
        self.wait_until(lambda: self.client.ask("GET", "key") is None)
        self.client.ask("SET", "key", "1")
        self.wait_until(lambda: self.server.process.stdout.readline().startswith("0.9 s"))
        self.assertIsNone(self.connect().ask("GET", "key"))

    @in_virtual_time
    def test_a_fault_that_is_repeated(self):
        self.play("timeline: [{at: 100ms, every: 200ms, count: 3, store: flushall}]\n")
        for _ in range(3):
            self.client.ask("SET", "key", "1")
            self.wait_until(lambda: self.client.ask("GET", "key") is None)
        self.client.ask("SET", "key", "1")
        self.assertEqual([self.server.process.stdout.readline()[:5] for _ in range(3)],
                         ["0.1 s", "0.3 s", "0.5 s"])
        time.sleep(0.3)
        self.assertEqual(self.client.ask("GET", "key"), "1")

    def test_a_scenario_without_a_fault_of_the_store_is_refused(self):
        with self.assertRaises(RuntimeError) as raised:
            self.play("timeline: [{at: 1s, crash: n1}, {when: leader_elected, store: reset}]\n")
        self.assertIn("it is about members", str(raised.exception))
        self.assertIn("it waits for an event of members", str(raised.exception))
        self.assertIn("has no fault of the store", str(raised.exception))
