# SPDX-License-Identifier: Apache-2.0
"""A run says what it did not do: faults without effect, files left alone, limits reached."""

import json
import os
import signal
import subprocess
import time

import pytest

from common import PROGRAMS, Case

CLUSTER = """version: 2
duration: 60s
seeds: 1..3
cluster: {{nodes: 3{cluster}}}
{more}timeline:
{entries}"""

REPLICA = "store: {replicas: 1}\n"
VALVE = "targets: {valve: {runs: safe_mode}}\n"
ALONE = ", config: {coordinator: {type: local}}"

# name: entry, why it has no effect, the same kind of entry with one, more of both scenarios
ENTRIES = {
    "link-loss": ("{at: 20s, for: 9s, link: n1-n2, loss: 50%}", "no datagram was lost",
                  "{at: 20s, for: 9s, link: n1-store, latency: 9ms}"),
    "link-same": ("{at: 20s, for: 9s, link: n1-store, latency: 5ms}", "behaves like that",
                  "{at: 20s, for: 9s, link: leader-store, latency: 50ms}",
                  "network: {latency: 5ms}\n"),
    "partition": ("{at: 20s, for: 9s, partition: [[n1], [n2]]}", "nothing was sent",
                  "{at: 20s, for: 9s, partition: [[n1], [store]]}"),
    "clock": ("{at: 20s, clock: n1, which: wall, step: 0s}", "ran like that already",
              "{at: 20s, clock: n1, which: wall, step: +1h}"),
    "disk-good": ("{at: 20s, disk: good, of: n1}", "the disk worked already",
                  "{at: 1s, disk: slow, latency: 1ms, of: all}"),
    "health": ("{at: 20s, health: {n1: {healthy: true}}}", "like that already",
               "{at: 20s, health: {n1: {failed_components: 1}}}"),
    "target": ("{at: 20s, for: 9s, target: valve, result: fail}", "no action came",
               "{at: 1s, target: valve, result: fail}",
               VALVE + "health: {n1: [{at: 20s, failed_components: 3}]}\n"),
    "evict": ("{at: 20s, store: evict, key: nowhere}", "no key had this",
              "{at: 20s, store: evict, key: leader}"),
    "failover": ("{at: 20s, store: failover}\n  - {at: 30s, store: failover}", "primary already",
                 "{at: 20s, store: failover}", REPLICA),
    "answer": ("{at: 20s, for: 1us, store: answer, error: OOM}", "no command to refuse",
               "{at: 20s, for: 5s, store: answer, error: OOM}"),
    "dump": ("{at: 20s, store: dump}", "no 'restore' came", "{at: 20s, store: restart}"),
    "whenever": ("{whenever: crash, store: flushall}", "its event never happened",
                 "{whenever: leader_elected, health: {n1: {failed_components: 1}}}"),
}


class Effects(Case):
    def entries(self, which):
        for name, row in ENTRIES.items():
            more = row[3] if len(row) > 3 else ""
            self.write(f"{which}/{name}.yaml", CLUSTER.format(
                cluster="", more=more, entries=f"  - {row[0 if which == 'idle' else 2]}\n"))

    def warnings(self, folder, *words, code=0):
        self.run_("run", folder, "--json", "r.json", *words, program="muster", code=code)
        return {s["name"]: s.get("warnings", []) for s in json.loads(self.read("r.json"))}

    def test_each_fault_without_effect_is_told_of(self):
        self.entries("idle")
        found = self.warnings("idle")
        self.assertEqual(sorted(found), sorted(ENTRIES))
        for name, row in ENTRIES.items():
            with self.subTest(name):
                self.assertEqual(len(found[name]), 1, found[name])
                self.assertIn(row[1], found[name][0]["text"])
                self.assertIn("in any of 3 runs", found[name][0]["text"])

    def test_a_fault_with_an_effect_is_no_warning(self):
        self.entries("busy")
        for name, warnings in self.warnings("busy", "--strict").items():
            with self.subTest(name):
                self.assertEqual(warnings, [])

    def test_strict_fails_unless_the_entry_is_optional(self):
        entry = "  - {at: 20s, store: evict, key: nowhere}\n"
        self.write("x.yaml", CLUSTER.format(cluster="", more="", entries=entry))
        done = self.run_("run", "x.yaml", program="muster")
        self.assertIn("x.yaml:6:5: warning: no effect in any of 3 runs: no key had this in its "
                      "name, or no node used Redis afterwards\n"
                      "    {at: 20s, store: evict, key: nowhere}\n", done.stdout)
        done = self.run_("run", "x.yaml", "--strict", "--quiet", program="muster", code=2)
        self.assertIn("strict x.yaml:6:5", done.stdout)
        self.write("x.yaml", self.read("x.yaml").replace("nowhere}", "nowhere, optional: true}"))
        self.assertNotIn("warning", self.run_("run", "x.yaml", "--strict", program="muster").stdout)

    def test_run_shows_what_lint_warns_of_once(self):
        fragment = "timeline: [{at: 20s, for: 1s, link: n1-store, loss: 100%}]\n"
        self.write("two/base.inc.yaml", fragment)
        for name in "ab":
            self.write(f"two/{name}.yaml",
                       "include: base.inc.yaml\nversion: 2\nduration: 30s\ncluster: {nodes: 3}\n")
        done = self.run_("run", "two", program="muster")
        self.assertEqual(done.stderr.count("do nothing to a stream"), 1, done.stderr)
        self.assertNotIn("warning", done.stdout)
        done = self.run_("run", "two", "--github", program="muster")
        self.assertEqual(done.stdout.count("::warning file=two/base.inc.yaml,line=1,col="), 2)
        self.assertEqual(self.run_("run", "two", "-q", program="muster").stderr, "")
        done = self.run_("run", "two", "--strict", program="muster", code=2)
        self.assertIn("2 scenarios, 2 runs: 0 passed, 2 failed", done.stdout)


class Folders(Case):
    def test_scenarios_of_any_ending_are_run_and_other_files_are_left_alone(self):
        text = "version: 2\nduration: 5s\ncluster: {process: trouble}\n"
        self.write("all/a.yaml", text)
        self.write("all/b.yml", text)
        self.write("all/c.json", '{"version": 2, "duration": "5s", "cluster": {"nodes": 1, '
                                 '"process": "trouble"}}')
        self.write("all/package.json", '{"name": "x", "version": "1.0.0"}')
        self.write("all/part.inc.yml", "duration: 5s\n")
        self.write("all/settings.yaml", "colour: blue\n")
        self.write("all/README.md", "Scenarios.\n")
        done = self.run_("run", "all")
        self.assertIn("3 scenarios, 3 runs: 3 passed", done.stdout)
        self.assertEqual(done.stderr, "muster: 'all/package.json' and 1 more are skipped: "
                                      "a scenario needs 'version' and 'duration'\n")

    def test_a_scenario_with_a_misspelt_key_is_not_left_alone(self):
        self.write("all/a.yaml", "version: 2\nduraton: 5s\n")
        self.assertIn("duration", self.run_("run", "all", code=65).stderr)
        for key in "inclde", "includes", "Include":
            self.write("all/a.yaml", f"{key}: ../calm.yaml\nseeds: 1..2\n")
            self.assertIn("did you mean 'include'", self.run_("run", "all", code=65).stderr)


STORM = """task(function()
  while true do
    local text, from = receive()
    send(from, text) send(from, text)
  end
end)
if me == "n1" then sleep(5000) send("n2", "hello") end
while true do sleep(1000) end
"""


def children_cpu_seconds():
    """Unlike elapsed time, this does not depend on the machine's load."""
    times = os.times()
    return times.children_user + times.children_system


class Limits(Case):
    def limit(self, *words):
        began = children_cpu_seconds()
        self.run_("run", *words, "--json", "r.json", code=2)
        self.assertLess(children_cpu_seconds() - began, 60)
        run = json.loads(self.read("r.json"))[0]["runs"][0]
        self.assertEqual(run["property"], "limits", run)
        return run

    @pytest.mark.ci
    def test_entries_that_set_each_other_off_are_named(self):
        self.write("x.yaml", """version: 2
duration: 10m
cluster: {process: trouble, nodes: 2}
timeline:
  - {at: 1s, slow: n1, by: 1ms}
  - {at: 2s, slow: n2, by: 1ms}
  - {whenever: slow, then: 3s, slow: n1, by: 2ms}
  - {whenever: slow, then: 4s, slow: n2, by: 2ms}
""")
        run = self.limit("x.yaml")
        self.assertIn("entries in line 7 and 8 of the scenario trigger each other", run["text"])
        self.assertEqual(run["line"], 7)
        self.assertIn("fails in a way that says nothing about the code: limits",
                      self.run_("shrink", "x.yaml", code=64).stderr)

    @pytest.mark.ci
    def test_a_storm_of_messages_is_no_failure_of_the_members(self):
        self.write("storm.lua", STORM)
        self.write("storm.yaml", "version: 2\nduration: 60s\ncluster: {process: storm.lua}\n")
        run = self.limit("storm.yaml", "--trace-dir", "traces")
        self.assertRegex(run["text"], "wait at once: most are messages from n1 and n2")
        self.assertLess(os.path.getsize(self.path(run["trace"])), 260 << 20)

    @pytest.mark.ci
    def test_fuzz_keeps_its_time_in_a_storm_and_obeys_a_signal(self):
        self.write("storm.lua", STORM)
        self.write("storm.yaml", "version: 2\nduration: 60s\ncluster: {process: storm.lua}\n")
        words = [PROGRAMS["muster"], "fuzz", "storm.yaml", "-o", "found", "-j", "2", "--time"]
        began = children_cpu_seconds()
        subprocess.run([*words, "2s"], cwd=self.dir, capture_output=True, check=False, timeout=600)
        self.assertLess(children_cpu_seconds() - began, 30)
        began = children_cpu_seconds()
        with subprocess.Popen([*words, "1000s"], cwd=self.dir, stdout=subprocess.PIPE) as fuzz:
            time.sleep(2)
            fuzz.send_signal(signal.SIGTERM)
            try:
                fuzz.communicate(timeout=600)
            finally:
                fuzz.kill()
        self.assertLess(children_cpu_seconds() - began, 20)

    def test_what_a_member_may_have_under_way_or_write(self):
        for trouble, text in (("ask", "n1 has more than 32 requests under way"),
                              ("fill", "n1 writes more than 64 KiB to file 2")):
            self.scenario(trouble)
            self.assertIn(text, self.limit(trouble + ".yaml", "--seed", "1")["text"])
