# SPDX-License-Identifier: Apache-2.0
"""What earlier releases stored or accepted still works."""

import json
import os
import re
import shutil
import subprocess

import pytest

from build_directory import built
from real_case import ROOT, RealCase
from releases import extract, unpack

KINDS = {"model": "one_leader", "program": "service_runs"}


class StoredData:
    """tests/released/README.md tells how the files were made."""

    release = model_trace = None

    def setUp(self):
        super().setUp()
        unpack(self.release, self.folder)

    def test_traces_open_whole(self):
        for kind in KINDS:
            trace = self.folder / f"{kind}.jsonl"
            self.muster(0, "export", trace, "-o", "copy.jsonl")
            self.assertEqual((self.folder / "copy.jsonl").read_text(), trace.read_text())
            self.muster(0, "report", trace, "-o", "report.html")
        self.assertIn(self.model_trace, self.muster(0, "replay", "model.jsonl"))
        replayed = self.muster(None, "replay", "program.jsonl")  # the schedule may change
        self.assertRegex(replayed, r"identical|the same failure still occurs")
        self.assertIn(f"recorded by {self.release}", replayed)
        self.assertIn("corrupt state", self.muster(0, "logs", "program.jsonl"))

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


class Release04(StoredData, RealCase):
    release, model_trace = "0.4.0", "44 records  700f3beef803780f"


class SinceRelease05(StoredData):
    model_trace = "36 records  0ac70faeb249dc66"
    lines_reached = None

    @pytest.mark.ci
    def test_a_finding_follows_its_origin(self):
        origin = self.folder / "program.yaml"
        origin.write_text(origin.read_text().replace("store.sh", "fixed.sh"))
        (self.folder / "fixed.sh").write_text("echo 1 >>/state; echo up; exec sleep 999\n")
        self.muster(0, "run", "program-findings/shrunk.yaml", "-j1")

    @pytest.mark.ci
    def test_a_finding_of_a_test_suite_fails_until_the_race_is_fixed(self):
        self.assertIn("AssertionError: overdrawn", self.muster(1, "run", "test-findings", "-j1"))
        test = self.folder / "race.py"
        test.write_text(test.read_text().replace("balance -= 1", "balance = 0"))
        self.muster(0, "run", "test-findings", "-j1")

    def test_shards_merge(self):
        output = self.muster(1, "fuzz", "model.yaml", "--runs", 0, "--merge", "shards", "-j1")
        self.assertIn("merged 2 shards (2 finished): 12 runs", output)
        self.assertIn("7 failed (1 distinct failure)", output)

    def test_a_shard_continues_and_keeps_its_finding(self):
        self.muster(1, "fuzz", "model.yaml", "--runs", 1, "--shard", "1/2", "-j1",
                    "--corpus", "shards/1/corpus", "-o", "shards/1/findings")
        findings = self.folder / "shards/1/findings"
        self.assertIn("\nruns 7\n", (findings / "shard-1-of-2.txt").read_text())
        self.assertEqual([path.name for path in findings.glob("*.yaml")], ["one_leader-1.yaml"])

    def test_transactions_keep_their_anomaly(self):
        self.assertIn("938 records  0c47e5c242f8fc29",
                      self.muster(0, "replay", "transactions.jsonl"))
        self.assertEqual(self.muster(0, "export", "transactions.jsonl", "--edn"),
                         (self.folder / "transactions.edn").read_text())
        self.assertIn("G0 (dirty write): T3 read key 2 with 40",
                      self.muster(1, "check", "--model", "transactions", "transactions.edn"))

    def test_rule_coverage_is_added_to(self):
        def cells():
            faults = json.loads((self.folder / "coverage.json").read_text())["cells"]
            return {(fault, phase, state, rule) for fault, phases in faults.items()
                    for phase, states in phases.items() for state, rules in states.items()
                    for rule in rules}

        before = cells()
        (self.folder / "x.yaml").write_text("version: 2\nduration: 90s\ncluster: {nodes: 3}\n"
                                            "timeline: [{at: 30s, for: 30s, pause: leader}]\n")
        self.muster(0, "run", "x.yaml", "--seed", 1, "--coverage", "coverage.json")
        self.assertLess(before, cells())

    def test_line_coverage_is_added_to(self):
        def lines():
            return sorted(re.findall(r"(?m)^(?:FN)?DA:.*", (self.folder / "lcov.info").read_text()))

        before = lines()
        self.assertIn(self.lines_reached, self.muster(
            1, "fuzz", "model.yaml", "--runs", 0, "--merge", "shards", "--code-coverage", "."))
        self.assertEqual(lines(), before)

    def test_a_scenario_of_the_core_passes(self):
        self.muster(0, "run", "failover.yaml", "--seeds", "1..5", "--strict")


class Release05(SinceRelease05, RealCase):
    release = "0.5.0"
    lines_reached = "15 only after a fault, 2 never"

    def test_recordings_merge_into_one_report(self):
        for orchestrator in "recovery", "enhanced":
            parts = sorted(self.folder.glob(f"{orchestrator}-recordings/*"))
            self.assertGreaterEqual(len(parts), 4)
            self.muster(0, "report", *parts, "-o", "report.html")


class Release06(SinceRelease05, RealCase):
    release = "0.6.0"
    lines_reached = "15 lines reached without faults"


class SinceRelease07(SinceRelease05):
    stretch_seed = 39
    lines_reached = "15 lines reached without faults"

    def assert_opens_whole(self, name, line):
        trace = self.folder / f"{name}.jsonl"
        self.muster(0, "export", trace, "-o", "copy.jsonl")
        self.assertEqual((self.folder / "copy.jsonl").read_text(), trace.read_text())
        self.muster(0, "report", trace, "-o", "report.html")
        self.assertIn(line, self.muster(0, "logs", trace))

    def compile_journal(self, *flags):
        subprocess.run(["cc", "-g", *flags, "journal.c", "-o", "journal"], cwd=self.folder,
                       check=True)

    def test_traces_of_a_restart_a_stretch_and_raft_open_whole(self):
        for name, line in (("restart", "Assertion `was_clean' failed"),
                           ("stretch", "the session has expired"), ("raft", "raft cut 3 3")):
            self.assert_opens_whole(name, line)

    @pytest.mark.ci
    def test_a_crash_under_a_restart_policy_fails_until_it_is_fixed(self):
        self.compile_journal()
        for name in "shrunk", "unshrunk":
            self.assertIn("SIGABRT", self.muster(1, "run", f"restart-findings/{name}.yaml", "-j1"))
        self.compile_journal("-DNDEBUG")
        self.muster(0, "run", "restart-findings/shrunk.yaml", "-j1")

    @pytest.mark.ci
    def test_a_crash_under_a_restart_policy_is_known(self):
        self.compile_journal()
        words = ["fuzz", "restart.yaml", "--runs", 4, "-j1"]
        self.assertIn("SIGABRT", self.muster(1, *words, "--shrink-time", 0))
        for name in "shrunk", "unshrunk":
            self.muster(0, *words, "--known", f"restart-findings/{name}.yaml")

    @pytest.mark.ci
    def test_a_stretched_finding_fails_until_the_bug_is_fixed(self):
        words = ["run", "stretch-findings/shrunk.yaml", "--seed", self.stretch_seed, "-j1"]
        self.assertIn("the session has expired", self.muster(1, *words))
        client = self.folder / "session.pl"
        client.write_text(client.read_text().replace("time - $last < 300", ""))
        self.muster(0, *words)

    @pytest.mark.ci
    def test_raft_lines_are_read_by_todays_checker_and_by_the_released_one(self):
        verdict = r"raft_ack_kept violated.*\n.*n2 deletes entry 3"
        shutil.copytree(ROOT / "examples/consensus/raft", self.folder / "examples/consensus/raft")
        shutil.copy(ROOT / "examples/consensus/consensus.inc.yaml",
                    self.folder / "examples/consensus")
        self.assertRegex(self.muster(1, "run", "raft.yaml"), verdict)
        extract(self.release, self.folder, "examples/consensus/raft",
                "examples/consensus/consensus.inc.yaml")
        self.assertRegex(self.muster(1, "run", "raft.yaml"), verdict)


class Release07(SinceRelease07, RealCase):
    release = "0.7.0"


class SinceRelease08(SinceRelease07):
    def assert_fails_until_the_server_syncs(self, name, failure):
        words = ["run", f"{name}-findings/shrunk.yaml", "--seed", 1]
        self.assertIn(failure, self.muster(1, *words))
        server = self.folder / "web.pl"
        server.write_text(server.read_text().replace("$is_durable = 0", "$is_durable = 1"))
        self.muster(0, *words)

    def test_traces_of_requests_keys_and_machines_open_whole(self):
        self.assert_opens_whole("requests", "acknowledged items, such as")
        self.assert_opens_whole("keys", 'no order of the operations explains client read')
        self.assertIn(f"musterd {self.release}",
                      self.muster(0, "logs", "services.jsonl", "--node", "daemon2"))
        self.muster(0, "report", "services.jsonl", "-o", "report.html")

    def test_a_delegated_action_passes(self):
        self.muster(0, "run", "delegation.yaml", "--seed", 1, "--strict")

    @pytest.mark.ci
    def test_a_known_crash_does_not_excuse_another(self):
        source = self.folder / "journal.c"
        source.write_text(source.read_text().replace("was_clean", "is_new"))
        self.compile_journal()
        self.assertIn("is_new", self.muster(1, "fuzz", "restart.yaml", "--runs", 4, "-j1",
                                            "--shrink-time", 0, "--known", "restart-findings"))

    @pytest.mark.ci
    def test_a_finding_with_requests_fails_until_the_bug_is_fixed(self):
        self.assert_fails_until_the_server_syncs("requests", "no_lost_items")

    @pytest.mark.ci
    def test_a_finding_with_keys_and_no_model_fails_until_the_bug_is_fixed(self):
        self.assert_fails_until_the_server_syncs("keys", "linearizable")

    @pytest.mark.ci
    def test_findings_with_requests_are_known(self):
        for name in "requests", "keys":
            self.assertIn("known", self.muster(0, "fuzz", f"{name}.yaml", "--runs", 1, "-j1",
                                               "--known", f"{name}-findings/shrunk.yaml"))

    @pytest.mark.slow
    @pytest.mark.needs("musterd")
    @pytest.mark.uninstrumented("b_sanitize")
    def test_a_finding_of_a_deployment_fails_until_the_bug_is_fixed(self):
        self.environment["PATH"] = built("tools") + os.pathsep + self.environment["PATH"]
        self.assert_fails_until_the_server_syncs("machines", "no_lost_items")


class Release08(SinceRelease08, RealCase):
    release = "0.8.0"


class SinceRelease09(SinceRelease08):
    def test_a_trace_with_named_calls_opens_whole(self):
        self.assert_opens_whole("calls", "the order is stored twice")
        self.assertIn("[calls: POST /items]", self.muster(0, "logs", "calls.jsonl", "--network"))

    @pytest.mark.ci
    def test_a_finding_with_a_named_call_fails_until_the_bug_is_fixed(self):
        words = ["run", "calls-findings/shrunk.yaml", "--seed", 1]
        self.assertIn("the order is stored twice", self.muster(1, *words))
        client = self.folder / "retry.pl"
        client.write_text(client.read_text().replace(" or ask('POST', 'order')", ""))
        self.muster(0, *words)

    @pytest.mark.ci
    def test_a_fault_matrix_resumes(self):
        words = ["fuzz", "calls.yaml", "--runs", 1, "--shrink-time", 0, "-j1", "--corpus"]
        self.assertIn("5 tried only by earlier", self.muster(None, *words, "calls-corpus"))


class Release09(SinceRelease09, RealCase):
    release, stretch_seed = "0.9.0", 19


class Release010(SinceRelease09, RealCase):
    release, stretch_seed = "0.10.0", 85
    lines_reached = "11 lines reached without faults"

    @pytest.mark.ci
    def test_the_reason_of_a_finding_decides_what_it_excuses(self):
        words = ["fuzz", "program.yaml", "--runs", 4, "-j1", "--shrink-time", 0, "--known"]
        finding = self.folder / "program-findings/shrunk.yaml"
        self.assertIn("format: 5", finding.read_text())
        self.muster(0, *words, finding)
        program = self.folder / "store.sh"
        program.write_text(program.read_text().replace("corrupt state", "unknown version"))
        self.assertIn("unknown version", self.muster(1, *words, finding))


class Scenarios(RealCase):
    def run_cluster(self, code, cluster, *words, **keys):
        (self.folder / "x.yaml").write_text(json.dumps(
            {"version": 2, "duration": "3s", "cluster": {"process": "command", **cluster}, **keys}))
        return self.muster(code, "run", "x.yaml", "-j1", *words)

    @pytest.mark.ci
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
        self.run_cluster(0, cluster, "--clock", "virtual", version=1)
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
