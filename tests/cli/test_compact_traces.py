# SPDX-License-Identifier: Apache-2.0
"""Compact traces tell what full ones do, and long ones are read however they come."""

import json
import os
import random
import subprocess

import pytest

from common import PROGRAMS, Case

pytestmark = pytest.mark.ci

SCENARIO = """version: 2
name: busy
seeds: 2..3
duration: 600s
cluster: {nodes: 5}
timeline:
  - {at: 30s, crash: leader, as: old}
  - {at: 50s, restart: old}
  - {at: 70s, clock: n2, drift: -100ppm}
  - {at: 90s, for: 200s, partition: [[n1], [n2, n3, n4, n5, store]]}
  - {at: 500s, twin: n3}
"""
FULL, COMPACT = "full/busy-2.jsonl", "compact/busy-2.jsonl"


class CompactTraces(Case):
    def setUp(self):
        super().setUp()
        self.write("busy.yaml", SCENARIO)
        self.muster("run", "busy.yaml", "--trace-dir", "full")
        self.muster("run", "busy.yaml", "--trace-dir", "compact", "--trace-compact")

    def muster(self, *words, **more):
        return self.run_(*words, program="muster", **more)

    def lines(self, name):
        return [json.loads(line) for line in self.read(name).splitlines()]

    def test_only_clocks_and_repeated_data_are_left_out(self):
        full, compact = self.lines(FULL), self.lines(COMPACT)
        self.assertEqual((full[0]["muster"], compact[0]["muster"]), (1, 3))
        self.assertEqual(len(full), len(compact))
        for whole, short in zip(full[1:-1], compact[1:-1]):
            self.assertLessEqual(whole.keys() - short.keys(), {"clock", "wall", "data", "text"})
            self.assertLessEqual(short.keys() - whole.keys(), {"as", "edits"})
            self.assertTrue(all(whole[key] == short[key] for key in whole.keys() & short.keys()))
        self.assertLess(len(self.read(COMPACT)), len(self.read(FULL)) * 0.55)

    def test_export_gives_the_full_trace_back(self):
        self.muster("export", COMPACT, "-o", "back.jsonl")
        self.assertTrue(self.read("back.jsonl") == self.read(FULL))
        part = self.muster("export", COMPACT, "--jsonl", "--from", "30s", "--until", "31s").stdout
        self.assertEqual([json.loads(line) for line in part.splitlines()[1:]],
                         [r for r in self.lines(FULL)[1:-1] if 30e9 <= r["t"] <= 31e9])
        for command in (["export"], ["report", COMPACT]):
            self.assertIn("is the trace itself",
                          self.muster(*command, FULL, "-o", f"./{FULL}", code=64).stderr)
        self.assertRegex(self.muster("diff", FULL, COMPACT).stdout, r"^same: \d+ records\n$")

    def test_every_command_says_the_same_of_both(self):
        for words in (["replay", "--at", "100s"], ["replay", "--state", "n3'"],
                      ["export", "--perfetto", "--until", "100s"], ["export", "--mermaid"],
                      ["report", "-o", "-"]):
            self.assertTrue(self.muster(*words, FULL).stdout == self.muster(*words, COMPACT).stdout,
                            words)
        self.assertIn("identical", self.muster("replay", COMPACT, "--node", "n3'").stdout)

    def test_a_walk_by_checkpoints_shows_what_a_replay_from_the_start_does(self):
        self.write("busy.yaml", SCENARIO.replace("600s", "2000s"))
        self.muster("run", "busy.yaml", "--seed", "2", "--trace-dir", "compact", "--trace-compact")
        count = len(self.read(COMPACT).splitlines()) - 2
        goals = [count, count - 1, 5000, 60000, *random.Random(1).sample(range(100, count), 4)]
        walk = self.muster("replay", COMPACT, "--step",
                           input="".join(f"go {goal}\nworld\n" for goal in goals)).stdout
        direct = [self.muster("replay", COMPACT, "--at", str(goal)).stdout for goal in goals]
        self.assertEqual(walk.partition("\n")[2], "".join(direct))
        self.assertEqual(walk.count(":epoch = "), len(goals))
        self.assertIn("    lasts #", direct[2])

    def test_the_store_is_shown_at_the_end_of_a_run_that_a_property_has_ended(self):
        lock = os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../examples/lock")
        self.muster("run", lock, "--seed", "1", "--trace-dir", "t", code=1)
        last = self.lines("t/lock-1.jsonl")[-1]["records"]
        self.assertIn("app:leader = ",
                      self.muster("replay", "t/lock-1.jsonl", "--at", str(last)).stdout)

    def test_a_long_trace_is_read_from_a_pipe_and_with_other_line_ends(self):
        text = self.read(COMPACT)
        expected = self.muster("replay", COMPACT).stdout.split()[2:]
        windows = text.replace("\n", "\r\n")
        for saved in (text.encode(), windows.encode("utf-8-sig")):
            with open(self.path("saved.jsonl"), "wb") as out:
                out.write(saved)
            done = self.muster("replay", "saved.jsonl")
            self.assertEqual((done.stdout.split()[2:], done.stderr), (expected, ""))
            piped = subprocess.run([PROGRAMS["muster"], "diff", "-", "-"], input=saved, check=True,
                                   capture_output=True)
            self.assertEqual(piped.stdout + piped.stderr, f"same: {expected[0]} records\n".encode())

    def test_an_error_near_the_end_is_found_before_anything_is_shown(self):
        lines = self.read(FULL).splitlines(True)
        self.write("bad.jsonl", "".join(lines[:-5] + ["nonsense\n"] + lines[-5:]))
        for words in (["replay"], ["replay", "--at", "1s"], ["diff", COMPACT],
                      ["report", "-o", "-"], ["export", "--mermaid"]):
            done = self.muster(*words, "bad.jsonl", code=65)
            self.assertIn(f"bad.jsonl:{len(lines) - 4}: error: invalid JSON", done.stderr)
            self.assertEqual(done.stdout, "")

    def test_the_option_needs_a_folder_and_holds_for_a_run_that_crashes(self):
        self.assertIn("'--trace-compact' needs '--trace-dir DIR'",
                      self.run_("run", "calm.yaml", "--trace-compact", code=64).stderr)
        self.run_("run", "crash.yaml", "--seed", "1", "--trace-dir", "t", "--trace-compact", code=1)
        self.assertEqual(self.lines(os.path.join("t", "crash-1.jsonl"))[0]["muster"], 3)
