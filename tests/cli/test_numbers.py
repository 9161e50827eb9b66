# SPDX-License-Identifier: Apache-2.0
"""What runs are measured by: `--stats`, the numbers in `--json`, and expectations about them."""

import json
import os

from common import Case

# Leads from 2 s to 5 s and from 9 s on; retries twice in odd seeds, three times in even ones.
SCRIPT = """local retries = counter "retries"
sleep(2000)
leading(true)
retries(2 + math.random(0, 1))
redis("SET", "a", 1)
sleep(3000)
leading(false)
sleep(4000)
leading(true)
"""
SCENARIO = """version: 2
name: {name}
seeds: 1..20
duration: 30s
cluster: {{process: lead.lua, nodes: [a]}}
network: {{latency: 0ms}}
{more}"""


class Numbers(Case):
    def setUp(self):
        super().setUp()
        self.write("lead.lua", SCRIPT)
        self.lead("lead")

    def lead(self, name, more=""):
        self.write(name + ".yaml", SCENARIO.format(name=name, more=more))

    def test_stats_are_a_table_of_80_columns(self):
        lines = self.run_("run", "lead.yaml", "--stats", program="muster").stdout.splitlines()
        rows = [line.split() for line in lines[1:-1]]
        self.assertEqual(rows[0], ["p50", "p99", "worst", "in", "seed"])
        self.assertIn("until the first leader 2.0 s 2.0 s 2.0 s 1".split(), rows)
        self.assertIn("without a leader 4.0 s 4.0 s 4.0 s 1".split(), rows)
        self.assertIn("elections 2 2 2 1".split(), rows)
        self.assertIn("Redis commands 1 1 1 1".split(), rows)
        retries = next(row for row in rows if row[0] == "retries")
        self.assertEqual(retries[2:4], ["3", "3"])
        self.assertLessEqual(max(len(line) for line in lines[1:]), 80)
        self.assertNotIn("hand-overs", "\n".join(lines))  # 0 in all runs

    def test_json_has_the_numbers_of_each_run_and_of_all(self):
        self.run_("run", "lead.yaml", "--json", "r.json", program="muster")
        whole = json.loads(self.read("r.json"))[0]
        one = whole["runs"][0]["numbers"]
        self.assertEqual((one["first_leader_ns"], one["leaderless_ns"], one["elections"]),
                         (2 * 10**9, 4 * 10**9, 2))
        self.assertEqual((one["held_back"], one["held_back_by"]), (0, {}))
        counts = [run["numbers"]["counters"]["retries"] for run in whole["runs"]]
        self.assertEqual(set(counts), {2, 3})
        self.assertEqual(whole["numbers"]["counters"]["retries"],
                         {"runs": 20, "p50": sorted(counts)[9], "p99": 3, "worst": 3,
                          "worst_seed": counts.index(3) + 1})
        self.assertEqual(whole["numbers"]["leaderless_longest_ns"]["p50"], 4 * 10**9)

    def test_percentiles_leave_out_runs_that_a_failure_has_cut_short(self):
        self.lead("some", "expect: [{by: 3s, counter: retries, at_most: 2}]\n")
        said = self.run_("run", "some.yaml", "--stats", "--json", "r.json", code=2,
                         program="muster").stdout
        whole = json.loads(self.read("r.json"))[0]
        cut = [run["seed"] for run in whole["runs"] if run.get("cut_short")]
        self.assertEqual(cut, [run["seed"] for run in whole["runs"] if run["verdict"] != "passed"])
        self.assertIn(f"p50 and p99 leave out {len(cut)} runs that ended early", said)
        self.assertEqual(whole["numbers"]["counters"]["retries"],
                         {"runs": 20 - len(cut), "p50": 2, "p99": 2, "worst": 3,
                          "worst_seed": cut[0]})
        self.lead("all", "expect: [{by: 3s, counter: retries, at_most: 1}]\n")
        said = self.run_("run", "all.yaml", "--stats", code=2, program="muster").stdout
        self.assertRegex(said, r"until the first leader +2.0 s +2.0 s")
        self.assertIn("every run ended early at a failure", said)

    def test_the_page_says_of_each_number_what_the_program_says(self):
        page = os.path.join(os.path.dirname(__file__), "../../docs/reference/properties.md")
        with open(page, encoding="utf-8") as file:
            rows = file.read()
        listed = self.run_("list", "--stats", program="muster").stdout.splitlines()
        self.assertEqual(len(listed), 9)
        for line in listed:
            name, what = line.split(None, 1)
            self.assertIn(f"| `{name}` | {what} |", rows)

    def fails(self, expectation, text):
        self.lead("fails", f"expect: [{expectation}]\n")
        said = self.run_("run", "fails.yaml", "--seed", "1", code=2, program="muster").stdout
        self.assertIn("seed 1: expect fails.yaml:7:10 not met at ", said)
        self.assertIn(text, said)

    def test_a_time_over_its_limit_fails_the_run_and_is_told(self):
        self.lead("good", "expect:\n"
                  "  - {leaderless: {longest: 4s, in_all: 4s, start: 2s}}\n"
                  "  - {during: [7s, 11s], leaderless: {longest: 2s}}\n"
                  "  - {after: 10s, leaderless: {in_all: 0s}}\n"
                  "  - {by: 5s, leaderless: {longest: 0s}}\n"
                  "  - {leaderless: {longest: 4s .. 4s, in_all: 4s..9s, start: 2s..2s}}\n")
        self.run_("run", "good.yaml", program="muster")
        self.fails("{leaderless: {longest: 3999ms}}",
                   "not met at 9.0s")
        self.fails("{leaderless: {longest: 3999ms}}",
                   "nobody led for 4.000 s, from 5.000 s to 9.000 s")
        self.fails("{leaderless: {longest: 4001ms..9s}}", "9s}}: it was only 4.000 s")
        self.fails("{leaderless: {start: 3s..9s}}", "9s}}: it was only 2.000 s")
        self.fails("{leaderless: {start: 1s}}", "nobody led for 2.000 s, from 0.000 s to 2.000 s")
        self.fails("{during: [1s, 7s], leaderless: {in_all: 2s}}",
                   "nobody led for 3.000 s in all, the last time from 5.000 s to 7.000 s")
        self.fails("{by: 1s, leaderless: {longest: 500ms}}",
                   "nobody led for 1.000 s, from 0.000 s to 1.000 s")

    def test_a_fault_that_lasts_too_long_is_told_with_its_member(self):
        self.lead("ill", "health: {a: [{at: 3s, circuit_breaker: OPEN}]}\n"
                  "expect: [{recovery: {longest: 20s}}]\n")
        self.assertIn("the fault of a lasted 27.000 s, from 3.000 s to 30.000 s",
                      self.run_("run", "ill.yaml", code=2, program="muster").stdout)

    def test_counters_have_bounds(self):
        self.lead("good", "expect:\n  - {counter: retries, at_least: 2, at_most: 3}\n"
                  "  - {counter: elections, count: 2, of: a}\n"
                  "  - {by: 8s, counter: elections, count: 1}\n")
        self.run_("run", "good.yaml", program="muster")
        self.fails("{counter: retries, at_most: 1}", "at_most: 1}: it is ")
        self.fails("{counter: elections, at_least: 3}", "at_least: 3}: it is 2")

    def test_what_cannot_be_measured_is_refused(self):
        self.lead("bad", "expect:\n  - {counter: retires}\n  - {counter: leaderless}\n"
                  "  - {at: 3s, leaderless: {longest: 3s}}\n  - {leaderless: {longst: 3s}}\n"
                  "  - {after: 3s, leaderless: {start: 3s}}\n  - {leaderless: {}}\n"
                  "  - {recovery: {in_all: 3s}}\n  - {recovery: {longest: 3s..2s}}\n")
        said = self.run_("lint", "bad.yaml", code=65, program="muster").stderr
        for text in ("8:15: error: unknown counter 'retires', did you mean 'retries'?",
                     "9:15: error: 'leaderless' is a time; give it a limit: {leaderless: {",
                     "10:6: error: a time is measured up to an instant",
                     "11:19: error: unknown key 'longst', did you mean 'longest'?",
                     "12:6: error: 'start' is the time from 0s to the first leader",
                     "13:18: error: 'leaderless' says no limit, such as {longest: 21s}",
                     "14:17: error: unknown key 'in_all'",
                     "15:26: error: '3s..2s' ends before it begins"):
            self.assertIn(text, said)

    def test_a_script_declares_its_counters(self):
        for line, text in (("counter 'elections'", "muster itself counts 'elections'"),
                           ("counter 'a' counter 'a'", "a counter 'a' is declared twice"),
                           ("for i = 1, 17 do counter('a' .. i) end", "more than 16 counters")):
            self.write("lead.lua", line + "\n")
            self.assertIn(text, self.run_("run", "lead.yaml", code=65, program="muster").stderr)
        for line, text in (("sleep(1) counter 'late'", "must be declared before"),
                           ("local a = counter 'a' sleep(1) a(1.5)", "takes a whole number")):
            self.write("lead.lua", line + "\n")
            self.assertIn(text, self.run_("run", "lead.yaml", code=1, program="muster").stdout)


class Compare(Case):
    """`--with`: the same seeds with other values in the config."""

    def setUp(self):
        super().setUp()
        self.write("wait.lua", "sleep(1000) leading(true) sleep(1000) leading(false)\n"
                   "sleep(config.pause or config.more.pause)\nleading(true)\n")
        self.write("s/wait.yaml", "version: 2\nseeds: 1..20\nduration: 30s\n"
                   "cluster: {process: ../wait.lua, nodes: [a], config: {pause: 2s}}\n")

    def run_with(self, *words, code=0):
        words = [word for value in words for word in ("--with", value)]
        return self.run_("run", "s", *words, code=code, program="muster")

    def test_one_change_is_run_and_named(self):
        text = self.run_with("pause=3s").stdout
        self.assertRegex(text, r"^passed  wait with pause=3s  seeds 1\.\.20 ")
        self.assertNotIn("against the first", text)

    def test_several_changes_are_compared_in_one_table(self):
        text = self.run_with("pause=3s", "pause=5s", "unchanged").stdout
        self.assertIn("  without a leader\n"
                      "    pause=3s                      3.0 s    3.0 s\n"
                      "    pause=5s                      5.0 s    5.0 s  2.0 s worse in 20 of 20\n"
                      "    unchanged                     2.0 s    2.0 s  1.0 s better in 20 of 20"
                      "\n", text)
        self.assertEqual(text.count("against the first"), 1)
        self.assertLessEqual(max(len(line) for line in text.splitlines()
                                 if not line.startswith("passed")), 80)

    def test_a_file_changes_keys_too(self):
        self.write("slow.yaml", "pause: 7s\n")
        self.assertIn("2.0 s better in 20 of 20", self.run_with("slow.yaml", "pause=5s").stdout)

    def test_a_change_without_effect_is_told(self):
        self.assertIn("every run is the same with unchanged and with puase=3s",
                      self.run_with("unchanged", "puase=3s").stdout)

    def test_a_wrong_change_gets_the_message_of_a_wrong_file(self):
        self.write("m.yaml", "version: 2\nduration: 30s\ncluster: {config: {lease_ttl: 15s}}\n")
        for change, text in (
                ("lease_tl=3s", "--with lease_tl=3s:1:1: error: unknown key 'lease_tl', did you "
                                "mean 'lease_ttl'?"),
                ("lease_ttl=20s,heartbeat_every=3",
                 "--with heartbeat_every=3:1:18: error: '3' needs a unit"),
                ("lease_ttl=50ms", "m.yaml cannot be run with lease_ttl=50ms:\n")):
            done = self.run_("run", "m.yaml", "--with", change, code=65, program="muster")
            self.assertIn(text, done.stderr)
            self.assertIn("FAILED  m.yaml", done.stdout)
        for words in (("none.yaml",), ("=3",), ("a b=3",), ("a=1",) * 9):
            self.run_with(*words, code=64)
        self.assertIn("'3' is no KEY=VALUE", self.run_with("a=1,3", code=65).stderr)
        self.run_("run", "s", "--with", "a=1", "--with", "a=2", "--fail-fast", code=64,
                  program="muster")

    def test_a_key_may_be_a_path_and_a_value_have_commas(self):
        self.write("m.yaml", "version: 2\nduration: 30s\nseeds: 1..2\n"
                   "cluster: {config: {lease_ttl: 15s}}\n")
        self.run_("run", "m.yaml", "--with", "cooldowns.safe_mode=60s,cooldowns.cache_purge=70s",
                  program="muster")
        self.write("wait.lua", "assert(config.list == 'x,y' and config.pause == 3000)")
        self.run_with("list='x,y',pause=3s")

    def test_a_failure_is_repeated_and_replayed_with_its_change(self):
        self.write("s/wait.yaml", self.read("s/wait.yaml") +
                   "expect: [{leaderless: {longest: 4s}}]\n")
        self.run_("run", "s", program="muster")
        words = ("run", "s", "--with", "pause=5s", "--seed", "3", "--trace-dir", "t")
        text = self.run_(*words, code=2, program="muster").stdout
        self.assertIn("run s/wait.yaml --seed 3 --with pause=5s\n", text)
        trace = "t/wait_with_pause_5s-3.jsonl"
        self.assertIn("identical", self.run_("replay", trace, program="muster").stdout)

    def test_json_names_the_change(self):
        self.run_("run", "s", "--with", "pause=3s", "--with", "unchanged", "--json", "r.json",
                  program="muster")
        self.assertEqual([(s["name"], s["with"]) for s in json.loads(self.read("r.json"))],
                         [("wait with pause=3s", "pause=3s"), ("wait", "unchanged")])
