# SPDX-License-Identifier: Apache-2.0
"""Users choose the faults that `muster fuzz` adds, and it says what it has tried."""

import glob
import json
import re

import pytest

from test_outcomes import ScriptCase

GOSSIP = """
while sleep(500) do for _, peer in ipairs(members) do send(peer, "hi") end end"""
PASSES = 'always("p", function() return true end)'
NEVER = 'always("p", function(e) return not (%s), "hit" end)'
TWO_ARE_OUT = """
local out = {}
always("p", function(e)
  if e.event == "crash" or e.event == "pause" then out[e.member] = true end
  if e.event == "restart" or e.event == "resume" then out[e.member] = nil end
  return not next(out) or not next(out, (next(out))), "two nodes are out"
end)
leading(me == "n2")"""


class FaultModel(ScriptCase):
    def fuzz(self, code, runs, options=""):
        said = self.said(f"fuzz x.yaml -j1 --shrink-time 0 --runs {runs} {options}", code)
        self.assertNotIn("not valid", said)
        return said

    def inputs(self, runs, corpus="c"):
        self.fuzz(0, runs, f"--corpus {corpus}")
        return [self.read(name) for name in glob.glob(self.path(corpus + "/*.yaml"))]

    def test_a_kill_and_a_power_failure_are_separate(self):
        for i, (bounds, cached) in enumerate([("faults: [crash]", {True, False}),
                                              ("faults: [kill]", {True}),
                                              ("without: [power_loss]", {True}),
                                              ("without: [kill]", {False}),
                                              ("without: [kill, power_loss]", set()),
                                              ("without: [crash]", set())]):
            self.model(PASSES + GOSSIP, f"fuzz: {{{bounds}}}")
            crashes = re.findall(r"crash: .*", "".join(self.inputs(20, f"c{i}")))
            self.assertEqual({"cached" in each for each in crashes}, cached, bounds)

    @pytest.mark.ci
    def test_mutations_keep_to_the_number_of_faults(self):
        self.model(PASSES + GOSSIP, "fuzz: {count: 1..2}")
        inputs = self.inputs(1500)
        faults = {len(re.findall(r"^  - (?!.*restart: )", each.partition("timeline:")[2], re.M))
                  for each in inputs}
        self.assertEqual(faults - {0}, {1, 2})

    @pytest.mark.ci
    def test_one_node_at_a_time_includes_the_leader(self):
        self.model(TWO_ARE_OUT + GOSSIP, "fuzz: {faults: [pause, crash]}")
        self.assertIn("two nodes are out", self.fuzz(1, 40, "--fail-fast"))
        self.model(TWO_ARE_OUT + GOSSIP, "fuzz: {faults: [pause, crash], at_once: 1}")
        victims = [set(re.findall(r"(?:pause|crash): (\w+)", each)) for each in self.inputs(400)]
        self.assertIn({"leader"}, victims)
        self.assertGreater(max(map(len, victims)), 1)

    def test_bad_bounds_are_rejected(self):
        for bounds, message in (("without: [kil]", "'kill'"), ("without: kill", "list"),
                                ("faults: [new_address]", "after a crash"),
                                ("often: [kill], without: [crash]", "excludes 'kill'"),
                                ("at_once: 0", "1"), ("at_once: [1]", "number"),
                                ("at_once: {db: 1}", "no groups")):
            self.model(PASSES, f"fuzz: {{{bounds}}}")
            self.assertRegex(self.said("lint x.yaml", 65), r"x.yaml:3:\d+: error: .*" + message)

    def test_a_model_that_tests_nothing_is_reported(self):
        self.model(PASSES, "fuzz: {faults: [pause], without: [pause]}")
        self.assertIn("pause (listed under 'without'", self.fuzz(65, 1, "--left-out"))
        self.model(PASSES, "fuzz: {faults: [partition]}")
        self.assertIn("strict: no added fault had an effect", self.fuzz(2, 3, "--strict"))

    def test_the_printed_line_excludes_the_fault(self):
        script = NEVER % 'e.event == "fired" and e.data:find("wall")'
        self.model(script, "fuzz: {without: [slow]}")
        setting, = re.findall(r"set `(.*)` inside your `fuzz`", self.fuzz(1, 100, "--fail-fast"))
        self.assertEqual(setting, "without: [slow, clock_wall]")
        self.model(script, "fuzz: {%s}" % setting)
        self.assertIn("leaves out slow clock_wall (listed under 'without'",
                      self.fuzz(0, 100, "--left-out"))
        self.model(NEVER % 'e.event == "pause"')
        self.assertNotIn("without", self.fuzz(1, 1))

    def test_a_scenario_without_the_key_gets_a_whole_line(self):
        script = NEVER % 'e.event == "fired" and e.data:find("wall")'
        self.model(script)
        line, = re.findall(r"set (fuzz: .*)", self.fuzz(1, 100, "--fail-fast"))
        self.model(script, line)
        self.assertIn("leaves out clock_wall (listed under", self.fuzz(0, 100, "--left-out"))

    def test_the_sweep_has_a_bridge_and_a_ring(self):
        self.write("x.yaml", json.dumps({
            "version": 2, "duration": "10s", "fuzz": {"faults": ["partition"]},
            "cluster": {"process": "lua", "nodes": 5, "script": PASSES + GOSSIP}}))
        shapes = []
        for seed in range(1, 9):
            self.fuzz(0, 1, f"--seeds {seed}..{seed} --corpus c{seed}")
            text = self.read(glob.glob(self.path(f"c{seed}/*.yaml"))[0])
            cuts = [(a, b) for near, far in re.findall(r"\[\[(.*)\], \[(.*)\]\]", text)
                    for a in near.split(", ") for b in far.split(", ")]
            shapes.append(sorted(sum(f"n{i}" in cut for cut in cuts) for i in range(1, 6)))
        self.assertIn([0, 2, 2, 2, 2], shapes)
        self.assertIn([2, 2, 2, 2, 2], shapes)

    def test_a_disk_and_a_thin_link_recover_when_their_fault_ends(self):
        for script, fault in (('disk.write("x") disk.sync()', "disk: slow"),
                              ('for _, p in ipairs(members) do if p ~= me then '
                               'send(p, ("x"):rep(900)) end end receive()',
                               "link: all-all, bandwidth: 10")):
            self.model(f'local done = event "done" sleep(2000) {script} done()',
                       f"timeline: [{{at: 1s, for: 3s, {fault}}}]",
                       "expect: [{after: 4s, by: 4.1s, event: done}]")
            self.said("run x.yaml --seed 1")

    def test_shrinking_removes_clock_steps_that_undo_each_other(self):
        step = "  - {after: %ds, when: in.timer, clock: n1, which: wall, step: %s}"
        self.model('local n = 0 always("p", function(e) '
                   'if e.event == "pause" then n = n + 1 end return n < 2, "hit" end)' + GOSSIP,
                   "timeline:", step % (1, "-1s"), "  - {at: 2s, for: 1s, pause: n1}",
                   step % (4, "+2s"), "  - {at: 6s, for: 1s, pause: n1}")
        self.assertIn("entries 4 -> 2", self.said("shrink x.yaml -j1 -o small.yaml"))
        self.assertNotIn("wall", self.read("small.yaml"))

    def test_a_pass_prints_only_the_checks_what_is_left_and_the_verdict(self):
        self.model(PASSES + GOSSIP, "fuzz: {faults: [pause, crash], count: 1}")
        self.assertRegex(self.fuzz(0, 1), r"\Ax: checked: p\nx: 1 of 2 kinds of fault took effect;"
                                          r".*\n1 run, .* simulated in .*: 0 failed\n\Z")
        self.assertRegex(self.fuzz(0, 20, "--json r.json"),
                         r"\Ax: checked: p\n20 runs, .* simulated in .*: 0 failed\n\Z")
        report = json.loads(self.read("r.json"))
        self.assertEqual(report["scenarios"][0]["exercised"], {"p": 20})
        self.assertEqual({each["kind"] for each in report["search"]["faults"]}, {"pause", "crash"})

    def test_the_summary_says_what_had_an_effect_and_whether_coverage_grew(self):
        self.model(PASSES, "fuzz: {faults: [pause, partition], count: 1}")
        said = self.fuzz(0, 1, "-v")
        self.assertIn("1 of 1 added fault had an effect: pause 1/1\n", said)
        self.assertIn("coverage was still growing", said)
        self.assertIn("too few runs to judge coverage: the last 10 runs added 0",
                      self.fuzz(0, 40, "-v"))
        said = self.fuzz(0, 300, "-v --json r.json")
        search = json.loads(self.read("r.json"))["search"]
        self.assertRegex(said, rf"partition 0/{search['faults'][1]['added']}\n"
                               rf"in {search['idle_runs']} runs no added fault had an effect\n"
                               r"coverage had leveled off: the last 76 runs added 0 of")
        self.assertEqual([runs for runs, _ in search["growth"]], list(range(0, 301, 4)))
        self.assertEqual((search["still_growing"], search["leveled_off"]), (False, True))
