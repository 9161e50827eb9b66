# SPDX-License-Identifier: Apache-2.0
"""A finding fails while its bug is there, passes after the fix, and stands for one bug."""

import json
import re
import shutil
from xml.etree import ElementTree

import pytest

from real_case import ROOT
from test_regressions import JOBS, FindingCase

pytestmark = pytest.mark.ci

# Does eight orders. %s: what happens to one that took more than `$limit` seconds.
WORKER = """limit=2; for order in 1 2 3 4 5 6 7 8; do
start=$SECONDS; nap 1; ((SECONDS - start > limit)) && %s; echo $order >>/tmp/done; done"""
SKIPS, FIXED = WORKER % "continue" + "; nap 999", WORKER % ":" + "; nap 999"
COUNT = ["bash", "-c", "mapfile a </tmp/done; (($${#a[@]} == 8)) || { echo lost; exit 1; }"]
CHECK = {"at": "25s", "exec": "n1", "run": COUNT}
PAUSES = {"faults": ["pause"], "from": "1500ms", "until": "8s", "length": "3s..4s"}
# Repeats a job that seems to have timed out.
RETRIES = """while :; do job=$SRANDOM; start=$SECONDS; echo job $job; nap 0.5
((SECONDS - start > %d)) && echo job $job; done"""


class Campaign(FindingCase):
    def scenario(self, program, config=None, **keys):
        self.write("", config, **{"version": 2, "duration": "30s", **keys})
        self.edit(program)

    def fuzz(self, code, *words):
        self.said = self.muster(code, "fuzz", "x.yaml", "-j1", "--runs", 10, "--json", "r.json",
                                "--shrink-time", "1h", *words)
        return json.loads((self.folder / "r.json").read_text())

    def find(self, code=1):
        finding, = self.fuzz(code, "--fail-fast")["findings"]
        self.assertTrue(finding["shrunk"])
        return (self.folder / finding["path"]).read_text().replace("'", "")

    def fix(self, program, code=1, path="findings"):
        self.rerun(code, path)
        self.edit(program)
        return self.rerun(0, path)


class Shrinking(Campaign):
    def test_a_check_stays_and_a_fault_stays_within_its_bounds(self):
        self.scenario(SKIPS, timeline=[CHECK], fuzz=PAUSES)
        self.assertRegex(self.find(), r"(?s)\nduration: 30s.*for: [34]s.*at: 25s")
        self.fix(FIXED)

    def test_final_checks_stay(self):
        self.scenario(SKIPS, fuzz=PAUSES, **{"finally": [{"on": "n1", "run": COUNT}]})
        self.assertIn("Fails: finally", self.find(2))
        self.fix(FIXED, 2)

    def test_a_test_service_can_still_finish(self):
        self.scenario(WORKER % "{ echo an order was lost; exit 1; }", {"ready": {"exits": True}},
                      fuzz=PAUSES)
        self.assertRegex(self.find(), "message: .*an order was lost")
        self.fix(WORKER % ":")

    def test_healing_goes_only_with_its_fault(self):
        self.scenario(SKIPS, nodes=2, timeline=[
            {"at": "1s", "crash": "n2"}, {"at": "2500ms", "pause": "n1"},
            {"at": "3s", "restart": "n2"}, {"at": "6500ms", "resume": "n1"},
            {"at": "20s", "pause": "n1"}, {"at": "21s", "resume": "n1"}, CHECK])
        self.assertEqual(re.findall(r"\bat: '?(\w+)", self.shrink()), ["2500ms", "6500ms", "25s"])
        self.fix(FIXED, path="small.yaml")

    def test_a_fault_that_the_check_expects_stays(self):
        program = "[ -e /tmp/ran ] || { : >/tmp/ran; nap 999; }; %s"
        crash = {"at": "123ms", "crash": "n1", "for": "45ms", "disk": "cached"}
        self.scenario(program % SKIPS, timeline=[CHECK, crash], fuzz=PAUSES)
        self.assertRegex(self.find(), r"(?s)own_entries: \[1, 3\].*at: 123ms")
        self.fix(program % FIXED)

    def test_settings_and_nodes_stay(self):
        self.scenario("echo job 1; nap 99", JOBS, nodes=3, store={"persistence": "always"},
                      network={"latency": "123us"}, assumptions={"drift": False})
        self.assertRegex(self.muster(0, "shrink", "x.yaml", "-j1", "-o", "-"),
                         "(?s)nodes: 3.*123us.*always.*drift: false")

    def test_one_failure_does_not_become_another(self):
        self.scenario("nap 2; ((SECONDS > 3)) && echo late || echo other; exit 1",
                      timeline=[{"at": "1s", "pause": "n1", "for": "9s"}])
        self.assertRegex(self.shrink(), "(?s)message: [^\n]*late.*for: 5s")

    def test_strict_refuses_a_scenario_with_warnings(self):
        self.scenario("exit 1", timeline=[{"at": "1s", "restart": "n1"}])
        self.assertIn("no crash or stop", self.muster(2, "shrink", "x.yaml", "--strict"))


class Edits(Campaign):
    def test_a_longer_timeout_is_no_fix(self):
        self.scenario(RETRIES % 1, JOBS, duration="10s", fuzz={"faults": ["pause"]})
        self.assertNotIn("%", self.find())
        self.edit(RETRIES % 7)
        self.muster(0, "run", "findings", "--seeds", "1..4", "-j1")
        said = self.muster(1, "run", "findings", "-j1", "--trace-dir", "t", "--trace-failures",
                           "--junit", "r.xml", "--html", "r.html")
        self.assertRegex(said, r"(?s)similar ones fail.*reproduce: [^\n]+ run findings/\S+\n")
        self.assertEqual(ElementTree.parse(self.folder / "r.xml").getroot().get("failures"), "1")
        self.muster(0, "shrink", *self.folder.glob("t/*.jsonl"), "-j1", "-o", "small.yaml")
        self.rerun(1)
        self.assertIn("10 runs with similar faults", self.fix(RETRIES % 999))
        self.edit((RETRIES % 7).replace("&& echo job $job", "&& exit 1"))
        self.assertIn("failed in other ways", self.rerun(0, "findings"))

    def test_a_fix_may_remove_the_trigger(self):
        finding = {"scenario": "x", "property": "no_job_twice", "message": "n1 does job '1'",
                   "search_runs": 2}
        self.scenario("echo job 1; nap 99", JOBS, finding=finding, lenient=True,
                      must_reach=["no_job_twice", "timeline"],
                      timeline=[{"when": "file.renamed", "pause": "n1", "for": "1s"}])
        self.assertIn("replay tests nothing", self.play(0, "--strict"))
        self.edit("nap 99")
        self.assertIn("never exercised", self.play(2))

    def test_a_fix_may_remove_the_file_operation_of_a_shrunk_scenario(self):
        for keys in {}, {"optional": True}:
            crash = {"when": "file.created", "crash": "n1", "for": "1s", "disk": "cached", **keys}
            self.scenario("[ -e /tmp/f ] && exit 1; : >/tmp/f; nap 99", timeline=[crash])
            self.shrink()
            self.edit("exec sleep infinity")
            self.assertIn("similar faults", self.rerun(0))

    def test_a_deeper_bug_with_the_same_symptom_fails(self):
        finding = {"scenario": "x", "property": "service_runs", "search_runs": 16,
                   "message": "n1 exited with status 1 by itself"}
        self.scenario("cd /tmp; [ -e f -a ! -s f ] && exit 1; while echo >f; do nap 1; done",
                      finding=finding, duration="6s", disk={"model": "durable"},
                      timeline=[{"at": "1500ms", "crash": "n1", "for": "1s"}])
        self.assertIn("another bug", self.play(2, "-j1"))

    def test_edits_that_disable_a_finding_are_warnings(self):
        good = {"scenario": "x", "property": "service_runs", "message": "n1 exited"}
        for keys, warning in (({"must_reach": ["timeline"]}, "it has no entries"),
                              ({"finding": {**good, "property": "service_run"}}, "did you mean")):
            self.scenario("nap 99", **{"finding": good, **keys})
            self.assertIn(warning, self.play(2, "--strict"))
        self.scenario("nap 99", finding={**good, "property": "no_livelock"})
        self.play(0, "--strict")

    def test_a_finding_need_not_reach_the_goals_of_its_campaign(self):
        finding = {"scenario": "x", "property": "service_runs", "message": "n1 exited"}
        cluster = {"process": "command", "nodes": 1, "config": {"run": ["sleep", "99"]},
                   "script": 'sometimes("rare", function() return false end)'}
        self.scenario("", cluster=cluster)
        self.assertIn("goal 'rare'", self.play(2, "--strict"))
        self.scenario("", cluster=cluster, finding=finding)
        self.play(0, "--strict")

    def test_too_many_jobs_are_not_a_violation(self):
        self.scenario("for i in {1..27}; do seq -f \"job $i%05g\" 10000; nap 1; done; nap 99", JOBS)
        self.assertIn("cannot be told apart", self.play(2))

    def test_a_bad_identity_is_an_error(self):
        good = {"scenario": "x", "property": "p", "message": ""}
        for finding, error in (({"property": "p"}, "message"), ({**good, "message": [1]}, "string"),
                               ({**good, "own_entries": [1]}, "no entry 1"), (1, "mapping")):
            self.scenario("", finding=finding)
            self.assertIn(error, self.play(65))


class Identity(Campaign):
    PINGS = """exec 3<>/dev/tcp/$REDIS_HOST/$REDIS_PORT; trap '' PIPE
    while nap 1; echo PING >&3 && read -t 2 -u 3; do :; done 2>/dev/null
    printf '%s, request %%08x\\n' $SRANDOM; exit 1"""
    FAULTS = {"faults": ["store_crash", "reset", "partition"], "from": "1s", "count": 1}

    def test_other_faults_and_ids_are_variants(self):
        self.scenario(self.PINGS % "no Redis", fuzz=self.FAULTS)
        finding, = self.fuzz(1, "-o", "known")["findings"]
        self.assertTrue(finding["variants"])
        for variant in finding["variants"]:
            self.assertNotEqual(variant["faults"], finding["faults"])
            self.rerun(1, variant["path"])
        known, = self.fuzz(0, "--seeds", "101..110", "--known", finding["path"])["known"]
        self.assertGreater(known["count"], 1)

    def test_other_tests_are_other_findings_with_their_own_names(self):
        self.scenario(self.PINGS % "test_case'$((SRANDOM % 2))' failed", fuzz=self.FAULTS)
        first, second = self.fuzz(1, "--shrink-time", 0, "--junit", "r.xml")["findings"]
        names = {c.get("name") for c in ElementTree.parse(self.folder / "r.xml").iter("testcase")}
        self.assertEqual(names, {"finding " + f["id"] for f in (first, second)})
        self.assertEqual(len(names), 2)
        new, = self.fuzz(1, "--shrink-time", 0, "--known", first["path"])["findings"]
        self.assertEqual(new["id"], second["id"])

    def test_a_known_finding_that_passes_excuses_nothing(self):
        self.scenario(RETRIES % 1, JOBS, fuzz={"faults": ["pause"]})
        self.find()
        self.edit(RETRIES % 5)
        known, = self.fuzz(1, "--known", "findings", "--shrink-time", 0, "--fail-fast")["known"]
        self.assertEqual((known["still_fails"], known["count"]), (False, 0))
        self.assertIn("now passes", self.said)


class Tutorial(Campaign):
    def night(self, code, *words):
        return self.fuzz(code, "--corpus", "corpus", "--runs", 12, *words)

    @pytest.mark.release
    def test_a_nightly_job_fails_only_on_a_new_bug(self):
        shutil.copytree(ROOT / "examples/tutorial", self.folder, dirs_exist_ok=True)
        # A known finding excuses only its own kinds of fault, and this bug shows under several.
        shop = (self.folder / "shop.yaml").read_text()
        (self.folder / "x.yaml").write_text(shop + "fuzz: {faults: [reset]}\n")
        (self.folder / "known").mkdir()
        finding, = self.night(1, "--known", "known")["findings"]
        shutil.move(self.folder / finding["path"], self.folder / "known")
        for _ in range(3):
            known, = self.night(0, "--known", "known")["known"]
            self.assertGreater(known["count"], 0)
        server = self.folder / "payments.py"
        server.write_text(server.read_text().replace("= EXTRA", "= OFF"))
        (self.folder / "x.yaml").write_text(shop + "fuzz: {faults: [reset, crash_torn]}\n")
        report = self.night(1, "--known", "known", "--runs", 30, "--shrink-time", 0)
        self.assertTrue(report["known"][0]["still_fails"])
        self.assertIn("sqlite3", " ".join(each["text"] for each in report["findings"]))
