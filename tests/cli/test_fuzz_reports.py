# SPDX-License-Identifier: Apache-2.0
"""What a campaign prints and reports, its CPU limit, and known findings."""

import glob
import json
import os
import pty
import re
import subprocess
from xml.etree import ElementTree

import pytest

from common import PROGRAMS, Case

LONG = "<b> & a message so long that the heading of a finding has to wrap it, and (at that) twice"
SCENARIO = """version: 2
duration: 9s
cluster:
  process: lua
  nodes: 2
  script: |
    always("calm", function(e)
      return not (%s), (e.member or "") .. " at " .. e.at .. ": " ..
        "%s"
    end)
    function main() sleep(99000) end
always: [calm]
fuzz: {faults: [crash, pause], count: 1..2}
"""
PAUSE, CRASH = 'e.event == "pause"', 'e.event == "crash"'


class Campaigns(Case):
    def fuzz(self, code, *words, bug=PAUSE, message=LONG, name="x.yaml"):
        self.write(name, SCENARIO % (bug, message))
        return self.run_("fuzz", name, "--runs", "20", "-j1", *words, code=code, program="muster")

    def test_reports_agree_with_the_summary(self):
        done = self.fuzz(1, "--json", "-", "--junit", "r.xml", "--html", "r.html")
        report = json.loads(done.stdout)
        finding, = report["findings"]
        self.assertIn(f"{finding['path']}\n    {finding['text']}\n", done.stderr)
        self.assertIn(LONG, finding["text"])
        self.assertIn(f": {finding['count']} failed (1 distinct failure)", done.stderr)
        self.assertEqual((report["runs"], report["exit_code"]), (20, 1))
        self.run_(*finding["reproduce"].split()[-4:], code=1, program="muster")
        case, = ElementTree.parse(self.path("r.xml")).iter("testcase")
        self.assertEqual(case.find("failure").get("message"), finding["text"])
        self.fuzz(0, "--junit", "r.xml", "--html", "none.html", bug="false")
        case, = ElementTree.parse(self.path("r.xml")).iter("testcase")
        self.assertEqual((case.get("classname"), len(case)), ("x: fuzzing", 0))
        self.assertGreater(len(self.read("r.html")), len(self.read("none.html")) + 500)

    def test_a_report_fails_if_nothing_was_exercised(self):
        self.write("x.yaml", (SCENARIO % ("false", "")).replace("[calm]", "[one_leader]"))
        done = self.run_("fuzz", "x.yaml", "--runs", "2", "--junit", "-", code=2, program="muster")
        self.assertEqual(ElementTree.fromstring(done.stdout).get("errors"), "1")

    def test_bad_options_end_before_the_campaign(self):
        for code, *words in ((64, "--json", "x.yaml"), (64, "--json", "-", "--html", "-"),
                             (74, "--junit", "x.yaml/r.xml"), (65, "--known", "x.yaml"),
                             (74, "--known", "missing"), (64, "--cpu-time", "0")):
            self.assertEqual(self.fuzz(code, *words).stdout, "")

    @pytest.mark.ci
    def test_only_new_failures_fail_a_campaign(self):
        for known, shrink in ("shrunk", "1m"), ("draft", "0"):
            self.fuzz(1, "--fail-fast", "-o", known, "--shrink-time", shrink)
            path, = glob.glob(self.path(known + "/*.yaml"))
            text = self.read(path)
            self.write(path, re.sub(r"(?m)^(#|name:).*\n", "", text))
            self.fuzz(0, "--known", known)
            text, keys = re.subn(r"(?m)^finding:.*\n(  .*\n)*", "", text)  # as 0.4.0 wrote it
            self.assertEqual(keys, 1)
            self.assertLessEqual(max(len(s) for s in text.splitlines() if s[0] != "#"), 100)
            self.write(path, "\ufeff# accepted\r\n" + text.replace("\n", "\r\n"))
            said = self.fuzz(0, "--known", known, "--fail-fast", "-o", "none").stdout
            self.assertRegex(said, r"(?s)calm +[1-9]\d* times  known: .*20 runs")
            self.assertEqual(os.listdir(self.path("none")), [])
            self.assertIn("only after its own kinds of fault",
                          self.fuzz(1, "--known", path, bug=f"{PAUSE} or {CRASH}").stdout)
            self.assertIn("now passes", self.fuzz(1, "--known", path, bug=CRASH).stderr)
            self.assertNotIn("not used",
                             self.fuzz(1, "--known", path, message="something else").stdout)
            self.write("x.yaml", SCENARIO % (PAUSE, LONG))
            self.assertIn("with another `name`",
                          self.fuzz(1, "--known", path, name="x-ray.yaml").stdout)

    def test_shrinking_keeps_the_message(self):
        message = '" .. (e.at % 1000 == 0 and "round" or "odd") .. "'
        done = self.fuzz(1, "--fail-fast", "--json", "-", message=message)
        finding, = json.loads(done.stdout)["findings"]
        self.assertEqual((finding["shrunk"], finding["text"][-3:]), (True, "odd"))

    def test_further_findings_take_one_line_and_reproduce_from_their_files(self):
        message = '" .. string.rep("x", 1 + math.floor(e.at) % 8) .. "'
        said = self.fuzz(1, "--runs", "200", "--shrink-time", "0", message=message).stdout
        self.assertEqual(len(glob.glob(self.path("findings/*.yaml"))), 5)
        self.assertIn("\n3 more findings of calm, in findings/unshrunk\n", said)
        again = self.run_("run", "findings/unshrunk", "--quiet", code=1, program="muster")
        self.assertGreaterEqual(again.stdout.count("calm violated"), 3)

    def test_cpu_time_ends_a_campaign(self):
        done = self.fuzz(0, "--runs", "1000000", "--cpu-time", "200ms", "--json", "-", bug="false")
        report = json.loads(done.stdout)
        self.assertGreaterEqual(report["cpu_ns"], 2 * 10 ** 8)
        self.assertLess(report["runs"], 1000000)

    def test_progress_on_a_terminal(self):
        self.write("x.yaml", SCENARIO % ("false", ""))
        line = r"s: \d+ runs? with faults and \d+ others?, 0 failed"
        ours, theirs = pty.openpty()
        with subprocess.Popen([PROGRAMS["muster"], "fuzz", "x.yaml", "-j1"], cwd=self.path("."),
                              stdout=subprocess.DEVNULL, stderr=theirs) as process:
            os.close(theirs)
            shown = b""
            while b" failed" not in shown:  # a slow first run has lines of its own
                shown += os.read(ours, 999)
            process.terminate()
        os.close(ours)
        self.assertRegex(shown.decode(), line)

    @pytest.mark.ci
    def test_confirming_a_finding_is_not_shown_as_shrinking(self):
        """The runs are long, so that a progress line is due while the finding is confirmed."""
        self.write("x.yaml", (SCENARIO % ('e.event == "late"', "")).replace(
            "function main() sleep(99000) end", 'local late = event "late" '
            "for _ = 1, 850 do for _ = 1, 20000 do end sleep(1) end late()"))
        ours, theirs = pty.openpty()
        done = subprocess.run(
            [PROGRAMS["muster"], "fuzz", "x.yaml", "--runs", "1", "-j1", "--shrink-time", "0"],
            cwd=self.path("."), stdout=subprocess.DEVNULL, stderr=theirs)
        shown = os.read(ours, 4096).decode()
        os.close(ours)
        os.close(theirs)
        self.assertEqual(done.returncode, 1, shown)
        self.assertIn("with faults", shown)
        self.assertNotIn("shrinking", shown)

    @pytest.mark.slow
    def test_progress_in_a_log(self):
        self.write("x.yaml", SCENARIO % ("false", ""))
        with subprocess.Popen([PROGRAMS["muster"], "fuzz", "x.yaml", "-j1"], cwd=self.path("."),
                              stdout=subprocess.DEVNULL, stderr=subprocess.PIPE) as process:
            line = process.stderr.readline().decode()
            process.terminate()
        self.assertRegex(line, r"^[\d.]+ s: \d+ runs with faults and .* 0 failed\n$")

    def test_general_properties_are_listed_first(self):
        names = [line.split()[0] for line in self.run_("list", "--properties").stdout.splitlines()]
        for name in "silence", "linearizable", "no_job_twice", "determinism":
            self.assertLess(names.index(name), names.index("lease_has_majority"))


@pytest.mark.parametrize("command, scenario, code", [
    ("fuzz", "invalid.yaml", 65), ("fuzz", "missing.yaml", 74), ("run", "missing.yaml", 74)])
def test_no_earlier_report_outlives_a_command_that_cannot_start(project, command, scenario, code):
    reports = "--junit", "r.xml", "--json", "r.json", "--html", "r.html"
    project.write("s.yaml", SCENARIO % ("false", ""))
    project.write("invalid.yaml", "bogus: 1")
    project.passes("fuzz", "s.yaml", "--runs", 2, *reports)
    earlier = project.read("r.html")
    project.exits([code], command, scenario, *reports)
    assert ElementTree.fromstring(project.read("r.xml")).get("errors") == "1"
    assert "nothing has run" in project.read("r.json")
    assert project.read("r.html") != earlier


def test_a_scenario_that_fails_its_checks_has_no_passing_case(project):
    project.write("good.yaml", SCENARIO % ("false", ""))
    project.write("idle.yaml", SCENARIO % ("false", "") +
                  "timeline: [{when: leader_elected, crash: n1}]")
    output = project.exits([2], "fuzz", "good.yaml", "idle.yaml", "--runs", 6, "--junit", "r.xml")
    cases = ElementTree.fromstring(project.read("r.xml")).iter("testcase")
    assert {case.get("classname"): [part.tag for part in case] for case in cases} == {
        "good: fuzzing": [], "idle: fuzzing": ["error"]}
    assert "good: checked:" in output and "idle: checked:" not in output
