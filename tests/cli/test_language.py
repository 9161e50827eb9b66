# SPDX-License-Identifier: Apache-2.0
"""What can be written in a timeline: repeated faults, roles, names, copies of disks; and what is
said of an entry that is wrong or finds nobody."""

import json

import pytest

from common import Case

HEAD = "version: 2\nduration: 120s\nassumptions: {durable_voters: false}\n"


class Language(Case):
    def timeline(self, *entries, head=HEAD):
        lines = "".join(f"  - {{{entry}}}\n" for entry in entries)
        self.write("x.yaml", f"{head}timeline:\n{lines}")

    def records(self, *kinds):
        """Run the scenario with one seed, and return its records of these kinds."""
        self.run_("run", "x.yaml", "--seed", "1", "--trace-dir", "t", program="muster")
        lines = [json.loads(line) for line in self.read("t/x-1.jsonl").splitlines()]
        return [line for line in lines if line.get("k") in kinds]

    def times(self, *kinds):
        return [record["t"] / 1e9 for record in self.records(*kinds)]

    def wrong(self, *entries):
        """What lint says of the timeline."""
        self.timeline(*entries)
        return self.run_("lint", "x.yaml", program="muster", code=65).stderr

    def test_a_fault_is_repeated_and_ends_each_time(self):
        self.timeline("at: 30s, every: 20s, count: 3, crash: n1, for: 5s")
        self.assertEqual(self.times("crash"), [30, 50, 70])
        self.assertEqual(self.times("restart"), [35, 55, 75])
        self.timeline("at: 30s, every: 20s, until: 70s, pause: n1, for: 5s")
        self.assertEqual(self.times("pause"), [30, 50, 70])
        self.timeline("when: leader_elected, then: 1s, every: 10s, count: 2, reset: all")
        first, second = self.times("fired")
        self.assertAlmostEqual(second - first, 10)

    def test_the_story_tells_a_silent_reset_from_another(self):
        self.timeline("at: 30s, reset: n1",
                      "at: 40s, reset: n2, silent: true, connection: subscription")
        story = self.run_("run", "x.yaml", "-v", program="muster").stdout
        self.assertIn("n1 loses its connection to the store\n", story)
        self.assertIn("n2 loses its subscription at the store without being told", story)

    @pytest.mark.ci
    def test_every_verb_can_be_repeated(self):
        for verb in ("crash: n1, for: 1s", "pause: n1, for: 1s", "slow: n1, by: 5ms, for: 1s",
                     "stop: n1, for: 9s", "partition: [[n1], [store]], for: 1s", "reset: n1",
                     "link: n1-store, latency: 9ms, for: 1s", "clock: n1, which: wall, step: 1s",
                     "health: {n1: {retry: 60}}, for: 1s", "store: crash, for: 1s",
                     "store: flushall", "disk: slow, latency: 1ms, for: 1s", "trigger: safe_mode",
                     "step_down: leader, optional: true", "name: leader, as: old"):
            self.timeline(f"at: 40s, every: 10s, count: 3, {verb}")
            self.assertEqual(self.times("fired"), [40, 50, 60], verb)

    def test_repeated_health_keeps_what_others_say(self):
        self.timeline("at: 30s, every: 20s, count: 2, health: {n1: {retry: 60}}",
                      "at: 40s, health: {n1: {system: DEGRADED}}")
        texts = [record["data"] for record in self.records("health_set")]
        self.assertEqual([("system=DEGRADED" in text, "failures_1h=60" in text) for text in texts],
                         [(False, True), (True, True), (True, True)])

    def test_work_comes_again_and_again(self):
        self.timeline("at: 40s, every: 10s, until: 80s, work: {id: job, action: safe_mode}",
                      head=HEAD + "cluster: {config: {work_items: 64}}\n")
        items = {record["data"].split()[0] for record in self.records("in.command")}
        self.assertEqual(items, {f"id=job.{i}" for i in range(1, 6)})

    def test_roles_and_names(self):
        self.timeline("at: 39s, name: leader, as: old", "at: 40s, crash: follower, for: 5s",
                      "at: 50s, crash: old")
        crashed = [record["p"] for record in self.records("crash")]
        leader = [record["p"] for record in self.records("leader_elected")][0]
        self.assertNotEqual(crashed[0], leader)
        self.assertEqual(crashed[1], leader)
        self.timeline("at: 40s, crash: follower", head=HEAD + "cluster: {nodes: [a, follower]}\n")
        self.assertEqual([record["p"] for record in self.records("crash")], ["follower"])

    def test_the_link_of_the_leader(self):
        self.timeline("at: 40s, link: leader-store, latency: 100ms .. 150ms, for: 10s",
                      "at: 60s, link: leader-followers, loss: 100%, for: 1s",
                      head=HEAD + "network: {latency: 1ms .. 2ms, links: {n1-store: {latency: "
                                  "7ms}, n2-store: {latency: 7ms}, n3-store: {latency: 7ms}}}\n")
        leader = [record["p"] for record in self.records("leader_elected")][0]
        sent, late = {}, {}
        for record in self.records("out.request", "in.reply"):
            if record["k"] == "out.request":
                sent[record["m"]] = record["t"]
            elif record["m"] in sent and 41 < record["t"] / 1e9 < 62 and not record.get("endpoint"):
                during = sent[record["m"]] / 1e9 < 49
                took = (record["t"] - sent[record["m"]]) / 1e6
                late.setdefault((record["p"] == leader, during), []).append(took)
        self.assertGreater(min(late[True, True]), 200)
        for other in ((False, True), (False, False)):
            self.assertLess(max(late[other]), 20)
        links = self.records("link")
        self.assertEqual(len(links), 3)

    def test_a_disk_comes_back_from_its_copy(self):
        self.timeline("at: 20s, disk: dump, on: n1", "at: 60s, crash: n1, for: 10s",
                      "at: 61s, disk: lost, on: n1", "at: 62s, disk: restore, on: n1")
        with_copy = self.records("voter_unfit")
        self.timeline("at: 60s, crash: n1, for: 10s", "at: 61s, disk: lost, on: n1")
        self.assertEqual((with_copy, len(self.records("voter_unfit"))), ([], 1))
        self.timeline("at: 61s, disk: restore, on: n1")
        self.assertIn("'restore' without a 'dump' before it leaves an empty disk",
                      self.run_("lint", "x.yaml", program="muster").stderr)

    def test_what_is_wrong_with_a_repetition(self):
        for entry, says in (
                ("at: 30s, every: 9s, crash: n1", "'every' needs an end: say how often"),
                ("at: 30s, count: 3, crash: n1", "'count' needs 'every', such as every: 50ms"),
                ("at: 30s, every: 2s, count: 3, pause: n1, for: 2s",
                 "the next one begins before 'for' has ended this one"),
                ("at: 30s, every: 2s, until: 20s, crash: n1", "'until' is before 'at'"),
                ("at: 30s, every: 2s, until: 50s, count: 3, crash: n1", "leave one out"),
                ("whenever: crash, every: 2s, count: 3, restart: n1",
                 "'whenever' happens again by itself"),
                ("at: 30s, every: 1us, until: 50s, crash: n1", "that is more than 100000 times"),
                ("at: 30s, name: leader", "'name' needs 'as', such as {at: 30s, name: leader"),
                ("at: 30s, link: leadr-store, latency: 5ms", "did you mean 'leader'?"),
                ("at: 30s, link: leader-leader, latency: 5ms", "both ends are the same")):
            self.assertIn(says, self.wrong(entry))
        self.timeline("at: 30s, every: 5s, anomaly: {type: a}", "at: 99s, every: 9s, count: 9, "
                      "reset: all")
        said = self.run_("lint", "x.yaml", program="muster").stderr
        self.assertIn("'every' needs an end: say how often, as in count: 20, or up to when, as in "
                      "until: 60s; this happens once", said)
        self.assertIn("only 3 of 9 times come before the end", said)

    def test_a_leader_that_is_not_there_yet(self):
        advice = "write `after: 10s, when: leader_elected` for `at: 10s`, or a later time"
        for verb in ("crash: leader", "partition: [[leader], [store]]", "trigger: safe_mode",
                     "link: leader-store, latency: 9ms"):
            self.timeline(f"at: 10s, {verb}")
            text = self.run_("run", "x.yaml", code=2, program="muster").stdout
            self.assertIn("seed 1: timeline x.yaml:5:5 (not exercised) at 10.0s", text)
            self.assertIn("    nobody leads at 10s yet: the first leader is elected after one "
                          f"lease_ttl, which is 15s; {advice}: {{at: 10s, {verb}}}\n", text)
            self.timeline(f"after: 10s, when: leader_elected, {verb}")
            self.run_("run", "x.yaml", program="muster")
        for crash in ("crash: all", "crash: leader, for: 2s"):
            self.timeline(f"at: 40s, {crash}", "at: 50s, pause: leader")
            self.assertIn("    nobody leads at 50s; write `after: 50s, when: leader_elected` for",
                          self.run_("run", "x.yaml", code=2, program="muster").stdout)

    def test_a_member_that_cannot_be_hit(self):
        for entry, says in (("restart: n1", "n1 is running at 10s"),
                            ("resume: n1", "n1 is not paused at 10s"),
                            ("heal: true", None)):
            self.timeline(f"at: 10s, {entry}")
            text = self.run_("run", "x.yaml", code=2 if says else 0, program="muster").stdout
            self.assertIn(f"{says}; say `optional: true` if that may be" if says else "", text)
