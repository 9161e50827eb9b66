# SPDX-License-Identifier: Apache-2.0
"""What comes in over a connection, in which pieces, and what comes back."""

import os
import time
import unittest

import pytest

from resp import Client, Error, Push, Server

pytestmark = pytest.mark.realtime


class Case(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.server = Server(os.environ["MUSTER"])

    @classmethod
    def tearDownClass(cls):
        assert cls.server.stop() == 0

    def setUp(self):
        self.client = self.connect()
        self.client.ask("FLUSHALL")

    def connect(self):
        client = self.server.client()
        self.addCleanup(client.close)
        return client


class Protocol(Case):
    def test_a_pipeline_is_answered_in_its_order(self):
        count = 20000
        self.client.socket.sendall(b"".join(Client.pack("INCR", "n") for _ in range(count)))
        self.assertEqual([self.client.read() for _ in range(count)], list(range(1, count + 1)))

    def test_a_command_may_come_byte_by_byte(self):
        for byte in Client.pack("SET", "key", "a\r\nb") + Client.pack("GET", "key"):
            self.client.socket.sendall(bytes([byte]))
        self.assertEqual([self.client.read(), self.client.read()], ["OK", "a\r\nb"])

    def test_large_values_come_back_whole(self):
        value = os.urandom(1 << 20) * 30
        self.assertEqual(self.client.ask("SET", "big", value), "OK")
        self.assertEqual(self.client.ask("GET", "big").encode("latin-1"), value)
        self.assertEqual(self.client.ask("STRLEN", "big"), len(value))

    def test_a_line_of_words_is_a_command(self):
        self.client.socket.sendall(b"set 'a b' \"\\x41\\n\"\r\n\r\nGET 'a b'\n")
        self.assertEqual([self.client.read(), self.client.read()], ["OK", "A\n"])

    def test_broken_protocol_ends_the_connection_with_a_reason(self):
        for sent, why in ((b"*x\r\n", "invalid multibulk length"),
                          (b"*1\r\n:1\r\n", "expected '$', got ':'"),
                          (b"*1\r\n$-5\r\n", "invalid bulk length"),
                          (b"GET 'a\r\n", "unbalanced quotes in request"),
                          (b"x" * 70000, "too big inline request")):
            client = self.connect()
            client.socket.sendall(sent)
            self.assertEqual(client.read(), Error("ERR Protocol error: " + why))
            with self.assertRaises(OSError):
                client.read()

    def test_hello_changes_the_protocol(self):
        self.client.ask("HSET", "h", "f", "v")
        self.assertEqual(self.client.ask("HGETALL", "h"), ["f", "v"])
        hello = self.client.ask("HELLO", 3, "SETNAME", "me")
        self.assertEqual((hello["proto"], hello["version"], hello["role"]),
                         (3, "7.0.15", "master"))
        self.assertEqual(self.client.ask("HGETALL", "h"), {"f": "v"})
        self.assertEqual(self.client.ask("CLIENT", "GETNAME"), "me")
        self.assertEqual(self.client.ask("HELLO", 2)[5], 2)
        self.assertEqual(self.client.ask("HELLO", 4),
                         Error("NOPROTO unsupported protocol version"))


class Others(Case):
    """What one client does to others."""

    def test_messages_reach_subscribers_of_channels_and_patterns(self):
        old, new = self.connect(), self.connect()
        new.ask("HELLO", 3)
        self.assertEqual(old.ask("SUBSCRIBE", "news", "sport"), ["subscribe", "news", 1])
        self.assertEqual(old.read(), ["subscribe", "sport", 2])
        self.assertEqual(new.ask("PSUBSCRIBE", "n*"), Push(["psubscribe", "n*", 1]))
        self.assertEqual(self.client.ask("PUBLISH", "news", "hi"), 2)
        self.assertEqual(old.read(), ["message", "news", "hi"])
        message = new.read()
        self.assertEqual((type(message), message), (Push, ["pmessage", "n*", "news", "hi"]))
        self.assertIn("only (P|S)SUBSCRIBE", old.ask("GET", "a"))
        self.assertEqual(new.ask("PING"), "PONG")
        old.close()
        self.assertEqual(self.client.ask("PUBSUB", "NUMSUB", "news"), ["news", 0])

    def test_a_transaction_fails_when_somebody_writes_what_it_watches(self):
        other = self.connect()
        self.client.ask("WATCH", "a")
        other.ask("SET", "a", 1)
        self.client.ask("MULTI")
        self.client.ask("SET", "a", 2)
        self.assertIsNone(self.client.ask("EXEC"))
        self.assertEqual(self.client.ask("GET", "a"), "1")

    def test_quit_and_kill_close_connections(self):
        other = self.connect()
        number = other.ask("CLIENT", "ID")
        other.ask("CLIENT", "SETNAME", "victim")
        self.assertIn("name=victim", self.client.ask("CLIENT", "LIST"))
        self.assertEqual(self.client.ask("CLIENT", "KILL", "ID", number), 1)
        with self.assertRaises(OSError):
            other.ask("PING")
        self.assertEqual(self.client.ask("QUIT"), "OK")
        with self.assertRaises(OSError):
            self.client.ask("PING")

    def test_databases_are_apart(self):
        self.client.ask("SET", "a", "zero")
        self.client.ask("SELECT", 15)
        self.assertIsNone(self.client.ask("GET", "a"))
        self.client.ask("SET", "a", "fifteen")
        self.client.ask("FLUSHDB")
        self.assertEqual(self.client.ask("DBSIZE"), 0)
        self.client.ask("SELECT", 0)
        self.assertEqual(self.client.ask("GET", "a"), "zero")


class Waiting(Case):
    """Commands that wait for data."""

    def test_the_first_who_waits_is_served_first(self):
        first, second = self.connect(), self.connect()
        first.send("BLPOP", "none", "queue", 0)
        time.sleep(0.05)
        second.send("BRPOP", "queue", 0)
        second.send("PING")
        time.sleep(0.05)
        self.assertEqual(self.client.ask("RPUSH", "queue", "a", "b", "c"), 3)
        self.assertEqual(first.read(), ["queue", "a"])
        self.assertEqual([second.read(), second.read()], [["queue", "c"], "PONG"])
        self.assertEqual(self.client.ask("LRANGE", "queue", 0, -1), ["b"])

    def test_a_wait_ends_with_its_time(self):
        begun = time.monotonic()
        self.assertIsNone(self.client.ask("BZPOPMIN", "none", 0.1))
        self.assertGreater(time.monotonic() - begun, 0.09)

    def test_an_element_goes_on_from_list_to_list(self):
        other, last = self.connect(), self.connect()
        other.send("BLMOVE", "a", "b", "LEFT", "RIGHT", 0)
        last.send("BLPOP", "b", 0)
        time.sleep(0.05)
        self.client.ask("LPUSH", "a", "x")
        self.assertEqual((other.read(), last.read()), ("x", ["b", "x"]))

    def test_who_has_gone_gets_nothing(self):
        other = self.connect()
        other.send("BLPOP", "queue", 0)
        time.sleep(0.05)
        other.close()
        time.sleep(0.05)
        self.client.ask("LPUSH", "queue", "x")
        self.assertEqual(self.client.ask("LLEN", "queue"), 1)

    def test_in_a_transaction_nothing_waits(self):
        self.client.ask("MULTI")
        self.client.ask("BLPOP", "none", 0)
        self.assertEqual(self.client.ask("EXEC"), [None])


class Clock(Case):
    def test_keys_expire_by_the_clock(self):
        self.client.ask("SET", "a", 1, "PX", 30)
        self.assertEqual(self.client.ask("GET", "a"), "1")
        time.sleep(0.05)
        self.assertIsNone(self.client.ask("GET", "a"))

    def test_what_nobody_asks_for_expires_too(self):
        for i in range(100):
            self.client.ask("SET", i, i, "PX", 1)
        deadline = time.monotonic() + 10
        while self.client.ask("DBSIZE") and time.monotonic() < deadline:
            time.sleep(0.02)
        self.assertEqual(self.client.ask("DBSIZE"), 0)
