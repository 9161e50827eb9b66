# SPDX-License-Identifier: Apache-2.0
"""Every command tells the kinds of failures apart, and none passes by leaving something out."""

import json
import os
import re
import shlex
from xml.etree import ElementTree

from common import Case

ONE_LEADS = 'leading(me == "n1")'
NAMED = "always: [one_leader]"
FALSE = "expect: [{at: 9s, leader: none}]"


class ScriptCase(Case):
    def model(self, script, *lines, name="x.yaml"):
        cluster = {"process": "lua", "script": script + "\nsleep(1e6)"}
        self.write(name, "\n".join(["version: 2", "duration: 10s", *lines,
                                    "cluster: " + json.dumps(cluster, ensure_ascii=False), ""]))

    def said(self, command, code=0):
        done = self.run_(*shlex.split(command), code=code, program="muster")
        return done.stdout + done.stderr


class Outcomes(ScriptCase):
    def test_each_kind_in_each_command(self):
        for outcome, code, script in [("violated", 1, "leading(true)"),
                                      ("not_exercised", 2, ""),
                                      ("script_error", 1, "sleep(5) error('no')"),
                                      ("resource_limit", 2, "while true do sleep(1) end")]:
            with self.subTest(outcome):
                self.model(script, NAMED, "events_max: 1000")
                texts = [self.said("run x.yaml --json r.json --junit r.xml", code),
                         self.said("fuzz x.yaml --runs 3 --shrink-time 0", code),
                         self.said("explore x.yaml --faults 0 --late 0 --jobs 1", code),
                         self.said("shrink x.yaml -o s.yaml", 0 if script else 64)]
                notes = set() if outcome == "violated" else {outcome.replace("_", " ")}
                for text in texts:
                    found = re.findall(r"\((not exercised|script error|resource limit)\)", text)
                    self.assertEqual(set(found), notes, text)
                self.assertEqual(json.loads(self.read("r.json"))[0]["runs"][0]["outcome"], outcome)
                result = ElementTree.parse(self.path("r.xml")).find(".//testcase/*")
                self.assertEqual(result.tag, "error" if notes else "failure")
                self.assertIn("outcome: " + outcome, result.text)

    def test_only_a_violation_is_an_expected_failure(self):
        for script, code in ("leading(true)", 0), (ONE_LEADS, 2), ("", 2), ("sleep(5) f()", 1):
            for expected in "one_leader", "{one_leader: sometimes}":
                for more in "", NAMED, "lenient: true":
                    self.model(script, more, "expect_failure: " + expected)
                    self.said("run x.yaml", code)
        self.model("sleep(5) f()", "expect_failure: script_runs")
        self.said("run x.yaml --strict")

    def test_an_unexercised_property_hides_no_violation_at_the_end(self):
        self.model('always("a", function() end) '
                   'always("b", function(e) return e.event ~= "end" or "bad" end)', "always: [a]")
        self.said("run x.yaml", 1)

    def test_sometimes_is_about_the_seeds_of_the_file(self):
        self.model(ONE_LEADS, "seeds: 2..4", "expect_failure: {one_leader: sometimes}")
        self.assertIn("run x.yaml --seeds 1..9\n", self.said("run x.yaml --seeds 1..9", 2))
        self.said("run --last-failed", 2)
        self.said("run x.yaml --seed 3")
        self.model("leading(true)", "seeds: 1..10", "expect_failure: {one_leader: sometimes}")
        self.assertIn("x.yaml:4:17: warning: the property fails in every", self.said("run x.yaml"))

    def test_a_run_that_checks_nothing_gets_a_warning_everywhere(self):
        self.model("leading(true)", "seeds: 1..2")
        self.said("run x.yaml --junit r.xml")
        self.assertIn("x.yaml:1:1: warning: nothing was checked",
                      ElementTree.parse(self.path("r.xml")).findtext("testsuite/system-err"))
        self.said(re.search(r"reproduce: .* (run .*)", self.said("run x.yaml --strict", 2))[1], 2)
        self.model("assert(me)", "always: [script_runs]")
        self.said("run x.yaml --strict")
        self.said("fuzz x.yaml --runs 2")

    def test_one_good_file_does_not_carry_a_campaign(self):
        self.model(ONE_LEADS, NAMED, "fuzz: {faults: [pause]}", name="good.yaml")
        for script, line, code, text in [("", NAMED, 2, "x (not exercised)"),
                                         ("", "fuzz: {faults: [twin]}", 65, "is left out"),
                                         ("", "expect_failure: one_leader", 2, "as it is written"),
                                         ("leading(true)", "expect_failure: one_leader", 0,
                                          "is left out")]:
            self.model(script, line)
            self.assertIn(text, self.said("fuzz good.yaml x.yaml --runs 8", code))
        self.said("fuzz good.yaml --seeds 1..2 --shard 2/3")
        self.said("fuzz good.yaml --seeds 1..2 --shard 3/3", 64)

    def test_fuzz_and_explore_warn_of_mistakes(self):
        self.model('always("p", function(e) return e.event ~= "crash" end) '
                   'if me == "n1" then redis("SETT") end', "fuzz: {faults: [crash]}")
        for command in "fuzz x.yaml --runs 5", "explore x.yaml -j1 --faults 1 --late 0 --time 9s":
            text = self.said(command)
            self.assertEqual(text.count("warning: property 'p' returned false"), 1)
            self.assertIn("warning: Redis refused a command", text)

    def test_explore_makes_the_final_check(self):
        self.model('local crashed always("p", function(e) crashed = crashed or e.event == "crash" '
                   'if e.event == "end" then return not crashed or "bad" end end) sleep(5)')
        self.said("explore x.yaml --jobs 1 --faults 0")
        self.said("explore x.yaml --jobs 1 --until 1s", 2)
        for how in "", "--runs 50":
            self.said("explore x.yaml --jobs 1 --faults 1 --kinds crash -o c.yaml " + how, 1)
            self.assertIn("p violated at 10.0s", self.said("run c.yaml", 1))

    def test_explore_names_the_limits_of_its_search(self):
        for count, late, text in (65, 1, "64 latencies"), (300, 0, "512 events"):
            self.write("x.yaml", "version: 2\nduration: 1s\nalways: [script_runs]\n"
                       "cluster: {nodes: 2, process: lua, script: "
                       f"\"for i = 1, {count} do send(me == 'n1' and 'n2' or 'n1', 'x') end\"}}")
            until = "1us" if late else "1s"
            self.assertIn(text, self.said(
                f"explore x.yaml -j1 --from 0s --until {until} --faults 0 --late {late}", 2))

    def test_explore_checks_what_it_claims(self):
        self.model("leading(true)", "expect_failure: one_leader")
        self.said("explore x.yaml --jobs 1 -o c.yaml", 1)
        self.said("run c.yaml", 1)
        self.model("sleep(5)", "assumptions: {drift: false}", "always: [one_valid_lease]")
        text = self.said("explore x.yaml --jobs 1 --faults 0", 2)
        self.assertIn("drops an assumption", text)
        self.assertNotIn("checked besides", text)

    def test_shrinking_keeps_the_modes_that_were_seen(self):
        self.write("x.yaml", "version: 2\nduration: 70s\nexpect: [{at: 65s, mode: SAFE}]\n"
                   "timeline: [{at: 30s, health: {n3: {system: DEGRADED, failed_components: 3}}}]")
        self.assertRegex(self.said("run x.yaml", 2), "n. is PRIMARY, n. is SAFE")
        self.said("shrink x.yaml -o s.yaml")
        self.assertIn(" is SAFE\n", self.said("run s.yaml", 2))

    def test_an_unmet_state_shows_what_the_node_reports(self):
        self.write("x.yaml", "version: 2\nduration: 30s\n"
                   "expect: [{at: 30s, of: leader, state: {lease: idle, role: x}}]")
        self.assertIn("it reports lease=leading, no key role", self.said("run x.yaml", 2))

    def test_shrinking_keeps_a_script_error(self):
        self.write("m.lua", "sleep(1)\nassert(config.wait)\nassert(config.missing)\n")
        self.write("x.yaml", "version: 2\nduration: 9s\nnetwork: {latency: 3ms}\n"
                             "cluster: {process: m.lua, config: {wait: 5, other: 1}}\n")
        self.said("shrink x.yaml -o s.yaml")
        line = int(re.search(r":(\d+): assertion failed", self.said("run s.yaml", 1))[1])
        self.assertIn("config.missing", self.read("m.lua").splitlines()[line - 1])
        copy = self.said("shrink x.yaml -o -")
        self.assertIn("latency", copy)
        self.assertIn("other:", copy)  # settings are no faults, so they stay


class NothingLeftOut(ScriptCase):
    def test_linked_folders_run_once(self):
        self.model(ONE_LEADS, NAMED, name="suite/real/good.yaml")
        self.model(ONE_LEADS, FALSE, name="outside/bad.yaml")
        for link, to in {"a": "real", "b": "../outside", "c": "b", "loop": ".", "up": ".."}.items():
            os.symlink(to, self.path("suite/" + link))
        self.assertIn("'suite/up' is skipped", self.said("run suite --json r.json", 2))
        self.assertEqual([s["path"] for s in json.loads(self.read("r.json"))],
                         ["suite/b/bad.yaml", "suite/real/good.yaml"])

    def test_included_expectations_stay(self):
        self.model(ONE_LEADS, FALSE, name="suite/base.inc.yaml")
        self.write("suite/tsconfig.json", '{"include": ["src"]}')
        for empty in "", "null", "[]":
            self.write("suite/x.yml", f"include: base.inc.yaml\nexpect: {empty}\n")
            self.said("run suite", 2)

    def test_unused_filters_and_variables(self):
        self.model(ONE_LEADS, NAMED, "tags: ['${TAG:a}']", "parameters: {TAG: b}")
        self.said("run x.yaml --strict --filter b -k x")
        for filters in "--filter b --filter typo", "-k x -k typo":
            self.assertIn("'typo' selects no", self.said("run x.yaml " + filters))
            self.said("run x.yaml --strict " + filters, 2)
        self.model(ONE_LEADS, NAMED, "tags: ['${TAG:a}']", "parameters: {TA: b}")
        self.assertIn("x.yaml:5:14: warning: this variable is unused", self.said("run x.yaml"))

    def test_too_many_seeds_and_no_records(self):
        self.model(ONE_LEADS, "seeds: 0..10000000")
        self.assertIn("x.yaml:3:8: error: at most", self.said("run x.yaml", 65))
        self.said("run x.yaml --seed 1 --trace-dir .")
        self.write("cut.jsonl", self.read("x-1.jsonl").splitlines(keepends=True)[0])
        self.assertIn("nothing to compare", self.said("replay cut.jsonl", 64))

    def test_health_takes_a_role(self):
        self.write("x.yaml", "version: 2\nseeds: 1..3\nduration: 40s\n"
                             "timeline: [{at: 30s, health: {leader: {system: FAILED}}}]\n")
        self.assertRegex(self.said("run x.yaml -v"), r"(n\d) leads\n.*\1 becomes unhealthy")

    def test_charts_have_the_times_of_the_scenario(self):
        self.write("x.yaml", "version: 2\nduration: 9s\ncluster: {start: 2s}\n"
                             "timeline: [{at: 5s, crash: n1}]\n")
        self.assertRegex(self.said("run x.yaml -v"), r" 5\.000 s .*n1")
