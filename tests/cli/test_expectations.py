# SPDX-License-Identifier: Apache-2.0
"""Every form of expectation can fail, and one that cannot is reported."""

import json
import platform
import subprocess
from pathlib import Path

import pytest

from common import Case


def lua(script, rest=""):
    return f"cluster: {{process: lua, script: {json.dumps(script + ' sleep(1e6)')}}}\n{rest}\n"


N1 = 'if me == "n1" then leading(true) end while sleep(1000) do redis("PING") end'
WRITES = lua('act("write", 1)', "targets: {db: {runs: write}}")
CRASH = "timeline: [{at: 30s, crash: leader}]\n"
TRIGGER = "timeline: [{at: 20s, trigger: safe_mode}]\n"
SICK = "health: {n1: [{at: 5s, circuit_breaker: OPEN}, {at: 9s, healthy: true}]}\n"
CUT = "timeline: [{at: 10s, for: 5s, partition: [[n1], [n2, n3, store]]}"
BREAKERS = ("timeline: [{at: 20s, health: {n1: {circuit_breaker: OPEN}}},\n"
            "           {at: 40s, health: {n2: {circuit_breaker: OPEN}}}]\n")
WORK = """cluster: {config: {work_items: 8, recovery_actions: {send: {}}}}
timeline: [{at: 20s, every: 1s, count: 3, work: {id: a, action: send}, on: n2},
           {at: 30s, for: 1s, crash: n2}]
"""
TWICE = lua(N1, "timeline: [{at: 9s, for: 1s, crash: n2}, {at: 20s, for: 9s, crash: n3}]")

# A scenario, a true statement about it, and a false one.
PAIRS = [
    (lua(N1), "during: [0s, 9s], leader: n1", "during: [0s, 9s], leader: none"),
    ("", "during: [20s, 60s], leader: any", "during: [0s, 60s], leader: any"),
    (lua("leading(true)"), "at: 1s, leader: any", "at: 1s, leader: n3"),
    (lua(N1, "timeline: [{at: 9s, for: 5s, stop: n1}]"),
     "after: 9s, by: 15s, leader: n1", "during: [5s, 60s], leader: n1"),
    (lua(N1, "timeline: [{at: 9s, crash: leader, as: old}]"),
     "event: crash, of: old, count: 1", "by: 52s, leader: {not: old}"),
    (lua(N1, "timeline: [{at: 9s, crash: followers, as: old}]"),
     "event: crash, of: old, count: 1", "by: 8s, event: crash, of: old, count: 0"),
    (lua(N1, "timeline: [{at: 9s, crash: n2}]"),
     "event: crash, of: leader, count: 0", "event: crash, of: followers, count: 0"),
    (lua(N1, "timeline: [{at: 9s, crash: n1}, {when: crash, of: leader, crash: n2}]"),
     "event: crash, of: any, at_least: 2", "event: crash, of: leader, at_most: 0"),
    (lua(N1, CUT + ", {at: 20s, partition: [[minority], [majority, store]]}]"),
     "at: 60s, leader: minority", "at: 5s, leader: {not: minority}"),
    (lua(N1, "timeline: [{at: 10s, partition: [[n1], [store]]}]"),
     "at: 60s, leader: minority", "at: 60s, leader: majority"),
    (lua('if me == "n1" then leading(true) leading(true) end'),
     "leaders: [n1]", "leaders: [n1, n1]"),
    (lua('event "lost" ()'), "event: lost, count: 3", "event: lost, count: 0"),
    (lua('counter "bytes" (2^32)'), "counter: bytes", "counter: bytes, at_most: 4294967294"),
    (WRITES, "target: db, accepted: 3", "target: db, accepted: 3, at_most: 1"),
    (CRASH, "at: 31s, mode: PRIMARY", "at: 31s, mode: PRIMARY, of: all"),
    (CRASH, "leaderless: {longest: 21s}", "leaderless: {longest: 1s}"),
    ("cluster: {nodes: 1}\n",
     "state: {lease: leading, epoch: 1}", "state: {lease: leading, epoch: 0}"),
    (TRIGGER, "result: success, action: safe_mode", "result: success, action: cache_purge"),
    (TRIGGER, "result: success, action: safe_mode, subject: leader",
     "result: success, action: safe_mode, subject: followers"),
    (SICK, "recovery: {longest: 4s}", "recovery: {longest: 3s}"),
    (BREAKERS, "during: [20s, 40s], mode: PRIMARY, of: cluster",
     "by: 40s, mode: HEURISTIC, of: cluster"),
    (BREAKERS, "after: 40s, by: 55s, state: {breaker: OPEN, mode: HEURISTIC}, of: cluster",
     "at: 59s, state: {breaker: CLOSED}, of: cluster"),
    ("", "at: 30s, mode: PRIMARY, of: cluster", "at: 1s, mode: PRIMARY, of: cluster"),
    (WORK, "result: success, action: send, count: 3", "result: failed, action: send"),
    (WORK, "result: success, action: send, of: n2", "result: success, action: safe_mode"),
    (CRASH, "after: crash, by: 25s, leader: any", "after: crash, by: 5s, leader: any"),
    (CRASH, "after: crash, during: [0s, 5s], leader: none", "after: crash, leader: none, at: 25s"),
    (CRASH, "after: crash, event: crash, count: 0", "after: pause, event: crash, count: 0"),
    (CRASH, "after: crash, by: 30s, event: crash, count: 0",
     "after: crash, by: 31s, event: crash, count: 0"),
    (CRASH, "after: crash, leaderless: {longest: 21s}", "after: crash, leaderless: {longest: 1s}"),
    (CUT + ", {at: 30s, for: 9s, partition: [[n1], [store]]}]\n",
     "after: {event: partition, nth: 1}, by: 6s, event: heal",
     "after: {event: partition, nth: 2}, by: 6s, event: heal"),
    ("timeline: [{at: 30s, crash: all}]\n", "after: crash, event: crash, count: 0",
     "at: 40s, mode: PRIMARY, of: cluster"),
    (TWICE, "after: {event: crash, nth: 1}, by: 2s, event: restart",
     "after: {event: crash, nth: 2}, by: 2s, event: restart"),
    (TWICE, "after: {event: crash, of: n2}, by: 2s, event: restart",
     "after: {event: crash, of: n3}, by: 2s, event: restart"),
]
PROGRAM = """cluster: {process: command, nodes: 1, config: {time: virtual,
  run: [bash, -c, 'echo PING >/dev/tcp/$REDIS_HOST/6379; exec sleep 99']}}
"""
JOURNAL = """cluster: {process: command, nodes: 1,
  config: {time: virtual, root: private, run: [./app]}}
"""
PROGRAM_PAIRS = [
    (PROGRAM, "event: net.sent, peer: store", "event: net.sent, peer: n1"),
    (PROGRAM, "event: net.sent, port: 6379", "event: net.sent, port: 6380"),
    (PROGRAM, "event: net.sent, calls: PING", "event: net.sent, calls: SET"),
    (PROGRAM, "event: process.executed, path: bash", "event: process.executed, path: ash"),
    (JOURNAL, "event: code.entered, function: cut", "event: code.entered, function: repair"),
    (JOURNAL, "event: code.entered, line: journal.c:18", "event: code.entered, line: journal.c:33"),
    (JOURNAL, "event: file.synced, stack: cut", "event: file.synced, stack: repair"),
]
HAS_SUPERVISOR = platform.system() == "Linux" and platform.machine() in ("x86_64", "aarch64")

# A scenario, a statement that passes without testing anything, and part of the warning.
VACUOUS = [
    (CUT + ", {at: 50s, crash: all}]\n", "by: 60s, leader: any", "before a fault"),
    (CRASH, "by: 60s, leader: any", "before a fault"),
    (CRASH, "by: 60s, event: leader_elected", "before a fault"),
    ("", "by: 60s, leader: none", "initial state"),
    (TWICE, "after: crash, by: 2s, event: restart", "more than once"),
    (CRASH, "after: {event: started, nth: 1}, by: 40s, leader: any", "before a fault"),
    (SICK.replace("5s", "30s").replace("9s", "40s"),
     "after: {event: health_set, nth: 1}, by: 9s, leader: any", "initial state"),
    (WORK, "event: action_started, action: send, count: 0", "leaves out the work items"),
    (WORK, "result: success, action: send, subject: all, count: 0", "leaves out the work items"),
    ("", "event: key_expired, count: 0", "never emits"),
    ("", "recovery: {longest: 1s}", "nothing was measured"),
    (lua(N1), "event: campaign, count: 0", "never emits"),
    (lua(N1), "counter: handovers, count: 0", "never emits"),
    (lua(N1), "at: 5s, mode: PRIMARY", "never emits"),
    (lua(N1), "event: crash, at_least: 0", "cannot fail"),
    (lua(N1), "at: 50s, event: leader_elected", "since 0s"),
    (lua(N1), "event: leader_elected, of: all", "together"),
    (lua(N1), "leader: all", "any leader"),
    (lua(N1, CUT + "]"), "event: partition, of: n1, count: 0", "no node"),
    (lua(""), "by: 10s, leaderless: {start: 20s}", "cannot be exceeded"),
    (lua(N1, CRASH), "leaderless: {longest: 40s}", "still running"),
    (WRITES, "result: failed, action: write, count: 0", "counts nothing"),
    (lua("leading(true)", "expect_failure: one_leader"), "at: 9s, leader: none", "unchecked"),
]
CANNOT_FAIL = {"never emits", "nothing was measured", "cannot fail", "no node",
               "cannot be exceeded", "counts nothing"}


class Expectations(Case):
    def check(self, scenario, statement, *options, code=0):
        expect = f"expect: [{{{statement}}}]\n"
        self.write("x.yaml", f"version: 2\nduration: 60s\n{scenario}{expect}")
        done = self.run_("run", "x.yaml", *options, code=code, program="muster")
        return done.stdout + done.stderr

    @pytest.mark.ci
    def test_true_statements_pass_and_false_ones_fail(self):
        source = Path(__file__).parents[1] / "programs/code/journal.c"
        subprocess.run(["cc", "-g", source, "-o", self.path("app")], check=True)
        for scenario, true, false in PAIRS + (PROGRAM_PAIRS if HAS_SUPERVISOR else []):
            with self.subTest(false):
                self.check(scenario, true, "--strict")
                self.assertIn("expected {", self.check(scenario, false, code=2))

    def test_every_key_is_in_a_pair(self):
        schema = json.loads(self.run_("schema", "scenario").stdout)
        statements = " ".join(f"{true} {false}" for _, true, false in PAIRS + PROGRAM_PAIRS)
        for key in schema["properties"]["expect"]["items"]["properties"]:
            self.assertRegex(statements, rf"\b{key}: ")

    def test_vacuous_statements_are_reported(self):
        for scenario, statement, warning in VACUOUS:
            with self.subTest(statement):
                fails = warning in CANNOT_FAIL
                self.assertRegex(self.check(scenario, statement, code=2 * fails),
                                 warning if fails else f"x.yaml.*warning: .*{warning}")
                self.check(scenario, statement, "--strict", code=2)

    def test_an_explicit_start_accepts_a_time_before_the_fault(self):
        self.check(CRASH, "after: 0s, by: 60s, leader: any", "--strict")
