# SPDX-License-Identifier: Apache-2.0
"""`recovery`, `finally`, and what a campaign says about its checks."""

import json
import xml.etree.ElementTree as ET

import pytest
from real_case import SECOND
from test_virtual_time import VirtualCase

# True in every incarnation but the first.
AGAIN = "{ [ -e /ran ] || { : >/ran; sync; false; }; }"
IDLE = "exec sleep 9999"
READY = {"ready": {"output": "^up"}}
CRASH = {"at": "2s", "crash": "n1", "for": "1s"}
FAST = ("--jobs", 1, "--shrink-time", 0)
REGISTER = {"model": "register", "clients": "all", "every": "300ms", "initial": 0,
            "operations": {"read": 1}}
# Reads return 0 while the function `serves` succeeds.
SERVER = r"""
while read -r line; do
  id=${line#*:}; id=${id%%,*}
  if serves; then echo "{\"id\":$id,\"type\":\"ok\",\"value\":0}"
  else echo "{\"id\":$id,\"type\":\"fail\",\"error\":\"corrupt\"}"; fi
done"""
BREAKS = AGAIN + ' && bad=1; serves() { [ -z "$bad" ]; }' + SERVER


def check(script, **keys):
    return {"run": ["sh", "-c", script], **keys}


class FinalCase(VirtualCase):
    def write(self, member, config=None, nodes=1, checks=None, **keys):
        if checks is not None:
            keys["finally"] = checks
        super().write(member, config, nodes, **{"version": 2, "duration": "10s", **keys})

    def verdict(self, code, *words):
        return " ".join(self.play(code, *words).split())

    def seconds(self, kind):
        return [r["t"] // SECOND for r in self.records(kind)]

    def fuzz(self, code, *words, runs=4):
        output = self.muster(code, "fuzz", "x.yaml", "--runs", runs, "--json", "f.json",
                             "--junit", "f.xml", *FAST, *words)
        return output, json.loads((self.folder / "f.json").read_text())


class Recovery(FinalCase):
    def test_slow_is_not_dead(self):
        self.write(f"{AGAIN} && sleep 90; echo up; {IDLE}", READY, timeline=[CRASH], recovery=True)
        self.play(0, "--strict")
        self.assertEqual(self.seconds("node_ready"), [0, 93])

    def test_a_dead_node_fails_with_the_time_waited(self):
        script = f"{AGAIN} || echo up; {IDLE}"
        self.write(script, READY, timeline=[CRASH], recovery=True)
        self.assertIn("waited 607 s after the last fault, and n1 is still not ready",
                      self.verdict(2))
        self.assertIn("identical", self.muster(0, "replay", "traces/x-1.jsonl"))
        self.write(script, READY, timeline=[CRASH], expect_failure="recovery")
        self.play(0)
        self.write(script, READY, timeline=[CRASH], recovery=False, duration="60s")
        self.play(0, "--strict")

    @pytest.mark.ci
    def test_the_scenarios_own_faults_excuse_it(self):
        for fault in ({"crash": "n2"}, {"pause": "n2"}, {"pause": "n2", "for": "1h"},
                      {"partition": [["n1"], ["n2"]]}, {"link": "n1-n2", "loss": "100%"},
                      {"dns": "fail"}):
            with self.subTest(fault):
                self.write(f"{AGAIN} || echo up; {IDLE}", READY, 2, recovery=True,
                           timeline=[CRASH, {"at": "1s", **fault}])
                self.assertIn("`recovery` could not be checked", self.verdict(2))
        self.write(f"{AGAIN} || echo up; {IDLE}", READY, 2, recovery="30s",
                   timeline=[CRASH, {"at": "1s", "crash": "n2", "disk": "lost", "for": "1s"}])
        self.assertIn("n1 is still not ready", self.verdict(2))  # its own disk is intact

    @pytest.mark.ci
    def test_a_crash_loop_fails_but_not_one_that_ends(self):
        keys = {"config": {"restart_after": "9s"}, "timeline": [CRASH], "recovery": True}
        self.write(f"{AGAIN} && echo bad state && exit 3; {IDLE}", **keys)
        self.assertRegex(self.verdict(2), "crash loop: it exited with status 3.*bad state")
        self.write(f"echo >>/n; sync; case $(wc -l </n) in [2-6]) exit 3; esac; {IDLE}", **keys)
        self.play(0, "--strict")
        self.write("exit 0", **keys | {"timeline": []})
        self.play(0)

    @pytest.mark.ci
    def test_probes_must_pass_again(self):
        ready = {"ready": {"command": ["test", "!", "-e", "/ill"], "every": "20s"}}
        for cure, code in ("", 2), ("sleep 30; rm /ill;", 0):
            self.write(f"sleep 5; : >/ill; {cure} {IDLE}", ready, recovery=True)
            self.assertEqual("is still unhealthy" in self.verdict(code), code == 2)

    @pytest.mark.ci
    def test_a_command_must_end(self):
        for keys, code in ({}, 2), ({"optional": True}, 0), ({"run": ["sleep", "50"]}, 0):
            self.write(IDLE, recovery=True, lenient=True,
                       timeline=[{"at": "1s", "exec": "n1", "run": ["sleep", "999"], **keys}])
            self.assertEqual("has still not finished" in self.verdict(code), code == 2)

    def test_final_reads_are_repeated_after_a_later_fault(self):
        self.write(BREAKS, workload={**REGISTER, "until": "1s"}, timeline=[CRASH], recovery=True)
        self.assertIn('the final read of n1 still fails: "corrupt"', self.verdict(2))

    @pytest.mark.ci
    def test_one_broken_node_fails_but_a_follower_may_refuse(self):
        keys = {"nodes": 2, "workload": REGISTER, "timeline": [CRASH], "recovery": True}
        self.write(BREAKS, **keys)
        self.assertIn("the final read of n1", self.verdict(2))
        self.write("serves() { [ $MUSTER_NODE = n2 ]; }" + SERVER, **keys)
        self.play(0)

    def test_it_hides_no_violation(self):
        self.write(BREAKS, workload={**REGISTER, "initial": 1}, timeline=[CRASH], recovery=True)
        self.assertIn("linearizable violated", self.play(1))

    def test_an_unanswered_final_operation_of_a_lua_model(self):
        model = """return {init = 0, step = function(_, op) return true end,
                           generate = function() return {f = "read"} end, final = {{f = "read"}}}"""
        self.write("serves() { [[ $line != *final* ]]; }" + SERVER,
                   workload={"model": "lua", "script": model, "clients": "all", "every": "1s"})
        self.assertIn("the final read of n1 still fails", self.verdict(2))


class Finally(FinalCase):
    def test_checks_wait_for_faults_and_readiness(self):
        self.write(f"{AGAIN} && sleep 20; echo up; {IDLE}", READY, 2,
                   [check("sleep 1", on="all"), check("true")], timeline=[{**CRASH, "for": "30s"}])
        self.assertRegex(self.verdict(0, "-v", "--check-determinism"),
                         "start-up, faults at 2.0 s, recovery at 32.0 s, final checks at 52")
        self.assertEqual([r["p"] for r in self.records("finally.succeeded")], ["n1", "n2", "n1"])
        self.assertEqual(self.seconds("finally.started"), [52, 53, 54])

    @pytest.mark.ci
    def test_only_within_retries(self):
        for keys, code in ({}, 2), ({"within": "4s"}, 2), ({"within": "6s"}, 0):
            self.write(f"sleep 15; : >/done; {IDLE}", checks=[check("cat /done", **keys)])
            self.assertEqual("/done: No such file" in self.verdict(code), code == 2)
            self.assertEqual(len(self.records("finally.started")) > 1, bool(keys))

    def test_no_fault_strikes_a_check(self):
        self.write(IDLE, checks=[check("echo 1 >/x; sync /x; sleep 1")], lenient=True, timeline=[
            {"whenever": "file.written", "crash": "n1", "for": "1s"},
            {"at": "9s", "stall": "n1", "by": "50s"}])
        self.play(0)
        self.assertEqual(self.seconds("finally.succeeded"), [11])

    @pytest.mark.ci
    def test_a_check_that_hangs_or_loses_its_node_fails(self):
        self.write(IDLE, checks=[check(IDLE)])
        self.assertIn("timed out", self.verdict(2))
        self.write("sleep 12; exit 1", {"restart_after": "1s"}, checks=[check("sleep 5")])
        self.assertIn("the node's program exited", self.verdict(2))
        self.write("sleep 12", checks=[check("sleep 5")])
        self.play(0)

    @pytest.mark.ci
    def test_a_check_that_cannot_start_is_not_a_pass(self):
        for fault, reason in ("crash", "no node is up"), ("pause", "a fault never ends"):
            self.write(IDLE, checks=[check("true")], timeline=[{"at": "1s", fault: "n1"}],
                       fuzz={"faults": ["slow"]})
            self.assertRegex(self.verdict(2), "not exercised.*" + reason)
            self.assertIn("`finally`", self.fuzz(2, runs=2)[1]["problem"])
        self.write(IDLE, nodes=2, checks=[check("false", on="all")],
                   timeline=[{"at": "1s", "crash": "n1"}])
        self.assertIn("on n2 exited with status 1", self.verdict(2))

    def test_a_periodic_job_goes_on_between_attempts(self):
        self.write("echo >>/runs", {"restart_after": "3s"},
                   checks=[check("sleep 5; test $(wc -l </runs) -ge 7", within="1m")])
        self.play(0, "--strict")
        self.assertNotEqual(self.records("finally.failed"), [])

    def test_an_sql_error_is_quoted_instead_of_its_caret(self):
        self.write(IDLE, checks=[check(r"printf 'ERROR:  no table\nLINE 1: x\n  ^\n'; false")])
        self.assertIn("its last error: ERROR: no table", self.verdict(2))

    def test_mistakes_are_refused(self):
        for checks, error in (([{"on": "n1"}], "'run'"), ([check("", on="n9")], "n9"),
                              ([check("", on="leader")], "not on a role"),
                              ([{"run": "pytest x"}], "as a list"), (["x"], "a mapping"),
                              ([check("", withn="1s")], "did you mean 'within'"),
                              (check(""), "list")):
            self.write(IDLE, checks=checks)
            self.assertIn(error, self.muster(65, "lint", "x.yaml"))
        self.write(IDLE, {"time": "real"}, checks=[check("")])
        self.assertIn("'time: virtual'", self.muster(65, "lint", "x.yaml"))


@pytest.mark.ci
class Campaigns(FinalCase):
    def test_a_store_that_never_recovers_is_a_finding(self):
        self.write(BREAKS, workload=REGISTER, fuzz={"faults": ["crash"]})
        self.assertEqual(self.fuzz(2, "--fail-fast")[1]["findings"][0]["property"], "recovery")
        self.assertIn("corrupt", self.muster(2, "run", "findings"))
        self.write(BREAKS, workload=REGISTER, fuzz={"faults": ["crash"]}, recovery=False)
        self.assertEqual(self.fuzz(0)[1]["scenarios"][0]["dropped"], ["recovery"])

    def test_it_counts_checks_and_names_dropped_ones(self):
        expect = [{"event": "crash", "count": 0}]
        self.write(IDLE, checks=[check("true")], expect=expect)
        output, report = self.fuzz(0, "--strict")
        self.assertIn("not checked: `expect`", output)
        self.assertEqual(report["scenarios"][0]["exercised"],
                         {"service_runs": 4, "recovery": 4, "finally": 4})
        self.write(IDLE, expect=expect)
        self.assertIn("its only check", self.fuzz(0)[1]["warnings"][0]["text"])
        self.assertIn("its only check", ET.parse(self.folder / "f.xml").findtext(".//system-err"))
        self.fuzz(2, "--strict")
        self.assertIn("strict", ET.parse(self.folder / "f.xml").find(".//error").get("message"))

    def test_strict_saves_the_run_with_a_warning(self):
        self.write(f"echo up; {AGAIN} && echo down up; {IDLE}",
                   {"leads": {"output": "up", "until": "down"}}, fuzz={"faults": ["crash"]})
        self.assertIn("matches both", self.fuzz(0)[1]["warnings"][0]["text"])
        self.assertEqual(self.fuzz(2, "--strict")[1]["findings"][0]["property"], "strict")
        self.assertIn("matches both", self.muster(2, "run", "findings"))

    def test_it_stops_if_the_baseline_cannot_start(self):
        for code, keys in ((1, {"config": {"run": ["no-such-program"]}}), (1, {"config": READY}),
                           (2, {"checks": [{"run": ["no-such-check"]}]})):
            self.write(IDLE, **keys)
            report = self.fuzz(code)[1]
            self.assertEqual((report["runs"], report["findings"]), (0, []))
            self.assertIn("x fails without faults", report["problem"])
