# SPDX-License-Identifier: Apache-2.0
"""`muster explore`, and the section `luck` that its counterexamples have."""

import gzip
import os
import re
import signal
import subprocess
from pathlib import Path

import pytest

from common import PROGRAMS, Case

SMALL = ["--memory", "16"]

# Each member looks whether the lock is free, and then takes it. n2 comes 3 ms after n1: only a late
# packet lets it look before n1 has taken the lock.
RACE = """version: 2
name: race
seeds: 4  # one that passes
always: [one_leader]
duration: 1s
network: {latency: 1ms..4ms}
cluster:
  process: lua
  nodes: 2
  script: |
    redis("PING")
    sleep(me == "n1" and 100 or 103)
    if not redis("GET", "lock") then
      redis("SET", "lock", me)
      leading(true)
    end
    sleep(10000)
expect: [{by: 1s, leader: any}]
"""

# The lock expires while its owner cannot renew it, and the owner does not notice.
CARELESS = """version: 2
name: careless
always: [one_leader]
duration: 1s
network: {latency: 1ms}
cluster:
  process: lua
  nodes: 2
  script: |
    sleep(me == "n1" and 1 or 20)
    while redis("SET", "lock", me, "NX", "PX", 100) ~= "OK" do sleep(50) end
    leading(true)
    while true do sleep(50) redis("PEXPIRE", "lock", 100) end
"""

MEMBERS = """version: 2
name: members
duration: 4s
network: {latency: 1ms..2ms}
cluster: {nodes: 3, start: 0s..100ms, config: {lease_ttl: 1s}}
"""
BOUND = ["members.yaml", "--from", "3s", "--until", "3.1s", "--late", "0"]


def states(output):
    """By number of faults, from the last line of each round."""
    return {int(faults): int(count)
            for faults, count in re.findall(r"(?m)^ +(\d+) +(\d+) +\d+ +\d+ +\d+ ", output)}


class Exploring(Case):
    def setUp(self):
        super().setUp()
        self.write("race.yaml", RACE)
        self.write("careless.yaml", CARELESS)
        self.write("members.yaml", MEMBERS)

    def explore(self, *words, code=0):
        return self.run_("explore", *words, *SMALL, code=code)


@pytest.mark.ci
class LongRuns(Exploring):
    """One run of this cluster has far more states than any of these limits allows."""

    def setUp(self):
        super().setUp()
        self.write("long.yaml", "version: 2\nseeds: 1\nduration: 10m\ncluster: {nodes: 5}\n")

    def count(self, *options):
        return states(self.explore("long.yaml", "--late", "0", "-j1", *options, code=2).stdout)[0]

    def test_a_limit_of_states_ends_a_run_and_the_search_resumes_there(self):
        first = self.count("--states", "100", "--progress", "p")
        self.assertIn(first, range(100, 5000))
        self.assertEqual(self.count("--states", "100", "--progress", "p"), 2 * first)

    def test_it_ends_a_sampled_run(self):
        self.assertIn(self.count("--states", "100", "--runs", "9"), range(100, 5000))


class Findings(Exploring):
    def test_late_packet_is_found_and_its_scenario_fails_alike(self):
        self.assertIn("exhausted: no safety", self.explore("race.yaml", "--late", "0").stdout)
        found = self.explore("race.yaml", "--late", "1", code=1).stdout
        verdict = re.search(r"FAILED  one_leader: (.*)", found).group(1)
        self.assertIn("race-counterexample.yaml names the order in", found)
        self.assertRegex(found, r"again: .* run race-counterexample.yaml")
        self.assertIn("late: [1]", self.read("race-counterexample.yaml"))
        again = self.run_("run", "race-counterexample.yaml", "--check-determinism", code=1)
        self.assertIn(verdict, again.stdout)

    def test_counterexample_has_as_few_faults_as_possible(self):
        found = self.explore("careless.yaml", "--until", "300ms", "--faults", "3", "--kinds", "cut",
                             "--for", "none", "-o", "x.yaml", code=1).stdout
        self.assertEqual(list(states(found)), [0, 1])
        self.assertIn("n1 is cut off", found)
        self.assertEqual(re.findall(r"fault: \w+, of: \w+", self.read("x.yaml")),
                         ["fault: cut, of: n1"])
        self.run_("run", "x.yaml", "--coverage", "c.json", "--html", "x.html", code=1)
        self.run_("shrink", "x.yaml", "-o", "small.yaml", "--time", "100s")
        self.run_("run", "small.yaml", code=1)

    def test_earlier_counterexample_is_not_replaced(self):
        self.write("race-counterexample.yaml", "mine")
        self.explore("race.yaml", code=1)
        self.assertEqual(self.read("race-counterexample.yaml"), "mine")
        self.assertIn("schedule:", self.read("race-counterexample-2.yaml"))

    def test_counterexample_that_cannot_be_written_is_printed(self):
        done = self.explore("race.yaml", "-o", "/dev/full", code=74)
        self.assertIn("cannot write '/dev/full'", done.stderr)
        self.assertIn("schedule:", done.stdout)

    @pytest.mark.ci
    def test_crash_and_livelock_of_the_process_are_findings(self):
        for name, guard in (("crash", "no_crash"), ("spin", "no_livelock")):
            self.assertIn(f"FAILED  {guard}", self.explore(name + ".yaml", code=1).stdout)
            again = self.run_("run", name + "-counterexample.yaml", code=1)
            self.assertIn(guard, again.stdout)

    def test_failure_before_the_bound_is_told_as_such(self):
        self.assertIn("by itself, before '--from'",
                      self.explore("speak.yaml", "--from", "10s", code=1).stdout)
        self.assertNotIn("by itself", self.explore("speak.yaml", code=1).stdout)

    def test_process_without_digest_is_told_of(self):
        out = self.explore("calm.yaml", "--until", "3s").stdout
        self.assertIn("states are not merged: the process 'trouble' has no `digest`", out)
        self.assertNotIn("not merged", self.explore(*BOUND).stdout)

    def test_it_says_whether_two_leaders_are_looked_for(self):
        self.write("blind.yaml", RACE.replace("always: [one_leader]\n", ""))
        self.assertIn("two leaders are NOT looked for",
                      self.explore("blind.yaml", "--late", "0", code=2).stdout)
        self.assertIn("default properties: one_leader\n", self.explore("race.yaml", code=1).stdout)
        self.assertNotIn("NOT looked for", self.explore(*BOUND).stdout)

    def test_expectations_and_liveness_are_judged_as_written(self):
        for name in ("unmet", "mute"):
            self.assertIn("fails as it is written",
                          self.explore(name + ".yaml", "--from", "18s", code=2).stdout)


class Drawing(Exploring):
    def test_drawn_run_that_fails_is_a_counterexample(self):
        for name, bound in (("race", ["--late", "1"]),
                            ("careless", ["--until", "300ms", "--faults", "1"])):
            found = self.explore(name + ".yaml", *bound, "--runs", "500", code=1).stdout
            self.assertIn("FAILED  one_leader", found)
            self.run_("run", name + "-counterexample.yaml", code=1)

    def test_drawn_runs_keep_to_the_bound_and_exhaust_nothing(self):
        for words in (["race.yaml", "--late", "0"], ["careless.yaml", "--faults", "0"],
                      ["careless.yaml", "--faults", "2", "--kinds", "crash"]):
            self.assertIn("not exhausted: nothing is violated in 200 sampled runs",
                          self.explore(*words, "--runs", "200", code=2).stdout)

    def test_crash_of_the_process_is_a_finding(self):
        self.assertIn("FAILED  no_crash", self.explore("crash.yaml", "--runs", "1", code=1).stdout)


class Continuing(Exploring):
    def test_workers_share_the_runs(self):
        words = [*BOUND, "--faults", "1", "--no-merge"]
        alone = states(self.explore(*words, "-j1").stdout)
        self.assertEqual(states(self.explore(*words, "-j3").stdout), alone)

    def test_stopped_search_goes_on_where_it_was(self):
        words = [*BOUND, "--faults", "1", "-j1", "--no-merge"]
        whole = states(self.explore(*words).stdout)
        words += ["--progress", "p"]
        shares = []
        for _ in range(2):
            out = self.explore(*words, "--states", str(whole[1] // 3), code=2).stdout
            self.assertIn("not exhausted: nothing is violated so far; '--faults 0' is", out)
            shares.append(float(re.search(r"([\d.]+) %, .* more", out).group(1)))
        self.assertTrue(10 < shares[0] < shares[1] < 95, shares)
        self.assertEqual(states(self.explore(*words).stdout), {1: whole[1]})

    def test_stopped_search_keeps_its_table_of_states(self):
        words = [*BOUND, "--faults", "1", "--progress", "p"]
        self.explore(*words, "--states", "200", code=2)
        self.explore(*words)
        finished = os.path.getsize(self.path("p"))  # it has no trails any more
        self.explore(*words)
        self.assertEqual(os.path.getsize(self.path("p")), finished)
        self.assertGreater(finished, 100 * 16)

    def test_exhausted_search_goes_on_with_more_faults(self):
        self.explore(*BOUND, "--progress", "p")
        self.assertEqual(list(states(self.explore(*BOUND, "--progress", "p", "--faults",
                                                  "1").stdout)), [1])

    def test_interrupt_keeps_the_progress(self):
        words = ["members.yaml", "--from", "3s", "--faults", "3", "--progress", "p"]
        with subprocess.Popen([PROGRAMS["trouble"], "explore", *words, *SMALL], cwd=self.dir,
                              text=True, stdout=subprocess.PIPE) as search:
            self.assertIn("members: 3 nodes", search.stdout.readline())
            search.send_signal(signal.SIGINT)
            self.assertIn("the same command resumes from 'p'", search.stdout.read())
        self.assertEqual(search.returncode, 130)
        self.explore(*words, "--states", "10", code=2)

    def test_progress_of_an_earlier_release_resumes(self):
        words = [*BOUND, "--faults", "1", "--jobs", "1"]
        # The files identify the scenario as it was then.
        self.write("members.yaml", MEMBERS.replace("version: 2", "version: 1"))
        whole = states(self.explore(*words).stdout)[1]
        for release in (f"0.{minor}.0" for minor in range(2, 11)):
            # Written with these options and `--states 200`.
            packed = Path(__file__).parent / f"progress/members-{release}.gz"
            saved = gzip.decompress(packed.read_bytes())
            Path(self.path("p")).write_bytes(saved[:-1])
            self.assertIn("is damaged", self.explore(*words, "--progress", "p", code=65).stderr)
            Path(self.path("p")).write_bytes(saved)
            done = self.explore(*words, "--progress", "p")
            self.assertIn("'p' is from an earlier release", done.stderr)
            self.assertEqual(list(states(done.stdout)), [0, 1])
            self.assertIn(states(done.stdout)[1], range(whole, whole + 100))
        done = self.run_("explore", *words, *SMALL, "--progress", "p", program="muster", code=65)
        self.assertIn("another search and build", done.stderr)

    def test_progress_of_another_search_is_refused(self):
        self.explore(*BOUND, "--progress", "p")
        for change in (["--seed", "2"], ["--late", "1"], ["--faults", "1", "--kinds", "cut"],
                       ["--no-merge"]):
            done = self.explore(*BOUND, "--progress", "p", *change, code=65)
            self.assertIn("'p' is from another search", done.stderr)
        told = re.search(r"resume it with '--faults N (.*)'", done.stderr).group(1).split()
        self.explore("members.yaml", "--progress", "p", "--faults", "0", *told)
        self.write("other.yaml", MEMBERS.replace("lease_ttl: 1s", "lease_ttl: 2s"))
        done = self.explore("other.yaml", *BOUND[1:], "--progress", "p", code=65)
        self.assertIn("the scenario changed", done.stderr)
        os.truncate(self.path("p"), os.path.getsize(self.path("p")) - 1)
        self.assertIn("'p' is damaged", self.explore(*BOUND, "--progress", "p", code=65).stderr)
        done = self.explore(*BOUND, "--progress", "race.yaml", code=65)
        self.assertIn("was not written by 'muster explore'", done.stderr)
        self.assertEqual(self.read("race.yaml"), RACE)
        done = self.explore(*BOUND, "--progress", "calm.yaml/x", code=74)
        self.assertEqual(done.stdout, "")


class Usage(Exploring):
    def test_wrong_words(self):
        for words, says in (([], "no scenario given"),
                            (["race.yaml", "--until", "2s"], "which is at 1.0s"),
                            (["race.yaml", "--from", "1s", "--until", "5ms"], "is before '--from'"),
                            (["race.yaml", "--kinds", "cut,fire"], "some of crash,cut,loss,pause"),
                            (["race.yaml", "--for", "1s,"], "up to 8 lengths"),
                            (["race.yaml", "--kinds", "cut"], "as in '--faults 1'"),
                            (["race.yaml", "--for", "1ms"], "as in '--faults 1'"),
                            (["race.yaml", "--faults", "1", "--for", "2s"], "ends after '--until'"),
                            (["race.yaml", "--until", "50ms", "--from", "40ms"],
                             "nothing happens between"),
                            (["race.yaml", "--faults", "17"], "0 to 16"),
                            (["race.yaml", "--runs", "5", "--progress", "p"], "be resumed"),
                            (["race.yaml", "-o", "./race.yaml"], "is the scenario itself")):
            self.assertIn(says, self.explore(*words, code=64).stderr)
        self.explore("nothing.yaml", code=74)

    def test_search_begins_after_the_luck_of_its_scenario(self):
        self.write("x.yaml", CARELESS + "schedule: [{at: 0s, until: 40ms}]\n")
        self.assertIn("give a later '--from'", self.explore("x.yaml", code=64).stderr)
        self.explore("x.yaml", "--from", "41ms", "--until", "300ms", "--faults", "1", "-o",
                     "y.yaml", code=1)
        self.assertIn("{at: 0s, until: 40ms}", self.read("y.yaml"))
        self.run_("run", "y.yaml", code=1)


class Luck(Exploring):
    def with_luck(self, luck, more=""):
        self.write("x.yaml", f"{CARELESS}{more}schedule: [{luck}]\n")

    def test_fault_needs_no_event_at_its_instant_and_ends_after_its_span(self):
        self.with_luck("{at: 0s, until: 34ms, order: [{at: 33ms, fault: cut, of: n1, for: 5ms}]}",
                       "expect: [{after: 38ms, by: 38ms, event: heal}]\n")
        self.run_("run", "x.yaml")

    def test_step_that_does_not_fit_fails_unless_lenient(self):
        luck = "{at: 0s, order: [{at: 33ms, event: disk, of: n1}]}"
        self.with_luck(luck)
        self.assertIn("no such disk is possible", self.run_("run", "x.yaml", code=2).stdout)
        self.with_luck(luck, "lenient: true\n")
        self.run_("run", "x.yaml")

    def test_mistakes_are_named(self):
        for step, says in (("at: 1ms, of: n1", "either 'event' or 'fault'"),
                           ("at: 1ms, event: timer", "say whose timer it is"),
                           ("at: 1ms, event: timer, of: n7", "unknown node 'n7'"),
                           ("at: 1ms, event: timeline, of: n1", "belongs to no node"),
                           ("at: 1ms, event: timer, of: n1, for: 1s", "a step with 'fault'"),
                           ("at: 1ms, fault: cut, of: n1, lost: true", "a step with 'event'"),
                           ("at: 1ms, event: timer, of: n1, late: [65]", "64"),
                           ("at: 9ms, event: timer, of: n1", "not between 'at' and 'until'"),
                           ("at: 2ms, fault: cut, of: n1}, {at: 1ms, fault: cut, of: n2",
                            "order them by time")):
            self.with_luck(f"{{at: 0s, until: 5ms, order: [{{{step}}}]}}")
            done = self.run_("lint", "x.yaml", code=65)
            self.assertIn(says, done.stdout + done.stderr)
        for spans, says in (("{at: 2s}", "beyond the end"),
                            ("{at: 5ms, until: 1ms}", "'until' is before 'at'"),
                            ("{at: 0s}, {at: 5ms}", "before the one above it has ended")):
            self.with_luck(spans)
            done = self.run_("lint", "x.yaml", code=65)
            self.assertIn(says, done.stdout + done.stderr)
