# SPDX-License-Identifier: Apache-2.0
"""`workload.commands`, idle nodes, and Antithesis test templates."""

import pytest

from real_case import SECOND
from test_final_checks import CRASH, IDLE, READY, FinalCase, check

SETUP = """echo '{"antithesis_setup": {"status": "complete"}}' >>$ANTITHESIS_OUTPUT_DIR/sdk.jsonl"""


class WorkloadCase(FinalCase):
    def overlaps(self):
        """For each start, the sorted names of the commands that are then running."""
        running, found = [], []
        kinds = ["workload.started", "workload.succeeded", "workload.failed"]
        for r in sorted((r for kind in kinds for r in self.records(kind)), key=lambda r: r["i"]):
            name = r["data"].split("'")[1].split("/")[-1]
            if r["k"] == kinds[0]:
                running.append(name)
                found.append(tuple(sorted(running)))
            else:
                running.remove(name)
        return found


class Commands(WorkloadCase):
    def load(self, *commands, member=IDLE, config=None, more=(), **keys):
        self.write(member, config, workload={"commands": list(commands), **dict(more)}, **keys)

    def test_they_repeat_side_by_side_from_ready_until_the_final_checks(self):
        self.load(check("echo >>/a; sleep 3; echo >>/b", concurrency=3), config=READY,
                  member=f"sleep 2; echo up; {IDLE}", checks=[check("cmp /a /b")])
        self.play(0, "--strict", "--check-determinism")
        starts = self.seconds("workload.started")
        self.assertEqual((len(starts), starts[0]), (9, 2))
        self.assertEqual(max(map(len, self.overlaps())), 3)

    @pytest.mark.ci
    def test_they_may_fail_and_return_after_a_crash(self):
        self.load(check("sleep 1; rm /f || ! : >/f"),
                  timeline=[CRASH])
        self.play(0, "--strict")
        self.assertGreater(self.seconds("workload.failed")[-1], 4)
        self.assertGreater(self.seconds("workload.succeeded")[-1], 4)

    @pytest.mark.ci
    def test_one_that_never_succeeds_is_not_exercised(self):
        self.load(check("true"), check("echo error: refused; exit 7"), checks=[check("true")],
                  more={"every": "4s"})
        self.assertRegex(self.verdict(2), "a command never succeeded: .*7.*error: refused")
        self.assertIn("workload_runs", self.fuzz(2)[0])

    def test_a_node_without_success_and_a_hang_are_reported(self):
        self.load(check(f"[ $MUSTER_NODE = n1 ] || {IDLE}", on="all", every="9s"), nodes=2)
        said = self.verdict(2, "--strict")
        self.assertIn("a command did not end", said)
        self.assertIn("workload command 1 succeeds on n2", said)

    def test_schedule_and_timeout(self):
        self.load(check(IDLE), more={"from": "2s", "until": "7s", "timeout": "1s", "every": "1s",
                                     "concurrency": 1})
        self.assertIn("timed out", self.verdict(2))
        self.assertEqual(self.seconds("workload.started"), [2, 4, 6])

    def test_an_endless_one_does_not_prevent_the_final_checks(self):
        self.load(check(IDLE), checks=[check("echo error: wrong; false")])
        self.assertIn("error: wrong", self.verdict(2))

    def test_json_logs_are_not_taken_for_a_history(self):
        self.load(check("sleep 5"), member="""echo '{"type": "ok"}'; """ + IDLE)
        self.play(0)

    def test_an_idle_node_keeps_what_its_commands_wrote(self):
        (self.folder / "x.yaml").write_text("""
version: 2
duration: 5s
cluster:
  process: command
  groups: {tests: {idle: true, run: [grep, 1, /a]}, spare: {idle: true}}
  commands: {note: [sh, -c, echo 1 >/a]}
workload: {commands: [{on: tests, run: note}], until: 1s}
timeline: [{at: 2s, crash: tests, disk: kept, for: 1s}, {at: 3.5s, stop: tests, for: 1s}]
finally: [{on: tests}, {on: spare, run: note}]
""")
        self.play(0, "--strict")

    def test_new_takes_the_scripts_that_it_finds(self):
        self.assertIn("  ready: {port: 81}", self.muster(0, "new", "-", "--", "a", "--port=81"))
        (self.folder / "load.sh").write_text("echo error: lost >/a; sleep 40")
        (self.folder / "check.sh").write_text("#!/bin/sh -e\ncat /a; false; true")
        self.muster(0, "new", "x.yaml", "--", "sleep", "999")
        self.assertRegex(self.verdict(2, "--seed", 1), "-e check.sh' on tests .*error: lost")

    def test_new_leaves_out_only_the_script_that_is_the_program(self):
        (self.folder / "load.py").write_text("")
        for program, is_load in (("upload.py", True), ("load.pyc", True), ("./load.py", False),
                                 ("cd . && python3 load.py; true", False)):
            text = self.muster(0, "new", "-", "--", "sh", program)
            self.assertEqual("\nworkload:" in text, is_load, program)

    def test_bad_input(self):
        for workload, error in [({"every": "1s"}, "needs 'model' or 'commands'"),
                                ({"commands": []}, "1 to 32"),
                                ({"commands": [{"on": "n1"}]}, "'run' is missing"),
                                ({"commands": [{"run": "curl x"}]}, "write a command as a list"),
                                ({"commands": [{"run": []}]}, "needs a program"),
                                ({"commands": [check("true", on="leader")]}, "not a role"),
                                ({"commands": [check("true")] * 7}, "more than 12 commands"),
                                ({"commands": [check("true")], "from": "11s"}, "before 'until'")]:
            self.write(IDLE, workload=workload)
            self.assertIn(error, self.muster(65, "lint", "x.yaml"))


class Templates(WorkloadCase):
    def template(self, commands, member=f"sleep 1; {SETUP}; {IDLE}", **keys):
        for name, script in commands.items():
            path = self.folder / "opt/test/v1" / (name if "/" in name else "main/" + name)
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text("#!/bin/sh\n" + script)
            path.chmod(0o755)
        self.write(member, {"mounts": {"/opt/antithesis": {"host": "opt"}}}, **keys)

    def runs(self, count):
        for seed in range(1, count + 1):
            self.play(0, "--seed", seed)
            (self.folder / f"traces/x-{seed}.jsonl").rename(self.folder / "traces/x-1.jsonl")
            yield self.overlaps()

    def test_a_command_that_fails_fails_the_run(self):
        self.template({"parallel_driver_fails.sh": "exit 1"})
        self.assertRegex(self.verdict(1), "commands_succeed.*parallel_driver_fails.sh")
        self.template({}, member=IDLE, workload={"template": "none"})
        self.play(0, "--strict")

    @pytest.mark.ci
    def test_the_rules_of_each_prefix(self):
        names = ["first_a", "first_b", "parallel_driver_a", "serial_driver_a", "singleton_driver_a",
                 "anytime_a", "eventually_a", "finally_a"]
        self.template({**dict.fromkeys(names, "exec sleep 1.3"), "helper_a": "exit 1"})
        seen = set()
        for first, *middle, last in self.runs(10):
            self.assertIn(first, [("first_a",), ("first_b",)])
            self.assertIn(last, [("eventually_a",), ("finally_a",)])
            drivers = {tuple(n[:3] for n in group if n != "anytime_a") for group in middle} - {()}
            self.assertIn(drivers, [{("sin",)}, {("ser",), ("par",), ("par", "par")}])
            self.assertFalse(last == ("finally_a",) and self.records("workload.failed"))
            seen.update(first, last, *middle)
        self.assertEqual(seen, set(names))

    @pytest.mark.ci
    def test_a_run_uses_one_template_on_all_its_nodes(self):
        self.template({"a/anytime_a": "sleep 9", "b/anytime_b": "sleep 9"}, nodes=2)
        self.assertEqual({run[-1] for run in self.runs(6)},
                         {("anytime_a",) * 2, ("anytime_b",) * 2})
        self.assertRegex(self.verdict(2, "--strict"), "test command [ab]/anytime_. succeeds")
        self.template({}, workload={"template": "b"})
        self.play(0, "--strict")
        self.template({}, workload={"template": "c"})
        self.assertIn("no node has a driver", self.verdict(2))

    def test_misplaced_commands_are_reported(self):
        self.template({"anytime_a": "sleep 9", "./anytime_b": "false", "anytme_c": "false"})
        said = self.verdict(2, "--strict")
        self.assertIn("anytime_b is in no test template", said)
        self.assertIn("anytme_c is no test command", said)

    def test_finally_runs_only_if_no_command_was_killed(self):
        self.template({"singleton_driver_a": "sleep 12", "finally_a": "exit 1"})
        self.assertIn("finally_a", self.verdict(1))
        self.assertEqual(self.seconds("workload.started"), [1, 13])
        self.template({}, timeline=[CRASH])
        self.assertIn("test command main/finally_a succeeds", self.verdict(0))

    def test_faults_wait_for_first_and_pause_on_request(self):
        self.template({"first_a": "sleep 1", "eventually_a": "true", "singleton_driver_a":
                       'sleep 1; "$ANTITHESIS_STOP_FAULTS" 4; "$ANTITHESIS_STOP_FAULTS" 1'},
                      nodes=2,
                      timeline=[{"at": "100ms", "partition": [["n1"], ["n2"]], "for": "3s"},
                                {"at": "200ms", "partition": [["n1"], ["n2"]]},
                                {"at": "4s", "crash": "n2"}])
        self.play(0, "--check-determinism")
        self.assertEqual(self.seconds("fired"), [2, 2, 7])
        self.assertEqual(self.seconds("ended"), [3, 3, 10])
        self.assertGreater(self.records("workload.started")[-1]["t"], 10 * SECOND)

    @pytest.mark.ci
    def test_a_template_that_cannot_run_does_not_pass(self):
        self.template({"anytime_a": "true"}, member=IDLE)
        self.assertIn("no program reported setup_complete", self.verdict(2))
        self.template({"anytime_a": "$ANTITHESIS_STOP_FAULTS soon"})
        self.assertIn("expected a number of seconds", self.verdict(1))
        self.template({"anytime_a": "$ANTITHESIS_STOP_FAULTS 99"}, timeline=[CRASH])
        self.assertIn("the test template held it back", self.verdict(2))
        self.template({"first_a": IDLE, "paralel_driver_a": "true"})
        self.assertIn("first_ command of the test template did not finish", self.verdict(2))
        (self.folder / "opt/test/v1/main/anytime_a").chmod(0o644)
        self.assertIn("anytime_a on n1 is not executable", self.verdict(2))
