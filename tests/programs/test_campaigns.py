# SPDX-License-Identifier: Apache-2.0
"""Campaigns of real programs save time without changing their results."""

import json
import re
import shutil
from pathlib import Path

import pytest

from test_program_keys import KeysCase, shell

pytestmark = pytest.mark.ci

LATE_AUDIT = Path(__file__).parents[1] / "verdicts/late-audit"
TICKS = {"run": ["perl", "-e", '$| = 1; print "tick\\n" while sleep 1']}
ONCE = {"run": shell("sleep 0.1; echo up; [ ! -e ~/used ] || exit 7; : >~/used; sync")}


class Campaigns(KeysCase):
    def fuzz(self, code, runs, *options, scenario="x.yaml"):
        self.output = self.muster(code, "fuzz", scenario, "--runs", runs, "--json", "r.json",
                                  "-j1", *options)
        return json.loads((self.folder / "r.json").read_text())

    def past_the_first_inputs(self):
        (self.folder / "c").mkdir(exist_ok=True)
        (self.folder / "c/next").write_text("20\n")
        return "--corpus", "c", "--shrink-time", 0

    def mean_seconds(self, config, *timeline, **keys):
        self.write(config, *timeline, duration="30s", fuzz={"faults": ["pause"]}, **keys)
        return self.fuzz(0, 6, *self.past_the_first_inputs())["simulated_ns"] / 6e9

    def test_a_run_that_has_recovered_ends_early(self):
        self.assertLess(self.mean_seconds(TICKS, **{"finally": [{"run": ["true"]}]}), 29)

    def test_a_late_entry_needs_the_full_length(self):
        self.assertGreaterEqual(
            self.mean_seconds(TICKS, {"at": "28s", "exec": "n1", "run": ["true"]}), 30)

    def test_late_activity_needs_the_full_length(self):
        script = '$| = 1; print ++$n == 28 ? "compacting\\n" : "tick\\n" while sleep 1'
        self.assertGreaterEqual(self.mean_seconds({"run": ["perl", "-e", script]}), 30)

    def test_a_check_of_the_trace_needs_the_full_length(self):
        self.assertGreaterEqual(self.mean_seconds({**TICKS, "check": ["true"]}), 30)

    def test_a_final_check_that_comes_too_early_is_no_finding(self):
        keys = {"clocks": {"date": "2030-01-01T00:00:00Z"},
                "finally": [{"run": ["perl", "-e", "exit(time % 60 < 29)"]}]}
        self.assertGreaterEqual(self.mean_seconds(TICKS, **keys), 30)

    def test_runs_of_full_length_still_find_late_damage(self):
        for path in *LATE_AUDIT.iterdir(), LATE_AUDIT.parent / "Pair.pm":
            shutil.copy(path, self.folder)
        self.fuzz(1, 200, "--fail-fast", *self.past_the_first_inputs(), scenario="scenario.yaml")
        self.assertIn("extra bonus", self.output)

    def test_early_faults_share_a_snapshot_and_one_input_in_32_does_not(self):
        self.write({"run": shell("sleep 6; echo up")}, duration="30s",
                   fuzz={"faults": ["pause"], "from": "100ms"})
        self.environment["MUSTER_SNAPSHOTS"] = "check"
        self.fuzz(0, 64)
        self.assertIn("62 runs started from a snapshot; 62 match", self.output)

    def test_shrinking_beside_the_search_changes_no_result(self):
        self.write(ONCE, fuzz={"faults": ["crash", "stop", "pause"]})
        results = []
        for jobs in 1, 4:
            report = self.fuzz(1, 32, "-j", jobs, "-o", "out/found", "--corpus", "out/corpus",
                               "--shrink-time", "10m")
            files = {path: path.read_text() for path in self.folder.glob("out/**/*.yaml")}
            results.append((report["findings"], report["strategies"], files))
            shutil.rmtree(self.folder / "out")
        self.assertTrue(results[0][0][0]["variants"])
        self.assertEqual(*results)

    def test_the_merge_takes_a_shrunk_finding_as_it_is_even_from_a_moved_shard(self):
        (self.folder / "app.sh").write_text(ONCE["run"][2])
        self.write({"run": ["sh", "app.sh"]}, fuzz={"faults": ["crash"]})
        self.fuzz(1, 20, "--fail-fast", "--shard", "1/2", "-o", "out/1", "--shrink-time", 0)
        shrunk, = self.fuzz(1, 20, "--fail-fast", "--shard", "2/2", "-o", "out/2")["findings"]
        heading = re.search("^# From .*", (self.folder / shrunk["path"]).read_text(), re.M)[0]
        shutil.move(self.folder / "out", self.folder / "artifacts/all")
        merged, = self.fuzz(1, 0, "--merge", "artifacts")["findings"]
        self.assertEqual((merged["id"], merged["count"]), (shrunk["id"], 2))
        self.assertNotIn("rate", merged)  # shrinking would have measured it
        text = (self.folder / merged["path"]).read_text()
        self.assertIn(heading, text)
        self.assertIn("../x.yaml", text)
        self.assertIn("status 7", self.muster(1, "run", merged["path"], "--fail-fast"))
