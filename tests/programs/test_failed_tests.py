# SPDX-License-Identifier: Apache-2.0
"""A failure names the test and its assertion.

The samples are also the fuzz target's seeds. They are the output of pytest 7.2, Python 3.11,
Go 1.26, Jest 29 and jest-junit, with shorter paths."""
import json
import shutil

import pytest

from build_directory import SYSTEM_PYTHON
from real_case import ROOT, RealCase

SAMPLES = ROOT / "tests/fuzz/corpus/exit_quote"
CHARGE = "test_orders.py::TestMoney::test_charge[a - b]"
TWICE = "AssertionError: charged <twice> & never refunded, which costs 5 €"
LATENCY = "; also failed: test_orders.py::test_latency"
GO = ("TestMoney/charge: orders_test.go:5: charged twice: got 2, want 1; also failed: TestLatency; "
      "earlier messages: orders_test.go:5: starting")
JEST = ("expect(received).toBe(expected) // Object.is equality Expected: 1 Received: 2; "
        "also failed: latency")
QUOTES = {
    **{f"pytest-{style}": f"{CHARGE}: {TWICE}{LATENCY}"
       for style in ("default", "quiet", "verbose-color", "native", "line")},
    "pytest-no-traceback": f"{CHARGE}: AssertionError: charge...{LATENCY}",
    "pytest-setup": "test_setup.py::test_query: ConnectionError: no database",
    "pytest-syntax": "test_syntax.py: SyntaxError: invalid syntax",
    "unittest": "test_charge (unit.Orders.test_charge): AssertionError: Lists differ: "
                "[1, 1] != [1]; also failed: test_latency (unit.Orders.test_latency) (n=1)",
    "go-default": GO,
    "go-verbose": GO,
    "go-panic": "TestPanic: panic: assignment to entry in nil map [recovered, repanicked]",
    "go-timeout": "TestHang: test timed out",
    "jest": f"money › charges once: {JEST}",
    "jest-color": f"money › charges once: {JEST}",
    "junit-jest": f"money charges once: Error: {JEST}",
    "junit-pytest": f"test_orders.TestMoney.test_charge[a - b]: {TWICE} assert 2 == 1; "
                    "also failed: test_orders.test_latency",
}


class FailedTests(RealCase):
    def setUp(self):
        super().setUp()
        shutil.copytree(SAMPLES, self.folder, dirs_exist_ok=True)

    def failure(self, script, place="service", **config):
        command = ["sh", "-c", script + "; exit 1"]
        config |= {"service": {"run": command, "ready": {"exits": True}},
                   "check": {"check": command}}.get(place, {})
        keys = {"exec": {"timeline": [{"at": "1s", "exec": "n1", "run": command}]},
                "finally": {"finally": [{"on": "n1", "run": command}]}}.get(place, {})
        cluster = {"process": "command", "nodes": 1, "config": {"run": ["sleep", "99"], **config}}
        (self.folder / "x.yaml").write_text(json.dumps(
            {"version": 2, "seeds": 1, "duration": "9s", "cluster": cluster, **keys}))
        return self.report("x.yaml")["x.yaml"]["runs"][0]["text"]

    def quote(self, *parts, **config):
        return self.failure(*parts, **config).split("; failed test: ")[-1]

    @pytest.mark.ci
    def test_each_runner_and_verbosity(self):
        self.maxDiff = None
        self.assertEqual({name: self.quote(f"cat {name}") for name in QUOTES}, QUOTES)

    def test_go_events_are_read_as_their_text(self):
        lines = (self.folder / "go-verbose").read_text().splitlines(True)
        (self.folder / "events").write_text("".join(
            json.dumps({"Action": "output", "Output": line}, separators=",:") + "\n"
            for line in lines))
        self.assertEqual(self.quote("cat events"), GO)

    def test_totals_in_captured_output_hide_no_later_failure(self):
        sample = (self.folder / "pytest-default").read_text().splitlines(True)
        second = max(i for i, line in enumerate(sample) if line.startswith("___"))
        for total in "1 passed in 0.01s", "===== 1 failed in 0.01s =====":
            (self.folder / "nested").write_text("".join(
                [*sample[:second], f"--- Captured stdout call ---\n{total}\n", *sample[second:-4]]))
            self.assertRegex(self.quote("cat nested"), "also failed: .*test_latency$")

    def test_each_kind_of_check(self):
        for place in "exec", "check", "finally":
            self.assertEqual(self.quote(r"sed 's/$/\r/' go-default", place), GO)

    @pytest.mark.ci
    def test_a_report_that_the_command_wrote(self):
        for place in "service", "exec", "finally":
            self.assertEqual(self.quote("cat junit-pytest >/tmp/r.xml; echo bye", place),
                             QUOTES["junit-pytest"])
        self.assertEqual(self.quote("cp junit-jest ~/r; mv ~/r ~/r.xml", root="shared"),
                         QUOTES["junit-jest"])

    def test_a_report_of_another_program_or_a_removed_one_is_ignored(self):
        self.assertIn("its last line: bye", self.failure(
            "cat junit-jest >gone.xml; rm gone.xml; echo bye", "exec",
            run=["sh", "-c", "cat junit-jest >r.xml"], ready={"exits": True}))

    def test_xml_syntax(self):
        (self.folder / "r").write_text("""\ufeff<testsuite><!-- <testcase name="a"><error/> -->
            <testcase name="flaky"><flakyFailure message="no"/>
              <system-out><![CDATA[<failure/>]]></system-out></testcase>
            <testcase name = 'b>&#x20ac;' classname="C"><error><![CDATA[x[1] < &lt;]]>
              at C.b(C.java:1)</error></testcase>""")
        self.assertEqual(self.quote("cat r >r.xml"), "C.b>€: x[1] < &lt;")

    def test_a_later_error_is_quoted_but_cleanup_is_not(self):
        self.assertEqual(self.quote("cat go-default; sleep 2; echo cleaning up"), GO)
        self.assertEqual(self.quote("cat go-default; sleep 2; echo OSError: full"),
                         GO + "; its last error: OSError: full")

    def test_a_log_is_no_test_report(self):
        self.assertIn("by itself; its last line: FAILED a.py - b", self.failure(
            "printf '%s\\n' 'ERROR: x (y)' '__ a __' '  ● b' 'FAILED a.py - b'"))

    @pytest.mark.ci
    def test_nothing_is_cut_without_a_mark(self):
        self.assertIn("0 conclusion (", self.failure("printf '%0180d conclusion' 0", "check"))
        for place in "service", "exec", "check", "finally":
            self.assertIn("€€…", self.failure("printf '€%.0s' $(seq 300)", place))
        self.assertRegex(self.quote("printf -- '--- FAIL: T%s (0s)\\n' $(seq 20)"),
                         "^T1; also failed: T2, .*T8 and more$")

    @pytest.mark.ci
    def test_the_installed_pytest(self):
        (self.folder / "test_a.py").write_text("def test_b():\n    assert 1 + 1 == 3\n")
        self.assertEqual(self.quote(f"{SYSTEM_PYTHON} -m pytest test_a.py", "finally",
                                    env={"PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}),
                         "test_a.py::test_b: assert (1 + 1) == 3")

    @pytest.mark.ci
    def test_a_known_finding_does_not_hide_another_test(self):
        script = "a=$(date +%s); sleep 4; sleep 4; [ $(($(date +%s) - a)) = 8 ] || ! cat output"
        self.write(script, {"time": "virtual", "ready": {"exits": True}}, version=2, duration="30s",
                   fuzz={"faults": ["pause"], "from": "1s", "until": "9s", "length": "5s..6s"})
        fuzz = "fuzz", "x.yaml", "-j1", "--fail-fast", "--runs", 10, "--shrink-time", 0
        sample = (SAMPLES / "pytest-quiet").read_text()
        (self.folder / "output").write_text(sample)
        self.muster(1, *fuzz, "-o", "known")
        self.muster(0, *fuzz, "--known", "known")
        (self.folder / "output").write_text(sample.replace("test_latency", "test_refund"))
        self.muster(1, *fuzz, "--known", "known")
