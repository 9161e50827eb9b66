# SPDX-License-Identifier: Apache-2.0
"""Scenario files with `process: command`: mistakes in them, checkers, `--with`, reports."""

import base64
import gzip
import json
import re

import pytest

from real_case import ROOT, RealCase

pytestmark = pytest.mark.realtime


class Mistakes(RealCase):
    def test_each_is_named(self):
        for config, text in (
                ({"run": "node worker.js"}, "a program and its arguments"),
                ({"run": []}, "'run' needs a program"),
                ({"run": None}, "'run'"),
                ({"lead": {}}, "did you mean 'leads'"),
                ({"leads": {"output": "a", "key": "b"}}, "exactly one of"),
                ({"leads": {"output": "(a"}}, "near character 3, a ( is not closed"),
                ({"leads": {"output": r"(a\1)"}}, "must come after a group"),
                ({"leads": {"output": "((a{200}b){200}c){200}d"}}, "counts are too large"),
                ({"leads": {"key": "a", "until": "b"}}, "'until' belongs to 'output'"),
                ({"leads": {"url": "leader"}}, "such as /leader"),
                ({"acts": {}}, "'output'"),
                ({"env": {"A=B": "c"}}, "no name of a variable"),
                ({"speed": 2, "redis": "real"}, "goes by the real time")):
            self.write("", config)
            self.assertIn(text, self.muster(65, "lint", "x.yaml"))

    def test_what_cannot_be_played_is_refused(self):
        self.write("", timeline=[{"at": "1s", "slow": "n1", "by": "1s"}])
        self.assertIn("x.yaml cannot be run: the inputs of a real process", self.play(65))
        self.write("", {"leads": {"key": "k"}}, always=["one_leader"])
        self.assertIn("`one_leader` could not fail", self.play(65))

    def test_a_property_of_epochs_is_refused(self):
        self.write("", {"leads": {"output": "a"}}, always=["one_leader_per_epoch"])
        self.assertIn("did you mean `one_leader`?", self.play(65))

    def test_the_process_is_forgotten(self):
        self.write("", cluster={"config": {"run": ["sh"], "leads": {"output": "a"}}})
        output = self.muster(65, "lint", "x.yaml")
        self.assertIn("add 'process: command'", output)
        self.assertEqual(output.count("error:"), 1, output)

    def test_a_fault_of_redis_in_other_words(self):
        for entry, meant in (({"redis": "restart"}, "restart"), ({"restart": "store"}, "restart"),
                             ({"crash": "redis"}, "crash")):
            self.write("", timeline=[{"at": "1s", **entry}])
            self.assertIn(f"did you mean 'store: {meant}'?", self.muster(65, "lint", "x.yaml"))
        self.write("", nodes=["redis"], timeline=[{"at": "1s", "crash": "redis"}])
        self.muster(0, "lint", "x.yaml")

    def test_two_leaders_fail_without_always(self):
        self.write("echo a; sleep 600", {"leads": {"output": "a"}}, 2)
        output = self.play(1)
        self.assertIn("one_leader violated", output)
        self.assertNotIn("no line matched", output)

    def test_two_leaders_do_not_hide_an_expected_failure(self):
        self.write('echo a; ask INCR n; until [ "$(ask GET n)" = 2 ]; do sleep 0.1; done; '
                   "echo job 1; sleep 600",
                   {"leads": {"output": "a"}, "acts": {"output": "job (1)"}}, 2,
                   expect_failure="no_job_twice")
        self.play(0)

    def test_patterns_that_matched_nothing_are_named(self):
        self.write("echo a; sleep 600",
                   {"leads": {"output": "a", "until": "b"}, "acts": {"output": "c"}}, 2)
        self.assertIn("no line matched leads.until 'b', nor acts.output 'c'", self.play(1))

    def test_a_crash_shows_the_error_above_its_stack(self):
        self.write("echo TypeError; seq 30; exit 1")
        self.assertRegex(self.play(1), "Log excerpt:\n.* n1 . TypeError")

    def test_a_missing_program(self):
        self.write("", {"run": ["./nothing"]})
        self.assertIn("cannot start './nothing' in '.': No such file", self.play(1))

    def test_a_member_that_exits_shows_its_last_line(self):
        self.write("printf 'no module redis' >&2; exit 3")
        self.assertIn("n1 exited with status 3 by itself; its last line: no module redis",
                      self.play(1))

    def test_a_pattern_that_never_matches_is_no_success(self):
        self.write("sleep 600", {"leads": {"output": "a"}}, duration="1s", always=["one_leader"])
        self.assertIn("never exercised", self.play(2))

    def test_no_temporary_folder(self):
        self.write("")
        self.environment["TMPDIR"] = str(self.folder / "nowhere")
        self.assertIn("cannot create a directory in $TMPDIR", self.play(74))

    def test_the_simulator_refuses_real_members(self):
        self.write("")
        for command in ("fuzz", "shrink"):
            self.assertIn("`time: virtual`", self.muster(64, command, "x.yaml"))


class Lines(RealCase):
    def test_a_long_line_after_a_carriage_return_is_matched_whole(self):
        self.write(r"printf 'loading\rS%040000dBAD\r\n' 0; sleep 600",
                   {"events": {"bad": "^S0{40000}BAD$"}}, never=["bad"])
        self.assertIn("forbidden", self.play(1))


class Checker(RealCase):
    def check(self, script, code):
        self.write("sleep 600", {"check": ["sh", "-c", script, "check"]}, duration="1s",
                   timeline=[{"at": "0s", "store": "flushall"}], always=["check"])
        return self.play(code)

    def test_it_reads_the_trace(self):
        self.check('grep -q \'"k":"store"\' "$1"', 0)

    def test_its_last_line_is_the_reason(self):
        self.assertRegex(self.check("echo first; echo the books differ; exit 1", 1),
                         "check violated.*\n +the books differ")


class Reports(RealCase):
    def test_with_exchanges_the_cluster(self):
        (self.folder / "service").mkdir()
        (self.folder / "service" / "real.yaml").write_text(json.dumps({"cluster": {
            "process": "command",
            "config": {"run": ["sh", "-c", 'echo "$0 $TTL $MUSTER_NODE" $(ls)', "${process}"],
                       "env": {"TTL": "${ttl}"}}}}))
        output = self.muster(1, "run", ROOT / "examples/lock/lock.yaml", "--seed", "1",
                             "--with", "service/real.yaml")
        self.assertRegex(output, "its last line: lock.lua 30s app. real.yaml")

    def test_a_seed_draws_the_same_faults(self):
        self.write("sleep 600", nodes=5, duration="1s",
                   timeline=[{"at": "0s..900ms", "crash": "any"}])
        crashes = []
        for _ in range(2):
            self.play(0)
            crashes += [(r["t"], r["p"]) for r in self.records("crash")]
        self.assertEqual(crashes[0], crashes[1])

    def test_html_json_and_exports_have_the_run(self):
        self.write("ask SET k v; exit 9")
        self.play(1, "--html", "report.html", "--json", "report.json")
        self.assertTrue(json.loads((self.folder / "report.json").read_text())[0]["real"])
        parts = re.findall('<script type="text/plain" id="[^"]+">([^<]*)<',
                           (self.folder / "report.html").read_text())
        self.assertIn(b"out.request", b"".join(gzip.decompress(base64.b64decode(p)) for p in parts))
        self.muster(0, "export", "traces/x-1.jsonl", "-o", "x.mmd")
        self.assertIn("its last line: OK", (self.folder / "x.mmd").read_text())


class Progress(RealCase):
    def test_a_long_series_of_short_runs_is_not_silent(self):
        self.write("exec sleep 99", duration="4s")
        self.assertRegex(self.muster(0, "run", "x.yaml", "--seeds", "1..8", "--jobs", 1),
                         r"[0-7] of 8 runs, x")
