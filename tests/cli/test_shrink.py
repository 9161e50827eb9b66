# SPDX-License-Identifier: Apache-2.0
"""Shrinking: from a failing run to a small scenario, its trace, and what is said about it."""

import os
import re
import resource
import signal
import subprocess
import time

import pytest

from common import PROGRAMS, Case

NOISE = """timeline:
  - {at: 1s, for: 1s, slow: n1, by: 5ms}
  - {at: 2s, reset: all}
  - {at: 2500ms, clock: n2, which: wall, step: +1h}
  - {at: 3s, for: 1s, partition: [[n1], [n2]]}
"""


class Shrink(Case):
    def setUp(self):
        super().setUp()
        self.scenario("noisy", "speak", NOISE + "always: [silence]\n")

    def verdict(self, name, code, prop):
        done = self.run_("run", name, code=code)
        self.assertRegex(done.stdout, rf"seed \d+: {prop} ")

    def test_noise_goes_and_the_failure_stays(self):
        done = self.run_("shrink", "noisy.yaml")
        self.assertRegex(done.stdout, r"^noisy-shrunk\.yaml  nodes 2 -> 1, entries 4 -> 0 "
                                      r"\(\d+ runs, \d+\.\d s\)\n  silence: n1 spoke")
        self.assertEqual(done.stderr, "")
        text = self.read("noisy-shrunk.yaml")
        self.assertNotIn("timeline", text)
        self.assertIn("# Fails: silence. Rule: Nobody speaks.\n", text)
        self.assertIn("# From noisy.yaml, seed 1: nodes 2 -> 1, entries 4 -> 0.\n", text)
        self.assertIn("# Again: trouble run noisy-shrunk.yaml --seed 1\n", text)
        self.assertIn("\ninclude: noisy.yaml\n", text)
        self.assertIn("\nseeds: 1\n", text)
        self.verdict("noisy-shrunk.yaml", 1, "silence")
        self.assertEqual(self.run_("lint", "noisy-shrunk.yaml").stderr, "")
        self.assertRegex(self.run_("replay", "noisy-shrunk.jsonl").stdout, "^identical ")

    def test_expectations_that_held_go_with_their_names(self):
        self.scenario("named", "speak", "timeline: [{at: 15s, crash: n1, as: old}]\n"
                      "expect: [{by: 18s, state: {ticks: 1}, of: old}]\nalways: [silence]\n")
        self.run_("shrink", "named.yaml")
        text = self.read("named-shrunk.yaml")
        self.assertNotIn("expect", text)
        self.assertNotIn("timeline", text)

    def test_an_empty_timeline_goes(self):
        self.scenario("empty", "speak", "timeline: []\nalways: [silence]\n")
        self.run_("shrink", "empty.yaml")
        self.assertNotIn("timeline", self.read("empty-shrunk.yaml"))

    def test_a_crash_is_shrunk_too(self):
        for name, said in ("crash", "Assertion"), ("segfault", "(Segmentation fault|DEADLYSIGNAL)"):
            self.scenario(name, more=NOISE)
            done = self.run_("shrink", name + ".yaml", "--seed", "2", "-o", "out.yaml")
            self.assertIn("nodes 2 -> 1, entries 4 -> 0 (", done.stdout)
            self.assertRegex(done.stdout, rf"signature: no_crash .*{said}")
            self.verdict("out.yaml", 1, "no_crash")
            self.assertTrue(self.read("out.jsonl"))

    def test_an_expectation_is_kept(self):
        self.scenario("unmet", "calm", NOISE + "expect: [{by: 1s, state: {ticks: 1}, of: n1}, "
                                               "{by: 9s, state: {ticks: 77}, of: n1}]\n")
        self.run_("shrink", "unmet.yaml")
        self.assertIn("expect:\n  - {by: 9s, state: {ticks: 77}, of: n1}\n",
                      self.read("unmet-shrunk.yaml"))
        self.assertNotIn("ticks: 1}", self.read("unmet-shrunk.yaml"))
        self.verdict("unmet-shrunk.yaml", 2, "expect")

    def shrunk(self, name, text):
        """Shrink a scenario of muster's own process; the lines of its timeline, and the whole."""
        self.write(name + ".yaml", "version: 2\nseeds: 1..3\n" + text)
        self.run_("shrink", name + ".yaml", program="muster")
        small = self.read(name + "-shrunk.yaml")
        return re.findall(r"(?m)^  - {(?:at|after|when).*$", small.split("expect:")[0]), small

    def test_an_expectation_fails_as_it_did_and_holds_without_the_fault(self):
        entries, small = self.shrunk("other", """duration: 120s
cluster: {nodes: 3, config: {lease_ttl: 12s}}
timeline:
  - {at: 20s, for: 1s, slow: n1, by: 5ms}
  - {at: 30s, for: 20s, crash: leader, as: old}
  - {at: 35s, for: 5s, partition: [[n1], [n2]], optional: true}
  - {at: 70s, for: 2s, pause: followers}
expect: [{at: 100s, leader: old}]
""")
        self.assertRegex(small, r"Why: expected .*: the leader is n\d with epoch 2")
        self.assertEqual(len(entries), 1, small)
        self.write("less.yaml", small.replace(entries[0], "  - {at: 30s, name: leader, as: old}"))
        self.run_("run", "less.yaml", program="muster")

    def test_an_expected_reaction_keeps_its_cause_and_passes_after_the_fix(self):
        for name, other in ("", ""), (", as: old", ", {at: 140s, leader: {not: old}}"):
            entries, small = self.shrunk("late", f"""duration: 150s
cluster: {{nodes: 3, config: {{lease_ttl: 30s}}}}
timeline: [{{at: 80s, crash: leader{name}}}]
expect: [{{after: 80s, by: 95s, event: leader_elected}}{other}]
""")
            self.assertEqual(len(entries), 1, small)
            self.assertIn("All entries stay", small)
            self.write("late.yaml", self.read("late.yaml").replace("ttl: 30s", "ttl: 10s"))
            self.run_("run", "--strict", "late-shrunk.yaml", program="muster")
            os.remove(self.path("late-shrunk.yaml"))

    def test_an_expected_reaction_keeps_its_cause_if_another_fault_names_the_node(self):
        for trigger in "at: 79s", "when: leader_elected":
            entries, small = self.shrunk("named", f"""duration: 150s
cluster: {{nodes: 3, config: {{lease_ttl: 30s}}}}
timeline:
  - {{{trigger}, for: 1ms, pause: leader, as: old}}
  - {{at: 80s, partition: [[leader], [store]]}}
expect: [{{after: 80s, by: 95s, leader: {{not: old}}}}]
""")
            self.assertEqual(len(entries), 2, small)
            self.write("named.yaml", self.read("named.yaml").replace("ttl: 30s", "ttl: 10s"))
            self.run_("run", "--strict", "named-shrunk.yaml", program="muster")
            os.remove(self.path("named-shrunk.yaml"))

    def test_another_leader_does_not_become_none(self):
        small = self.shrunk("third", """duration: 60s
cluster: {nodes: 3}
timeline: [{at: 1s, pause: n3}]
expect: [{leader: n3}]
""")[1]
        self.assertRegex(small, r"Why: expected .*: the leader is n\d with epoch 1")

    def test_each_fault_that_is_left_is_needed(self):
        entries, small = self.shrunk("nobody", """duration: 100s
cluster: {nodes: 5, config: {authority: voters}}
timeline:
  - {at: 20s, for: 1s, slow: n1, by: 5ms}
  - {at: 30s, crash: n1}
  - {at: 31s, crash: n2}
  - {at: 32s, crash: n3}
  - {at: 33s, reset: n4}
expect: [{at: 90s, leader: any}]
""")
        self.assertIn("there is no leader", small)
        self.assertGreaterEqual(len(entries), 1, small)
        for entry in entries:
            self.write("less.yaml", small.replace(entry + "\n", "")
                       if len(entries) > 1 else small.replace("timeline:\n" + entry + "\n", ""))
            self.run_("run", "less.yaml", program="muster")

    def test_a_script_stays_and_its_lines_are_those_of_the_file(self):
        self.write("script.yaml", """version: 2
duration: 60s
timeline: [{at: 1s, for: 1s, slow: n1, by: 5ms}]
cluster:
  process: lua
  nodes: 3
  script: |
    sleep(5000)
    local nothing = nil
    if me == "n2" then nothing.more = 1 end
""")
        done = self.run_("shrink", "script.yaml", program="muster")
        line = int(re.search(r"script\.yaml:(\d+): attempt", done.stdout)[1])
        self.assertIn("nothing.more", self.read("script.yaml").split("\n")[line - 1])
        self.assertIn(f"# Why: script.yaml:{line}: ", self.read("script-shrunk.yaml"))

    def test_a_fault_at_a_random_time_keeps_its_node(self):
        self.write("disk.yaml", """version: 2
duration: 10s
timeline: [{at: 2s..3s, for: 2s, disk: read_only, of: n2}]
cluster:
  process: lua
  nodes: 3
  script: while true do sleep(100) assert(disk.write("x")) end
""")
        self.run_("shrink", "disk.yaml", program="muster")
        self.assertRegex(self.read("disk-shrunk.yaml"), r"at: 2s,.*of: n2")

    def test_a_restart_of_redis_stays_with_the_errors_that_it_ends(self):
        self.write("redis.yaml", """version: 2
duration: 20s
timeline: [{at: 2s, store: answer, error: OOM}, {at: 4s, store: restart}]
expect: [{at: 19s, leader: any}]
cluster:
  process: lua
  nodes: 1
  script: leading(true) while redis("SET", "k", 1) do sleep(100) end leading(false) sleep(99000)
""")
        self.run_("shrink", "redis.yaml", program="muster")
        self.assertIn("store: restart", self.read("redis-shrunk.yaml"))

    def test_a_name_that_only_another_expectation_uses_goes(self):
        self.write("named.yaml", """version: 2
duration: 60s
timeline: [{at: 10s, pause: follower, for: 1s}, {at: 30s, crash: leader, as: old}]
expect: [{at: 31s, leader: any}, {by: 55s, after: 30s, leader: {not: old}}]
""")
        done = self.run_("shrink", "named.yaml", program="muster")
        self.assertIn("entries 2 -> 1", done.stdout)
        self.assertNotIn("old", self.read("named-shrunk.yaml").partition("version")[2])

    def test_a_trace_needs_no_scenario_beside_it(self):
        self.run_("run", "noisy.yaml", "--seed", "3", "--trace-dir", "t", code=1)
        os.remove(self.path("noisy.yaml"))
        self.run_("shrink", "t/noisy-3.jsonl", "-o", "out.yaml")
        self.assertIn("# From noisy.yaml, seed 3:", self.read("out.yaml"))
        self.verdict("out.yaml", 1, "silence")

    def test_a_trace_of_a_crash_has_no_last_line(self):
        self.run_("run", "crash.yaml", "--seed", "2", "--trace-dir", "t", code=1)
        self.run_("shrink", "t/crash-2.jsonl", "-o", "out.yaml")
        self.verdict("out.yaml", 1, "no_crash")

    def test_a_documented_limit_can_be_shrunk(self):
        self.run_("shrink", "documented.yaml")
        self.assertNotIn("expect_failure", self.read("documented-shrunk.yaml"))
        self.verdict("documented-shrunk.yaml", 1, "silence")

    def test_the_number_of_jobs_decides_nothing(self):
        texts = []
        for jobs in "1", "3":
            self.run_("shrink", "noisy.yaml", "--jobs", jobs, "-o", "out.yaml")
            texts.append(self.read("out.yaml") + self.read("out.jsonl"))
        self.assertEqual(*texts)

    def test_standard_output_takes_the_scenario(self):
        done = self.run_("shrink", "noisy.yaml", "-o", "-")
        self.assertTrue(done.stdout.startswith("# Fails: silence."))
        self.assertIn("# Again: trouble run this file --seed 1\n", done.stdout)
        self.assertIn("nodes 2 -> 1, entries 4 -> 0 (", done.stderr)
        self.assertFalse(os.path.exists(self.path("-.jsonl")))

    def test_the_command_stands_in_one_line(self):
        name = "long/" * 30 + "out.yaml"
        os.makedirs(self.path("long/" * 30))
        self.run_("shrink", "noisy.yaml", "-o", name)
        self.assertIn(f"\n# Again: trouble run {name} --seed 1\n", self.read(name))

    def test_time_that_is_up_gives_the_best_so_far(self):
        done = self.run_("shrink", "noisy.yaml", "--time", "0.000001", "-o", "out.yaml")
        self.assertIn(", not finished)", done.stdout)
        self.assertIn("nodes 2 -> 2, entries 4 -> 4 (", done.stdout)
        self.verdict("out.yaml", 1, "silence")

    @pytest.mark.ci
    def test_an_interrupt_gives_the_best_so_far(self):
        entries = "".join(f"  - {{at: {90 * n}m, clock: n1, which: wall, step: +1s}}\n"
                          for n in range(1, 40))
        self.write("long.yaml", self.read("calm.yaml").replace("20s", "60h") + "timeline:\n" +
                   entries + "expect: [{event: clock, at_most: 19}]\n")
        for kill, number in (os.killpg, signal.SIGINT), (os.kill, signal.SIGTERM):
            child = subprocess.Popen([PROGRAMS["trouble"], "shrink", "long.yaml", "--time", "1h",
                                      "-o", "out.yaml"], cwd=self.dir, text=True,
                                     stdout=subprocess.PIPE, stderr=subprocess.PIPE,
                                     start_new_session=True)
            time.sleep(2.5)
            kill(child.pid, number)
            out, err = child.communicate(timeout=60)
            self.assertEqual(child.returncode, 130, out + err)
            if os.path.exists(self.path("out.yaml")):  # a slow machine has no run behind it
                self.assertIn("interrupted: this is the best so far", err)
                self.assertIn(", not finished)", out)
                os.remove(self.path("out.yaml"))


class NotShrunk(Case):
    def wrong(self, code, text, *words):
        done = self.run_("shrink", *words, code=code)
        self.assertIn(text, done.stderr)
        return done

    def test_what_passes(self):
        self.wrong(64, "'calm.yaml' passes with seeds 1..3: there is nothing to shrink; "
                       "'muster run calm.yaml --seeds 1..1000' tries more", "calm.yaml")
        self.wrong(64, "'calm.yaml' passes with seed 9: there is nothing to shrink; leave out "
                       "'--seed'", "calm.yaml", "--seed", "9")

    def test_another_failure(self):
        self.wrong(64, "'crash.yaml' with seed 1 violates no_crash, not silence", "crash.yaml",
                   "--seed", "1", "--property", "silence")
        self.wrong(64, "'crash.yaml' never violates silence with seeds 1..3; seed 1 violates "
                       "no_crash", "crash.yaml", "--property", "silence")
        self.wrong(64, "unknown property 'silenc', did you mean 'silence'?", "crash.yaml",
                   "--property", "silenc")
        self.wrong(64, "unknown property 'x9'; 'muster list --properties'", "crash.yaml",
                   "--property", "x9")

    def test_what_says_nothing_of_the_code(self):
        self.scenario("nobody", "calm", "timeline: [{at: 1s, restart: leader}]\n")
        self.wrong(64, "says nothing about the code: timeline (not exercised): nobody leads",
                   "nobody.yaml", "--seed", "1")
        self.wrong(64, "'nobody.yaml' with seed 1 fails in a way that says nothing about the code",
                   "nobody.yaml")
        self.scenario("idle", "calm", "assumptions: {drift: false}\neventually: [talk]\n")
        self.wrong(64, "was never exercised", "idle.yaml", "--seed", "1")

    def test_files_that_are_none(self):
        self.wrong(74, "nowhere.yaml", "nowhere.yaml")
        self.wrong(74, "nowhere.jsonl", "nowhere.jsonl")
        self.write("bad.yaml", "version: 2\nduratoin: 3s\n")
        self.wrong(65, "unknown key 'duratoin', did you mean 'duration'?", "bad.yaml")
        self.write("bad.jsonl", "{}\n")
        self.wrong(65, "bad.jsonl", "bad.jsonl")

    def test_words(self):
        self.wrong(64, "no scenario or trace given")
        self.wrong(64, "one operand too many: 'b'", "a", "b")
        for option, value in (("--seed", "x"), ("--time", "0s"), ("--jobs", "0")):
            self.wrong(64, f"invalid value '{value}' for '{option}'", "a", option, value)

    def test_nothing_is_overwritten_unasked(self):
        self.write("speak-shrunk.yaml", "mine\n")
        self.wrong(74, "'speak-shrunk.yaml' exists already", "speak.yaml")
        self.assertEqual(self.read("speak-shrunk.yaml"), "mine\n")
        before = self.read("speak.yaml")
        self.wrong(64, "'speak.yaml' is the scenario itself", "speak.yaml", "-o", "speak.yaml")
        self.assertEqual(self.read("speak.yaml"), before)
        self.run_("shrink", "speak.yaml", "-o", "speak-shrunk.yaml")
        self.assertTrue(re.match("# Fails: silence", self.read("speak-shrunk.yaml")))

    def test_what_cannot_be_written(self):
        self.wrong(74, "cannot write 'calm.yaml/x.yaml': Not a directory", "speak.yaml", "-o",
                   "calm.yaml/x.yaml")

    @pytest.mark.uninstrumented("b_coverage")  # the limit would damage gcov's counts
    def test_a_full_disk_leaves_no_half_a_scenario(self):
        def full():
            resource.setrlimit(resource.RLIMIT_FSIZE, (100, 100))
        done = self.run_("shrink", "speak.yaml", code=74, preexec_fn=full, restore_signals=False)
        self.assertIn("cannot write 'speak-shrunk.yaml': File too large", done.stderr)
        self.assertFalse(os.path.exists(self.path("speak-shrunk.yaml")))
