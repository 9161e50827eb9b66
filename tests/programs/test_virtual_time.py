# SPDX-License-Identifier: Apache-2.0
"""Unmodified programs in virtual time. The programs are shell scripts, which start quickly."""

import os
import re
import signal

import pytest

from real_case import SECOND, RealCase, wait_for

# `ask` leaves the first line of the reply in $reply, over one connection.
PRELUDE = r'''
connect() { exec 3<>"/dev/tcp/${1-$REDIS_HOST}/$REDIS_PORT"; }
receive() { read -r reply <&3 && reply=${reply%$'\r'}; }
ask() { echo "$*" >&3; receive; }
idle() { exec sleep 9999; }
'''
LOCK = '''connect; until ask SET lock "$MUSTER_NODE" NX EX 5; [ "$reply" = +OK ]; do sleep 2; done
echo elected; while sleep 2; do ask EXPIRE lock 5; done'''
LEADS = {"leads": {"output": "elected", "until": "deposed"}}
PAUSE = {"at": "3s", "pause": "leader", "for": "9s"}
# Greets each client, and keeps the connection open.
SERVER = ["perl", "-e", r'''sleep 2; socket S, 2, 1, 0; bind S, pack "Snx12", 2, 6379; listen S, 9;
$SIG{PIPE} = "IGNORE"; while (accept my $c, S) { syswrite $c, "hello\n"; push @all, $c }''']


class VirtualCase(RealCase):
    def write(self, member, config=None, nodes=1, cluster=None, **keys):
        config = {"time": "virtual", "run": ["bash", "member.sh"], **(config or {})}
        cluster = {"process": "command", "nodes": nodes, "config": config, **(cluster or {})}
        super().write(PRELUDE + member, cluster=cluster, **{"duration": "20s", **keys})

    def lines(self, member, *timeline, **keys):
        """(second, text) of each line. Every fault must be effective."""
        self.write(member + "\nidle", timeline=timeline, **keys)
        self.play(0, "--strict")
        return [(r["t"] // SECOND, r.get("data", "").split(": ")[-1])
                for r in self.records("printed")]


class Commands(VirtualCase):
    def test_cr_and_nul_hide_nothing_from_patterns(self):
        self.write(r"printf '\0elected\r\n'; idle",
                   {"leads": {"output": "^elected$", "until": "deposed"}}, 2)
        self.assertIn("one_leader violated", self.play(1))

    @pytest.mark.ci
    def test_a_failure_repeats_and_replays(self):
        self.write(LOCK, LEADS, 2, timeline=[PAUSE])
        self.assertIn("one_leader violated at 12.", self.play(1, "--html", "x.html"))
        self.assertGreater((self.folder / "x.html").stat().st_size, 10000)
        self.muster(1, "run", "x.yaml", "--trace-dir", "again", "--seeds", "1..2", "--jobs", 2)
        self.muster(0, "diff", "traces/x-1.jsonl", "again/x-1.jsonl")
        self.muster(3, "diff", "traces/x-1.jsonl", "again/x-2.jsonl")
        self.assertIn("identical", self.muster(0, "replay", "traces/x-1.jsonl"))
        self.write(LOCK + " # edited", LEADS, 2)
        self.assertRegex(self.muster(3, "replay", "traces/x-1.jsonl"), r"(?s)changed.*member.sh")

    @pytest.mark.ci
    def test_a_finding_is_shrunk_and_runs_from_another_directory(self):
        self.write(LOCK, LEADS, 2, duration="30s",
                   fuzz={"faults": ["pause"], "count": "2..3", "length": "8s..9s"})
        self.muster(1, "fuzz", "x.yaml", "--fail-fast", "--runs", 30, "-o", "found", "--jobs", 1)
        finding = min((self.folder / "found").glob("*.yaml"), key=lambda p: len(p.name))
        self.assertEqual(len(re.findall(r"- {.*pause", finding.read_text())), 1)
        self.assertIn("one_leader violated", self.muster(1, "run", finding))
        self.muster(0, "shrink", finding, "-o", "found/small.yaml", "--jobs", 1)
        self.muster(1, "run", finding, "--trace-dir", "found", "--fail-fast", "--jobs", 1)
        moved = self.folder / "another" / "checkout"
        moved.mkdir(parents=True)
        for name in ("found", "member.sh", "x.yaml"):
            (self.folder / name).rename(moved / name)
        for name in (finding.name, "small.yaml"):
            self.assertIn("one_leader violated",
                          self.muster(1, "run", moved / "found" / name, "--fail-fast"))
        self.assertEqual(self.muster(0, "replay", *moved.glob("*/*.jsonl")).count("identical"), 3)

    @pytest.mark.ci
    def test_each_cause_of_a_symptom_gets_a_file(self):
        script = 'eventually("p", function(e) return e.event == "printed" and e.data == "+PONG" '
        self.write("connect; while ask PING; do echo $reply; sleep 3; done; echo lost; idle",
                   {"events": {"gone": "lost"}}, cluster={"script": script + "end)"},
                   fuzz={"faults": ["store_crash", "store_reset"], "count": 1})
        self.muster(2, "fuzz", "x.yaml", "--runs", 8, "--shrink-time", 0, "--jobs", 1)
        found = [re.search(r"store: (\w+)", path.read_text())[1]
                 for path in self.folder.glob("findings/**/*.yaml")]
        self.assertCountEqual(found, ["crash", "reset"])

    @pytest.mark.ci
    def test_every_file_of_a_campaign_runs_where_it_is(self):
        script = 'always("p", function(e) return e.event ~= "fired" or "a fault" end)'
        self.write("connect; ask PING; idle", cluster={"script": script})
        options = ("--shrink-time", 0, "--jobs", 1)
        self.muster(1, "fuzz", "x.yaml", "--runs", 12, *options)
        self.muster(1, "fuzz", "x.yaml", "--runs", 0, "--corpus", "findings/unshrunk",
                    "-o", "again", *options)
        for name in ("findings", "findings/unshrunk", "again"):
            finding = min(self.folder.glob(name + "/*.yaml"))
            self.assertIn("p violated", self.muster(1, "run", finding))

    def test_a_failure_at_the_end_is_not_blamed_on_bookkeeping(self):
        self.write("idle", cluster={"script": 'eventually("p", function() return false end)'})
        output = self.play(2)
        self.assertIn("620.000 s  the run ends", output)
        self.assertNotIn("system_calls", output)

    @pytest.mark.ci
    def test_shrink_goes_on_after_a_simpler_value_helps(self):
        script = """local seen = {n1 = 0, n2 = 0}
        always("p", function(e)
          if e.event ~= "crash" then return true end
          if e.member ~= "n3" then seen[e.member] = seen[e.member] + 1; return true end
          return seen.n2 == 0 or seen.n1 < (e.at % 1000 == 0 and 1 or 3), "too many"
        end)"""
        self.write("idle", nodes=3, cluster={"script": script}, timeline=[
            {"at": "1s", "crash": "n1", "for": "1s", "every": "2s", "count": 3},
            {"at": "8s", "crash": "n2"}, {"at": "10123ms", "crash": "n3"}])
        self.muster(0, "shrink", "x.yaml", "--jobs", 1)
        self.assertNotIn("every", (self.folder / "x-shrunk.yaml").read_text())

    def test_shrink_rejects_a_failure_that_does_not_repeat(self):
        self.write("echo x >>outside; cat outside; exit 1")
        self.assertIn("does not repeat", self.muster(3, "shrink", "x.yaml", "--jobs", 1,
                                                     "--property", "service_runs"))
        self.assertFalse((self.folder / "x-shrunk.yaml").exists())

    @pytest.mark.ci
    def test_the_time_option(self):
        self.write("sleep 600; exit 1", {"time": "real"}, duration="1h")
        self.assertIn("--seed 1 --clock virtual", self.play(1, "--clock", "virtual"))
        self.muster(0, "replay", "traces/x-1.jsonl")
        self.muster(0, "shrink", "x.yaml", "--clock", "virtual", "--time", "1m")
        self.muster(1, "run", "x-shrunk.yaml")
        self.muster(1, "fuzz", "x.yaml", "--clock", "virtual", "--runs", 3, "--shrink-time", 0)
        self.assertIn("do not repeat", self.muster(64, "fuzz", "x.yaml", "--clock", "real"))
        self.play(64, "--clock", "soon")
        self.write('echo "$REDIS_HOST"; exit 1', expect_failure="service_runs")
        self.play(0, "--clock", "real")
        self.assertEqual(self.printed(), ["127.0.0.1"])

    def test_a_failure_that_does_not_repeat_is_a_divergence(self):
        self.write("echo x >>outside; cat outside; exit 1", seeds=2)
        self.assertRegex(self.play(3), r"first differing system call.*\n.*write.*\n.*\n"
                                       r" *first: .*exit.*\n *second: .*printed")

    def test_a_divergence_in_a_call_shows_both_calls(self):
        self.write('echo x >>outside; perl -MIO::Socket -e \'print {IO::Socket::INET->new('
                   '"$ENV{REDIS_HOST}:6379")} "GET " . (-s "outside") . "\\r\\n"\'; exit 1')
        self.assertRegex(self.play(3), r'first:  (\{.*"net.sent".*"GET )\d(.*\n) *second: \1\d\2')

    def test_records_kept_for_a_rerun_take_no_memory(self):
        self.environment["ASAN_OPTIONS"] = os.getenv("ASAN_OPTIONS", "") + (
            ":quarantine_size_mb=0:detect_stack_use_after_return=0")  # both hold freed memory
        peaks = []
        for lines in (1, 2000):
            self.write(f"yes $(printf %09999d) | head -{lines}; touch {lines}; "
                       "while sleep 1; do :; done", duration="100h")
            process = self.start("run", "x.yaml", "--jobs", 1)
            try:
                wait_for((self.folder / str(lines)).exists)
                with open(f"/proc/{process.pid}/task/{process.pid}/children") as children:
                    (worker,) = children.read().split()
                with open(f"/proc/{worker}/status") as status:
                    peaks.append(int(re.search(r"VmHWM:\s*(\d+) kB", status.read())[1]))
            finally:
                os.killpg(process.pid, signal.SIGKILL)
            wait_for(lambda: not any(self.temporary.iterdir()))
            self.finish(process, -signal.SIGKILL)
        self.assertLess(peaks[1], peaks[0] + 4000)

    def test_nothing_is_left_after_a_kill(self):
        self.write('touch started; while sleep 1; do :; done', duration="100h")
        process = self.start("run", "x.yaml")
        wait_for((self.folder / "started").exists)
        os.killpg(process.pid, signal.SIGKILL)
        wait_for(lambda: not any(self.temporary.iterdir()))
        self.finish(process, -signal.SIGKILL)

    def test_new_writes_a_scenario_that_passes(self):
        (self.folder / "sub").mkdir()
        (self.folder / "a.sh").write_text('echo "$1"; exec sleep 999')
        self.muster(0, "new", "sub/x.yaml", "--", "sh", "a.sh", "--a: '${b}' #")
        self.muster(0, "run", "sub/x.yaml", "--strict", "--trace-dir", "traces")
        self.assertEqual(set(self.printed()), {"--a: '${b}' #"})

    def test_with_overrides_the_time(self):
        self.write("date -u +%F; idle", {"time": None}, duration="1h")
        self.play(0, "--with", "time=virtual")
        self.assertIn("2026-01-01", next((self.folder / "traces").iterdir()).read_text())

    def test_what_cannot_work_is_rejected(self):
        group = {"run": ["true"]}
        for message, keys in (
                ("'twin' cannot be injected", {"timeline": [{"at": "1s", "twin": "n1"}]}),
                ("'disk_rot' needs a simulated disk", {"fuzz": {"faults": ["disk_rot"]}}),
                ("is a group", {"config": {"redis": "real"}}),
                ("needs 'time: virtual'", {"config": {"time": "real", "setup": ["true"]}}),
                ("built-in event", {"config": {"events": {"crash": "x"}}}),
                ("capture group", {"config": {"leads": {"output": "x", "term": 1}}}),
                ("already a node", {"cluster": {"groups": {"n": {**group, "nodes": 1}}}}),
                ("a cycle", {"cluster": {"groups": {"a": {**group, "after": ["a"]}}}}),
                ("a cycle", {"cluster": {"groups": {"a": {**group, "after": ["b"]},
                                                    "b": {**group, "after": ["a"]}}}}),
                ("not a group", {"cluster": {"groups": {"a": {**group, "after": ["b"]}}}}),
                ("write $${ ", {"config": {"run": ["sh", "-c", "echo ${MUSTER_NODE#n}"]}}),
                ("needs 'run'", {"cluster": {"groups": {"a": {}}}})):
            self.write("idle", **keys)
            self.assertIn(message, self.play(65))


class Nodes(VirtualCase):
    def test_a_group_can_wait_for_a_later_one(self):
        group = {"run": ["bash", "member.sh"], "ready": {"output": "."}}
        self.assertEqual(
            self.lines('sleep 1; echo "$MUSTER_NODE"',
                       cluster={"groups": {"a": {**group, "after": ["b"]}, "b": group}}),
            [(1, "b"), (2, "a"), (3, "n1")])

    def test_the_warning_about_an_unsupported_option_is_whole(self):
        self.write("perl -e 'socket S, 2, 1, 0; getsockopt S, 6, 999'; idle")
        self.assertIn("option 999 is not supported in virtual time; `muster run -v`", self.play(0))

    def test_state_survives_unless_the_disk_is_lost(self):
        self.assertEqual(
            self.lines('printf x >>"$MUSTER_STATE/f"; echo "$(<"$MUSTER_STATE/f")"',
                       {"at": "1s", "crash": "n1", "for": "1s"},
                       {"at": "3s", "stop": "n1", "for": "1s"},
                       {"at": "5s", "crash": "n1", "disk": "lost", "for": "1s"},
                       config={"setup": ["sh", "-c", "printf s >>$MUSTER_STATE/f"]}),
            [(0, "sx"), (2, "sxx"), (4, "sxxx"), (6, "sx")])

    def test_initial_clocks(self):
        self.assertEqual(self.lines("sleep 10; echo $((EPOCHSECONDS % 86400))",
                                    clocks={"n1": {"wall_offset": "+1h"}}), [(10, "3610")])

    def test_clock_faults_and_slowness(self):
        script = "sleep 10; echo $((EPOCHSECONDS % 86400))"
        for fault, line in (({"clock": "n1", "which": "wall", "step": "+1h"}, (10, "3610")),
                            ({"clock": "n1", "step": "+4s"}, (6, "6")),
                            ({"clock": "n1", "drift": "500000ppm"}, (7, "10")),
                            ({"slow": "n1", "by": "3s", "for": "11s"}, (13, "13"))):
            self.assertEqual(self.lines(script, {"at": "1s", **fault}), [line])

    def test_failures_of_the_program(self):
        self.write("printf 'x%.0s' {1..900}; echo ' the reason'; exit 4")
        self.assertRegex(self.play(1), r"(?s)status 4 by itself.*x{900} the reason")
        self.write("trap '' TERM; idle", timeline=[{"at": "1s", "stop": "n1"}])
        self.assertIn("ignores SIGTERM", self.play(1))
        self.write("", {"run": ["no-such-program"], "restart_after": "1s"})
        self.assertIn("No such file", self.play(1))
        self.write("idle", {"ready": {"port": 80}})
        self.assertIn("n1 never became ready", self.play(1))
        self.write("sleep 2; echo up; idle", {"ready": {"output": "up"}},
                   timeline=[{"at": "1s", "crash": "n1", "for": "18s"}])
        self.play(0, "--strict")  # the run waits for it

    def test_restart_after(self):
        self.assertEqual(self.lines("echo up; exit", config={"restart_after": "15s"}),
                         [(0, "up"), (15, "up")])

    def test_restart_after_does_not_hide_a_crash_loop(self):
        self.write("echo no such module; exit 1", {"restart_after": "1s"})
        self.assertRegex(self.play(1), "crash loop.*no such module")
        self.write("exit 1", {"restart_after": "1s"}, timeline=[{"at": "0s", "store": "crash"}])
        self.play(0)

    def test_faults_between_groups(self):
        groups = {"groups": {"db": {"nodes": 2, "run": SERVER, "ready": {"port": 6379}}}}
        script = 'sleep 2; REDIS_PORT=6379 connect db2; receive; echo "$reply"; receive; echo end'
        hello = (4, "hello")
        for fault, lines in (
                ({"crash": "db", "disk": "cached"}, [hello, (9, "end")]),
                ({"crash": "db"}, [hello]),
                ({"reset": "n1", "endpoint": "db2"},
                 [hello, (9, "Connection reset by peer"), (9, "end")]),
                ({"at": "3s", "partition": [["n1"], ["db"]], "for": "3500ms"}, [(7, "hello")]),
                ({"at": "3s", "link": "n1-db2", "latency": "300ms"}, [(5, "hello")])):
            self.assertEqual(self.lines(script, {"at": "9s", **fault}, cluster=groups), lines)

    @pytest.mark.ci
    def test_a_slow_link_delivers_evenly(self):
        script = """connect; for _ in {1..40}; do echo PING >&3; sleep 0.3; done &
                    while receive; do echo pong; done"""
        for start, skipped in (("0s", 0), ("1s", 25)):  # a sudden change causes timeouts at first
            self.lines(script, {"at": start, "link": "n1-store", "latency": "800ms"})
            times = [r["t"] / SECOND for r in self.records("printed")][skipped:]
            self.assertEqual([round(b - a, 2) for a, b in zip(times, times[1:])],
                             [0.3] * (39 - skipped))


class Redis(VirtualCase):
    @pytest.mark.ci
    def test_faults(self):
        script = 'connect; ask INCR n; sleep 2; connect; ask INCR n && echo "${reply%% *}"'
        for fault, store, line in (
                ({"store": "flushall"}, {}, (2, ":1")),
                ({"store": "evict", "key": "n"}, {}, (2, ":1")),
                ({"store": "set", "key": "n", "value": "7"}, {}, (2, ":8")),
                ({"store": "restart"}, {"persistence": "none"}, (2, ":1")),
                ({"store": "restart"}, {"persistence": "always"}, (2, ":2")),
                ({"store": "failover"}, {"replicas": 1, "lag": "5s"}, (2, ":1")),
                ({"store": "failover"}, {"replicas": 1, "lag": "1ms"}, (2, ":2")),
                ({"store": "crash"}, {}, (2, "Connection refused")),
                ({"store": "answer", "error": "OOM"}, {}, (2, "-OOM")),
                ({"store": "slow", "latency": "3s"}, {}, (5, ":2")),
                ({"store": "lose_reply"}, {}, (2, "Connection reset by peer")),
                ({"partition": [["n1"], ["store"]], "for": "3500ms"}, {}, (5, ":2"))):
            self.assertEqual(self.lines(script, {"at": "1s", **fault}, store=store)[0], line, fault)

    def test_how_a_blocked_command_ends(self):
        script = 'connect; ask BLPOP list 5; echo "${reply%% *}"'
        self.assertEqual(self.lines(script), [(5, "*-1")])
        for fault, lines in (({"store": "restart"}, [(1, "")]),
                             ({"store": "reset"}, [(1, "Connection reset by peer")]),
                             ({"store": "demote"}, [(1, "-UNBLOCKED")]),
                             ({"reset": "n1", "silent": True}, [])):
            self.assertEqual(self.lines(script, {"at": "1s", **fault}, store={"replicas": 1})[:1],
                             lines, fault)

    def test_subscribers_hear_of_expiry(self):
        self.assertIn((3, "k"), self.lines(
            "connect; ask CONFIG SET notify-keyspace-events Ex; ask SET k v EX 3\n"
            'ask SUBSCRIBE __keyevent@0__:expired; while receive; do echo "$reply"; done'))

    def test_a_restart_changes_the_run_id(self):
        lines = self.lines(
            "for i in 1 2 3; do connect; ask INFO; grep -m1 run_id <&3; sleep 2; done",
            {"at": "3s", "store": "restart"})
        self.assertEqual([text == lines[0][1] for _, text in lines], [True, True, False])


class Events(VirtualCase):
    def test_events_reach_the_timeline_expectations_and_lua(self):
        script = ('always("small", function(e) if e.event == "wrote" then '
                  'return e[2] < %d, e[1] .. " is too large" end end)')
        for limit, code in ((8, 0), (7, 1)):
            self.write("echo a b=7; sleep 2; echo c=9; idle", {"events": {"wrote": r"(.*)=(\d)"}},
                       cluster={"script": script % limit}, always=["small"],
                       timeline=[{"when": "wrote", "then": "1s", "crash": "n1"}],
                       expect=[{"event": "wrote", "count": 1}])
            output = self.play(code)
        self.assertIn("a b is too large", output)

    def test_one_leader_per_term(self):
        leads = {"leads": {"output": r"term n?(\d)", "term": 1}}
        self.write('echo "term $MUSTER_NODE"; idle', leads, 2)
        self.play(0)
        self.write("echo term 4; idle", leads, 2)
        self.assertIn("one_leader_per_epoch violated", self.play(1))

    def test_stale_holder(self):
        script = ('if [ "$MUSTER_NODE" = n1 ]; then echo elected; sleep %d; '
                  "else sleep 5; echo elected; fi; echo deposed; idle")
        for seconds, always, code in ((14, [], 0), (4, ["no_stale_holder"], 0),
                                      (14, ["no_stale_holder"], 1)):
            self.write(script % seconds, LEADS, 2, timeline=[PAUSE], always=always)
            output = self.play(code)
        self.assertIn("n2 led during its pause", output)

    def test_a_resumed_leader_may_notice_before_it_acts(self):
        self.write('if [ "$MUSTER_NODE" = n1 ]; then echo elected; sleep 4; echo deposed; '
                   "else sleep 5; echo elected; fi; idle", LEADS, 2, timeline=[PAUSE])
        self.play(0, "--strict")

    def test_a_resumed_leader_counts_once_it_waits_again(self):
        self.write('if [ "$MUSTER_NODE" = n1 ]; then echo elected; sleep 4; sleep 0.001; '
                   "echo deposed; else sleep 5; echo elected; fi; idle", LEADS, 2, timeline=[PAUSE])
        self.assertIn("goes on leading", self.play(1))

    def test_a_line_needs_no_newline(self):
        self.write("printf elected; idle", LEADS, 2)
        for clock in ("virtual", "real"):
            self.assertIn("one_leader violated", self.play(1, "--clock", clock))

    def test_every_match_counts_once(self):
        self.write("printf 'job a, job'; sleep 1; echo x >&2; echo ' b, job c'; printf end; idle",
                   {"acts": {"output": r"job (\w)"}, "events": {"first": "^.", "empty": "y*"}})
        self.play(0)
        self.assertEqual([r["data"] for r in self.records("job_done")], ["a", "b", "c"])
        self.assertEqual(self.printed(), ["x", "job a, job b, job c", "end"])
        self.assertEqual([len(self.records(kind)) for kind in ("first", "empty")], [3, 3])

    def test_a_line_that_matches_output_and_until(self):
        for line, until, code, warns in (("deposed, elected", "deposed", 1, True),
                                         ("elected, deposed", "deposed", 0, True),
                                         ("elected", "elect", 1, False),
                                         ("not elected", "not elected", 0, False)):
            self.write(f"echo {line}; idle", {"leads": {"output": "elected", "until": until}}, 2)
            self.assertEqual("matches both" in self.play(code), warns, line)

    @pytest.mark.ci
    def test_an_event_that_never_matches_is_reported(self):
        self.write("echo paid; idle", {"events": {"good": "paid", "typo": "payd"}}, duration="1s",
                   expect=[{"event": "typo", "at_most": 1}])
        self.assertIn("`events.typo`", self.play(2, "--strict", "--clock", "real"))
        self.assertEqual(set(re.findall(r"`events.(\w+)`", self.play(2, "--strict"))), {"typo"})

    def test_leader_by_key(self):
        self.write(LOCK.replace("$MUSTER_NODE", "token$PORT"), {"leads": {"key": "lock"}}, 2,
                   timeline=[PAUSE])
        self.play(0)
        self.assertEqual([r["t"] // SECOND for r in self.records("leader_elected")], [0, 8])

    def test_leader_by_url(self):
        server = r'''socket S, 2, 1, 0; bind S, pack "Snx12", 2, $ENV{PORT}; listen S, 9;
        while (accept C, S) { sysread C, $_, 999;
            printf C "HTTP/1.1 %d x\n\n", time % 60 >= $ENV{PORT} - 8000 ? 200 : 503; close C }'''
        self.write("", {"run": ["perl", "-e", server], "leads": {"url": "/"}}, 2)
        self.assertIn("one_leader violated at 2.", self.play(1))

    def test_a_pattern_that_never_matches_is_reported(self):
        self.write("idle", LEADS)
        self.assertIn("`leads` never matched", self.play(0))

    def test_checker(self):
        for word, code in (("hello", 0), ("other", 1)):
            self.write(f"echo {word}; idle", {"check": ["grep", "-q", '"hel[l]o"']})
            self.play(code)


class Durability(VirtualCase):
    def test_wait_ends_with_the_lag_or_the_timeout(self):
        member = "connect; ask SET k 1; for ms in 1000 0; do ask WAIT 1 $ms; echo $reply; done"
        self.assertEqual(self.lines(member, store={"replicas": 1, "lag": "3s"}),
                         [(1, ":0"), (3, ":1")])

    def test_the_clock_of_one_master_jumps(self):
        member = """each() { for m in 1 2; do connect master.$m; ask "$@"; echo $reply; done; }
each SET k 1 EX 9 >/dev/null; sleep 2; each EXISTS k"""
        self.assertEqual(self.lines(member, {"at": "1s", "clock": "master.2", "step": "+9s"},
                                    store={"masters": 2}), [(2, ":1"), (2, ":0")])
