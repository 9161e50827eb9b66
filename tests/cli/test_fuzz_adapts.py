# SPDX-License-Identifier: Apache-2.0
"""`muster fuzz` finds bugs in a user's system without tuning, and says what it never tried."""

import glob
import json
import re

import pytest

from test_outcomes import ScriptCase

# n1 acknowledges a write 1 ms before it syncs it, once, at the given time.
EARLY_ACK = """
local acked, loaded = event "acked", event "loaded"
local promised
always("durable", function(e)
  promised = promised or e.event == "acked"
  return not (promised and e.event == "loaded" and e[1] == "") or "the write is lost"
end)
if me == "n1" then
  loaded(disk.read() or "")
  sleep(%d)
  if disk.write("x") and (%s or disk.sync()) then acked() sleep(1) disk.sync() end
end"""
# n2 makes an assumption about the five numbers that n1 sends in its first 50 ms.
STREAM = """
if me == "n1" then for i = 1, 5 do send("n2", "n " .. i) sleep(10) end end
local last, seen = 0, {}
while me == "n2" do
  local n = tonumber(receive():sub(3))
  assert(%s)
  last, seen[n] = n, true
end"""
PINGS = """
local pinged = event "pinged"
always("p", function() return true end)
while sleep(500) do send(members[1], "ping") if receive(100) then pinged() end end"""


class Adapts(ScriptCase):
    def find(self, runs, options="", code=1):
        return self.said(f"fuzz x.yaml --fail-fast -j1 --shrink-time 0 --runs {runs} {options}",
                         code)

    def texts(self, folder):
        return [self.read(name) for name in sorted(glob.glob(self.path(folder + "/*.yaml")))]

    @pytest.mark.ci
    def test_a_crash_hits_the_moment_after_a_write(self):
        for at in 3, 4321:
            self.model(EARLY_ACK % (at, "true"))
            self.assertIn("durable", self.find(2000))
        self.model(EARLY_ACK % (3, "false"))
        self.assertNotIn("not valid", self.find(300, code=0))

    def test_messages_are_lost_duplicated_and_reordered(self):
        for assumption in "n <= last + 1", "not seen[n]", "seen[n] or n > last":
            self.model(STREAM % assumption, "fuzz: {faults: [link]}")
            self.find(100)

    def test_a_disk_that_is_used_only_after_a_fault_gets_faults(self):
        self.model('repeat local start = now() sleep(100) until now() > start + 200 '
                   'while sleep(100) do assert(disk.write("x"), "cannot write") end',
                   "fuzz: {faults: [pause, disk_full]}")
        self.assertIn("cannot write",
                      self.find(500, "--skip-strategy blind --skip-strategy mutation"))

    def test_a_long_fault_leaves_time_for_its_trigger(self):
        self.model(PINGS, "fuzz: {faults: [pause, crash], from: 0s, until: 4s, length: 5s..6s}")
        self.find(100, "--corpus c", 0)
        windows = re.findall(r"after: (\S+), until: (\S+), when:", "".join(self.texts("c")))
        self.assertGreater(len(windows), 5)
        self.assertEqual([w for w in windows if w[0] == w[1] != "3.999s"], [])

    def test_unguided_inputs_do_not_vary_the_network(self):
        self.model(PINGS)
        for folder, option in ("guided", ""), ("unguided", "--unguided"):
            self.find(40, f"--corpus {folder} {option}", 0)
            self.assertEqual("all-all" in "".join(self.texts(folder)), not option)

    def test_faults_start_at_zero_unless_told_otherwise(self):
        script = ('always("p", function(e) return e.event ~= "lost" or "lost" end)\n'
                  'for i = 1, 9 do send("n1", "x") sleep(100) end')
        for start, code in ("", 1), ("from: 0s, ", 1), ("from: 1s, ", 0):
            self.model(script, f"fuzz: {{{start}until: 1.5s, faults: [partition]}}")
            self.find(100, code=code)
        self.write("x.yaml", "version: 2\nduration: 60s\n"
                             "fuzz: {from: 0s, until: 1s, faults: [pause]}\n")
        self.assertNotIn("never took effect", self.find(5, "-v", 0))

    def test_a_fault_outlasts_a_timeout_that_never_fired(self):
        script = ('while me == "n1" do send("n2", "beat") sleep(1000) end '
                  'while true do assert(receive(90000)) end')
        self.write("x.yaml", json.dumps({
            "version": 2, "duration": "10m",
            "cluster": {"process": "lua", "nodes": 2, "script": script}}))
        self.find(3)

    def test_the_first_inputs_hit_each_kind_of_node(self):
        self.write("x.yaml", json.dumps({
            "version": 2, "duration": "10s",
            "cluster": {"process": "lua", "nodes": ["db1", "db2", "app1"], "script": PINGS}}))
        found = ""
        for seed in range(1, 14):
            self.said(f"fuzz x.yaml -j1 --seeds {seed}..{seed} --corpus c{seed}")
            found += self.texts(f"c{seed}")[0]
        for fault in ("partition: [[db1], [db2]]", "partition: [[db1], [db2, app1]]", "pause: db1",
                      "crash: db1", "partition: [[app1], [db1, db2]]", "pause: app1",
                      "crash: app1"):
            self.assertRegex(found, r"for: [2-5](\.\d+s|\d{3}ms|s), " + re.escape(fault))

    def test_faults_hit_only_the_listed_nodes(self):
        self.model(PINGS, "fuzz: {faults: [pause, crash], nodes: [n2]}")
        self.find(30, "--corpus c", 0)
        hit = re.findall(r"\b(?:pause|crash): (\w+)", "".join(self.texts("c")))
        self.assertEqual(set(hit), {"n2"})

    @pytest.mark.ci
    def test_a_listed_group_stands_for_its_nodes(self):
        self.write("x.yaml", "version: 2\nduration: 10s\nfuzz: {faults: [crash], nodes: [b]}\n"
                   "cluster: {process: command, groups: {a: {nodes: 2, run: [sh, node.sh]},"
                   " b: {nodes: 2, run: [sh, node.sh]}}}\n")
        for fragile, code in ("a1", 0), ("b1", 1), ("b2", 1):
            self.write("node.sh", f"[ $(uname -n) != {fragile} ] || mkdir once || exit 1\n"
                       "sync; exec sleep 999\n")
            self.find(12, code=code)

    def test_shards_sweep_different_faults(self):
        self.model(PINGS)
        faults = set()
        for shard in 1, 2, 3:
            self.said(f"fuzz x.yaml -j1 --seeds 1..3 --shard {shard}/3 --corpus c{shard}")
            faults.add(re.search(r"for: \S+, (.*)", "".join(self.texts(f"c{shard}")))[1])
        self.assertEqual(len(faults), 3, faults)

    def test_a_failure_without_faults_is_reported_as_such(self):
        self.model("sleep(9000) error('no')")
        self.find(1)
        self.assertNotIn("timeline", self.texts("findings")[0])

    def test_a_long_script_is_fuzzed(self):
        self.model("-- a comment\r\n" * 4000 + STREAM % "n <= last + 1")
        command = re.search(r"run findings/\S+", self.find(100))[0]
        self.said(command, 1)

    @pytest.mark.ci
    def test_the_corpus_is_the_same_for_any_jobs_and_reads_back(self):
        self.model(PINGS)
        for jobs in 1, 3:
            self.said(f"fuzz x.yaml --runs 330 -j{jobs} --corpus c{jobs}")
        self.assertEqual(self.texts("c1"), self.texts("c3"))
        self.assertNotIn("not kept", self.said("fuzz x.yaml --runs 0 --corpus c1"))
        self.assertEqual(self.texts("c1"), self.texts("c3"))

    def test_a_corpus_runs_the_current_script(self):
        self.model(PINGS)
        self.find(20, "--corpus c", 0)
        self.model(PINGS.replace("pinged()", "error('edited')"))
        self.find(0, "--corpus c")

    def test_what_was_never_tried_is_listed(self):
        self.model('local rare = event "rare"' + PINGS, "fuzz: {faults: [pause, crash, slow]}",
                   "timeline: [{at: 1s, crash: leader, optional: true}]")
        self.assertIn("x: never took effect: crash slow\nx: never seen: rare\n",
                      self.find(1, "-v", 0))
        self.assertNotIn("never took effect", self.find(40, "-v", 0))
        self.find(1, "--coverage c.json", 0)
        untried = self.said("run x.yaml --coverage c.json").split("never tried:")[1].split()
        self.assertEqual({"crash", "switchover"} & set(untried), {"crash"})
        self.assertEqual(json.loads(self.read("c.json"))["tried"], ["pause"])
