# SPDX-License-Identifier: Apache-2.0
"""What real members meet of the faults in a scenario, and what muster sees of them.

A member says `now` to let a fault strike, and exits when it has seen the effect.
"""

import time

import pytest

from build_directory import SYSTEM_PYTHON
from real_case import SECOND, RealCase

pytestmark = [pytest.mark.ci, pytest.mark.realtime]

NOW = {"acts": {"output": "^now$"}}
LEADS = {"leads": {"output": "^leads", "until": "^lost"}}


def on_now(**entry):
    return {"when": "job_done", **entry}


def until_answer(command, pattern):
    return f"until ask {command} | grep -q '{pattern}'; do sleep 0.05; done\n"


class FakeRedis:
    """Tests for both kinds of Redis."""
    config = NOW

    def strike(self, before, entries, after, **store):
        self.write(f"{before} >/dev/null\necho now\n{after}\nexit 9", self.config,
                   timeline=entries, store=store)
        return self.play_to_exit()[1:]

    def test_a_restart_without_persistence_forgets(self):
        self.strike("ask SET k v", [on_now(store="restart")], until_answer("EXISTS k", "^0"),
                    persistence="none")

    def test_a_crash_refuses_connections_and_persistence_keeps_keys(self):
        lines = self.strike("ask SET k v", [on_now(store="crash", **{"for": "3s"})],
                            until_answer("PING", "refused") + until_answer("PING", "PONG")
                            + "ask GET k", persistence="always")
        self.assertEqual(lines, ["v"])

    def test_a_replica_lacks_what_is_younger_than_its_lag(self):
        lines = self.strike("ask SET old v >/dev/null; sleep 8; ask SET new v",
                            [on_now(store="failover")],
                            until_answer("EXISTS new", "^0") + "ask GET old; ask SET k v",
                            replicas=1, lag="4s")
        self.assertEqual(lines, ["v", "OK"])

    def test_errors_last_for_their_time(self):
        self.strike("true", [on_now(store="answer", error="READONLY", **{"for": "3s"})],
                    until_answer("SET k v", "READONLY") + until_answer("SET k v", "OK"))

    def test_a_dump_comes_back(self):
        lines = self.strike("ask SET k old", [on_now(store="dump"), on_now(store="flushall"),
                                              on_now(then="3s", store="restore")],
                            until_answer("EXISTS k", "^0") + until_answer("EXISTS k", "^1")
                            + "ask GET k")
        self.assertEqual(lines, ["old"])

    def test_a_lost_reply_was_executed(self):
        lines = self.strike("true", [on_now(store="lose_reply")],
                            "n=1; while ask INCR k | grep -q '^[0-9]'; do n=$((n + 1)); done\n"
                            "echo $n; ask GET k")
        self.assertEqual(lines[0], lines[1])


class OverTheFake(FakeRedis, RealCase):
    def test_its_clock_jumps(self):
        self.strike("ask SET k v EX 1000", [on_now(clock="store", step="+1h")],
                    until_answer("EXISTS k", "^0"))


class OverRedisServer(FakeRedis, RealCase):
    config = {**NOW, "redis": "real"}

    def test_it_is_real(self):
        self.assertEqual(self.strike("true", [], "ask PFADD k a"), ["1"])


class Links(RealCase):
    def test_a_partition_holds_back_one_member_only(self):
        self.write("ask PING; sleep 1; [ $MUSTER_NODE = n2 ] || exit 9; sleep 600", nodes=2,
                   timeline=[{"at": "0s", "for": "8s", "partition": [["n1"], ["store"]]}])
        self.assertEqual(self.play_to_exit(), ["PONG", "PONG"])
        answered = {r["p"]: r["t"] for r in self.records("in.reply")}
        self.assertLess(answered["n2"], 8 * SECOND)
        self.assertGreaterEqual(answered["n1"], 8 * SECOND)

    def test_a_slow_link_delays_both_ways(self):
        self.write("ask ECHO hi; exit 9", network={"latency": "400ms"})
        self.assertEqual(self.play_to_exit(), ["hi"])
        asked, answered = self.records("out.request")[-1], self.records("in.reply")[-1]
        self.assertEqual((asked["data"], answered["data"]), (["ECHO", "hi"], "hi"))
        self.assertGreaterEqual(answered["t"] - asked["t"], 0.79 * SECOND)

    def test_a_reset_breaks_a_connection(self):
        self.write("ask BLPOP k 0; exit 9", timeline=[{"when": "out.request", "reset": "n1"}])
        self.assertIn("reset by peer", self.play_to_exit()[0])

    def test_a_restart_closes_an_idle_connection(self):
        self.write("ask BLPOP k 0; exit 9",
                   timeline=[{"when": "out.request", "then": "1s", "store": "restart"}])
        self.assertIn("Server closed the connection", self.play_to_exit()[0])

    def test_a_silent_reset_tells_nobody(self):
        self.write('timeout 4 redis-cli -u "$REDIS_URL" BLPOP k 1; echo $?; exit 9',
                   timeline=[{"when": "out.request", "reset": "n1", "silent": True}])
        self.assertEqual(self.play_to_exit(), ["124"])

    def test_large_values_pass_whole(self):
        self.write("head -c 9000000 /dev/zero | ask -x SET k; ask GET k | wc -c; exit 9")
        self.assertEqual(self.play_to_exit(), ["OK", "9000001"])


class Signals(RealCase):
    def test_a_crash_kills_the_group_and_keeps_the_disk(self):
        self.write('if [ -f "$MUSTER_STATE/child" ]; then\n'
                   '    while kill -0 $(cat "$MUSTER_STATE/child"); do sleep 0.05; done; exit 9\n'
                   'fi\nsleep 600 & echo $! >"$MUSTER_STATE/child"; echo now; wait', NOW,
                   timeline=[on_now(crash="n1", **{"for": "100ms"})])
        self.play_to_exit()
        self.assertEqual(len(self.records("restart")), 1)

    def test_a_pause_stops_the_group(self):
        self.write("echo now; (sleep 2; echo child); exit 9", NOW,
                   timeline=[on_now(pause="n1", **{"for": "5s"})])
        self.play_to_exit()
        self.assertGreaterEqual(self.records("printed")[1]["t"], self.records("resume")[0]["t"])

    def test_a_stop_is_sigterm(self):
        self.write('[ ! -f stopped ] || exit 9; trap "touch stopped; exit" TERM\n'
                   "echo now; while :; do sleep 0.1; done", NOW,
                   timeline=[on_now(stop="n1"), {"when": "stopped", "restart": "n1"}])
        self.play_to_exit()

    def test_a_member_that_exits_is_started_again(self):
        self.write("echo job 1", {"restart_after": "100ms", "acts": {"output": r"job (\d+)"}})
        self.assertIn("n1 repeated job '1', which it had already done at", self.play(1))


class Clocks(RealCase):
    def test_an_offset(self):
        self.write("date +%s; exit 9", clocks={"n1": {"wall_offset": "+1d"}})
        self.assertAlmostEqual(int(self.play_to_exit()[0]), time.time() + 86400, delta=120)

    def test_a_step(self):
        self.write("a=$(date +%s); echo now\n"
                   "until [ $(date +%s) -lt $((a - 3000)) ]; do sleep 0.1; done; exit 9", NOW,
                   timeline=[on_now(clock="n1", which="wall", step="-1h")])
        self.play_to_exit()

    def test_faster_time_passes_for_members_and_redis(self):
        self.write("ask SET k v EX 200; sleep 201; ask EXISTS k; exit 9", {"speed": 100},
                   duration="3h")
        began = time.monotonic()
        self.assertEqual(self.play_to_exit(), ["OK", "0"])
        self.assertLess(time.monotonic() - began, 100)


class Leaders(RealCase):
    def test_two_leaders_by_output(self):
        self.write("echo leads; sleep 600", LEADS, 2, always=["one_leader"], seeds="1..2")
        output = self.play(1)
        self.assertRegex(output, "n. leads while n. believes that it leads")
        self.assertIn("2 of 2 runs failed", output)
        self.assertIn("another run may differ", output)

    def test_quick_handovers_are_not_two_leaders(self):
        self.write('while :; do [ "$(ask SET k v NX)" = OK ] || continue\n'
                   "echo leads; echo lost; ask DEL k >/dev/null\n"
                   '[ "$(ask INCR n)" -lt 30 ] || exit 9; done', LEADS, 3, always=["one_leader"])
        self.play_to_exit()
        self.assertGreaterEqual(len(self.records("leader_elected")), 30)

    def wake_up(self, then):
        """n1 leads and is paused, n2 takes over, and n1 wakes up."""
        self.write('if [ $MUSTER_NODE = n1 ]; then trap "woken=1" CONT; echo leads; touch led\n'
                   f'    while [ -z "$woken" ]; do :; done; {then}; ask PING; exit 9\n'
                   "fi\nuntil [ -f led ] && ask GET go | grep -q 1; do sleep 0.05; done\n"
                   "echo leads; sleep 600", LEADS, 2, always=["one_leader"],
                   timeline=[{"when": "leader_elected", "of": "n1", "pause": "n1"},
                             {"when": "pause", "store": "set", "key": "go", "value": "1"},
                             {"when": "leader_elected", "of": "n2", "resume": "n1"}])
        (self.folder / "led").touch()
        return self.play(1)

    def test_a_leader_that_wakes_up_and_goes_on(self):
        self.assertIn("n1 wakes up and goes on leading while n2", self.wake_up("true"))

    def test_a_leader_that_wakes_up_and_steps_down(self):
        self.assertIn("exited with status 9", self.wake_up("echo lost"))

    def serve_folders(self, member, **keys):
        """Each member answers /leader with 200 while its folder has that file."""
        self.write(f'cd "$MUSTER_STATE"; {member}\n'
                   f"exec {SYSTEM_PYTHON} -m http.server -b 127.0.0.1 $PORT 2>/dev/null",
                   {"leads": {"url": "/leader", "status": 200}}, 2, always=["one_leader"], **keys)
        return self.play(1)

    def test_two_leaders_by_url(self):
        self.assertRegex(self.serve_folders("touch leader"), "n. leads while n. believes")

    def test_a_handover_by_url(self):
        output = self.serve_folders(
            "wait_for() { until ask GET $1 | grep -q 1; do sleep 0.05; done; }\n"
            "if [ $MUSTER_NODE = n1 ]; then touch leader\n"
            "    (wait_for go; rm leader; ask SET gone 1) &\n"
            "else (wait_for gone; touch leader; wait_for end; kill $$) & fi",
            timeline=[{"when": "leader_elected", "of": n, "store": "set", "key": key, "value": "1"}
                      for n, key in (("n1", "go"), ("n2", "end"))])
        self.assertIn("n2 died of signal 15", output)
        self.assertEqual([r["p"] for r in self.records("leader_elected")], ["n1", "n2"])

    def test_the_owner_of_a_key_leads_until_it_expires(self):
        self.write("[ $MUSTER_NODE = n1 ] || ask SET k token-$$ PX 2000; sleep 600",
                   {"leads": {"key": "k"}}, 2, expect=[{"event": "leader_lost", "at_most": 0}])
        self.play(2)
        self.assertEqual([r["p"] for r in self.records("leader_elected")], ["n2"])

    def test_the_owner_of_a_key_may_read_it_at_once(self):
        self.write("ask SET k token; ask GET k; sleep 600", {"leads": {"key": "k"}},
                   expect=[{"event": "leader_elected", "at_most": 0}])
        self.assertIn("leader_elected", self.play(2))

    def test_no_leader_within_a_time(self):
        self.write("sleep 600", {"leads": {"key": "k"}}, expect=[{"by": "1s", "leader": "any"}])
        self.assertIn("there is no leader", self.play(2))
