# SPDX-License-Identifier: Apache-2.0
"""What earlier releases stored or accepted still works."""

import gzip
import json
import re
import shutil
import subprocess

import pytest

from real_case import ROOT, RealCase

KINDS = {"model": "one_leader", "program": "service_runs"}


class StoredData(RealCase):
    """tests/released/README.md tells how the files were made."""

    def setUp(self):
        super().setUp()
        shutil.copytree(ROOT / "tests/released/0.4.0", self.folder, dirs_exist_ok=True)

    def test_traces_open_whole(self):
        for kind in KINDS:
            trace = self.folder / f"{kind}.jsonl"
            self.muster(0, "export", trace, "-o", "copy.jsonl")
            self.assertEqual((self.folder / "copy.jsonl").read_text(), trace.read_text())
            self.muster(0, "report", trace, "-o", "report.html")
        self.assertIn("44 records  700f3beef803780f", self.muster(0, "replay", "model.jsonl"))
        self.assertRegex(self.muster(None, "replay", "program.jsonl"),  # the schedule may change
                         r"identical|the same failure still occurs")
        self.assertIn("corrupt state", self.muster(0, "logs", "program.jsonl"))

    def test_musterd_replays_decisions_that_it_no_longer_makes(self):
        for name, records in (("stale-decision", 896), ("repeated-seal", 923),
                              ("late-ledger", 1987)):
            trace = gzip.decompress((self.folder / f"{name}.jsonl.gz").read_bytes())
            (self.folder / "old.jsonl").write_bytes(trace)
            self.assertRegex(self.muster(0, "replay", "old.jsonl"),
                             rf"identical .* {records} records")

    @pytest.mark.ci
    def test_findings_fail_until_the_bug_is_fixed(self):
        for kind, failure in KINDS.items():
            findings = list(self.folder.glob(f"{kind}-findings/*.yaml"))
            self.assertGreaterEqual(len(findings), 3)
            for finding in findings:
                self.assertIn(failure, self.muster(1, "run", finding, "-j1"))
        (self.folder / "store.sh").write_text("echo 1 >>/state; echo up; exec sleep 999\n")
        self.muster(0, "run", "program-findings/shrunk.yaml", "-j1")

    @pytest.mark.ci
    def test_findings_are_known(self):
        for kind in KINDS:
            words = ["fuzz", f"{kind}.yaml", "--runs", 4, "-j1"]
            self.muster(1, *words, "--shrink-time", 0)
            for name in "shrunk", "unshrunk":
                self.muster(0, *words, "--known", f"{kind}-findings/{name}.yaml")

    def test_corpora_are_used_whole(self):
        for kind in KINDS:
            inputs = list(self.folder.glob(f"{kind}-corpus/*.yaml"))
            output = self.muster(None, "fuzz", f"{kind}.yaml", "--corpus", f"{kind}-corpus",
                                 "--runs", 1, "--shrink-time", 0, "-j1")
            self.assertNotIn("left out", output)
            self.assertGreaterEqual(int(re.search(r"(\d+) kept", output)[1]), len(inputs))


class Scenarios(RealCase):
    def run_cluster(self, code, cluster, *words, **keys):
        (self.folder / "x.yaml").write_text(json.dumps(
            {"version": 2, "duration": "3s", "cluster": {"process": "command", **cluster}, **keys}))
        return self.muster(code, "run", "x.yaml", "-j1", *words)

    def test_a_users_property_wins_over_a_built_in_one(self):
        for name in "services_recover", "commands_succeed", "check", "recovery", "finally":
            for code, script in (0, "echo ok; sleep 9"), (2, "sleep 9"):
                cluster = {"nodes": 1,
                           "config": {"run": ["sh", "-c", script], "events": {"ok": "^ok"}},
                           "script": f"eventually('{name}', function(e) return e.event=='ok' end)"}
                self.run_cluster(code, cluster, "--strict", eventually=[name], must_reach=[name])

    def test_a_default_check_still_runs_beside_its_namesake(self):
        cluster = {"nodes": 1, "config": {"run": ["false"]},
                   "script": "always('service_runs', function() return true end)"}
        self.assertIn("exited with status 1", self.run_cluster(1, cluster))

    def test_groups_need_no_config(self):
        cluster = {"groups": {"app": {"nodes": 2, "run": ["sleep", "99"]}}}
        self.run_cluster(0, cluster)
        self.run_cluster(0, cluster, "--time", "virtual", version=1)
        self.assertIn("needs 'time: virtual'", self.run_cluster(65, cluster, version=1))
        self.assertIn("needs a program", self.run_cluster(65, {**cluster, "nodes": 1}))


class Version(RealCase):
    def test_packages_and_pages_have_the_version_of_the_build(self):
        self.assertEqual(subprocess.call([ROOT / "tools/sync-version", "--check"]), 0)


class Recipes(RealCase):
    @pytest.mark.ci
    def test_build_without_the_daemon_runs_programs(self):
        """pip builds this way, and so do the CI recipes of earlier releases."""
        build = self.folder / "build"
        subprocess.check_call(["meson", "setup", build, ROOT, "-Dtests=false", "-Dlive=disabled"])
        self.assertIn("-DMUSTER_RUNS_REAL", (build / "build.ninja").read_text())
