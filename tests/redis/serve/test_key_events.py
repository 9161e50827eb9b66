# SPDX-License-Identifier: Apache-2.0
"""Messages about keys that change: notify-keyspace-events."""

import os
import unittest

import pytest

from resp import Server

pytestmark = pytest.mark.realtime


class KeyEvents(unittest.TestCase):
    def setUp(self):
        self.server = Server(os.environ["MUSTER"])
        self.addCleanup(self.server.stop)
        self.client, self.listener = self.server.client(), self.server.client()
        self.addCleanup(self.client.close)
        self.addCleanup(self.listener.close)
        self.listener.ask("PSUBSCRIBE", "__key*", "end")
        self.listener.read()

    def heard(self):
        """What has been published since the last time, as channel and message."""
        self.client.ask("PUBLISH", "end", "")
        messages = []
        while (message := self.listener.read())[2] != "end":
            messages.append(tuple(message[2:]))
        return messages

    def test_who_asks_for_them_hears_of_keys_that_expire(self):
        self.client.ask("SET", "lock", "me", "PX", 1000)
        self.assertEqual(self.heard(), [])
        self.client.ask("CONFIG", "SET", "notify-keyspace-events", "KEx")
        self.client.ask("SET", "other", "me")
        self.client.ask("MUSTER.ADVANCE", "2s")
        self.assertEqual(self.heard(), [("__keyspace@0__:lock", "expired"),
                                        ("__keyevent@0__:expired", "lock")])

    def test_events_are_named_as_redis_names_them(self):
        self.client.ask("CONFIG", "SET", "notify-keyspace-events", "EA")
        for command, events in (
                ("SET s 1 EX 10", "set s expire s"),
                ("INCR s", "incrby s"),
                ("RENAME s t", "rename_from s rename_to t"),
                ("GETDEL t", "del t"),
                ("LPUSH l 1 2", "lpush l"),
                ("LMOVE l m LEFT RIGHT", "rpush m lpop l"),
                ("LPOP l", "lpop l del l"),
                ("HSET h a 1", "hset h"),
                ("ZADD z INCR 1 a", "zincr z"),
                ("DEL h z nothing", "del h del z"),
                ("XADD x 1 a b", "xadd x"),
                ("XGROUP CREATE x g 0", "xgroup-create x"),
                ("XREADGROUP GROUP g c STREAMS x >", "xgroup-createconsumer x")):
            with self.subTest(command=command):
                self.client.ask(*command.split())
                told = [word for channel, key in self.heard()
                        for word in (channel.removeprefix("__keyevent@0__:"), key)]
                self.assertEqual(" ".join(told), events)
