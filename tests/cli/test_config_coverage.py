# SPDX-License-Identifier: Apache-2.0
"""The coverage of a musterd config: what counts, how it adds up, and the search for the rest."""

import json
import os
import random
import re
import xml.etree.ElementTree as ET

import pytest

from common import Case

POLICIES = """thresholds: {retry_failures_1h: 5}
cooldowns: {restart_radio: 100s}
recovery_policies:
  radio_fault:
    severity_threshold: 0.5
    escalation_chain:
      - action: restart_radio
      - action: switch_to_backup_radio
        condition: severity >= 0.8 or restart_radio_failed
      - action: enter_safe_mode
        condition: severity >= 0.85
      - action: restart_radio
        condition: severity > 0.9 and severity < 0.6
advanced: {auto_escalate_on_failure: false}
"""
PHASES = """initial_phase: CRUISE
phases:
  CRUISE:
    severity_thresholds: {MEDIUM: CONTROLLED_ACTION, HIGH: CONTROLLED_ACTION}
    escalation_rules:
      - {condition: severity >= CRITICAL, action: ENTER_SAFE_MODE, justification: "by rule 2"}
      - {condition: severity >= 0.95, action: ALERT_ONLY}
  DOCKED:
    forbidden_actions: [restart_radio]
  SAFE_MODE:
transitions:
  CRUISE: [DOCKED, SAFE_MODE]
  DOCKED:
    - SAFE_MODE
"""
DEAD = {"radio_fault step 4 (restart_radio)": "no report makes the condition true",
        "radio_fault step 4 if severity > 0.9 and severity < 0.6":
            "no report makes the condition true",
        "radio_fault step 4 needs severity < 0.6": "no phase leaves such an anomaly to its policy",
        "CRUISE rule 2 (severity >= 0.95)": "another rule or severity class always decides instead"}


def report(severity, at="60s"):
    return f"{{at: {at}, anomaly: {{type: radio_fault, severity: {severity}, confidence: 1}}}}"


def random_scenario(r):
    """Each step passes its own name to its action. Steps and the phase share their actions."""
    actions = "alert_ground", "activate_cooling", "log_detailed_state"
    conditions = ("always", "severity >= 0.7", "recurrence >= 2 or activate_cooling_failed",
                  "duration > 20", "simultaneous_faults >= 2", "not b_fault")
    policies = {kind: {"severity_threshold": 0.3, "escalation_chain": [
        {"action": r.choice(actions), "condition": r.choice(conditions),
         "params": {"is": f"{kind} step {n + 1}"}} for n in range(4)]}
        for kind in ("a_fault", "b_fault")}
    config = {"recovery_policies": policies, "forward_anomalies": r.random() < 0.5,
              "cooldowns": {action: f"{r.choice((0, 0, 30))}s" for action in actions},
              "advanced": {"max_actions_per_hour": 64}}
    if r.random() < 0.7:
        config["phases"] = {"UP": {"severity_thresholds": {
            "MEDIUM": "CONTROLLED_ACTION", "HIGH": "CONTROLLED_ACTION",
            "CRITICAL": "ALERT_OPERATORS"}}}
    timeline = [{"at": f"{at}s", "on": r.choice(("n1", "leader")), "optional": True, "anomaly": {
        "type": r.choice(list(policies)), "severity": r.choice((0.1, 0.5, 0.8, 0.95)),
        "confidence": 1}} for at in sorted(r.sample(range(40, 100), r.randint(1, 8)))]
    return {"version": 2, "seeds": 1, "duration": "150s", "timeline": timeline,
            "cluster": {"nodes": 2 * r.randint(0, 1) + 1, "config": config},
            "targets": {"a": {"runs": r.choice(actions), "result": r.choice(("fail", "success")),
                              "takes": "3s"}, "b": {"runs": "default"}}}


class ConfigCoverage(Case):
    def setUp(self):
        super().setUp()
        self.write("config/policies.yaml", POLICIES)
        self.write("config/phases.yaml", PHASES)
        self.write("config/all.yaml", "include: [policies.yaml, phases.yaml]\n")

    def muster(self, *words, code=0):
        return self.run_(*words, code=code, program="muster").stdout

    def story(self, *entries, more="", name="x", config="{include: config/all.yaml}"):
        self.write(name + ".yaml", f"version: 2\nseeds: 1..2\nduration: 150s\n{more}\n"
                   f"cluster: {{nodes: 3, config: {config}}}\ntimeline: [{', '.join(entries)}]\n")

    def rules(self):
        return json.loads(self.read("c.json"))["config"]

    def covered(self, *options, name="x"):
        self.muster("run", name + ".yaml", "--coverage", "c.json", *options)
        return {rule["rule"] for rule in self.rules() if "covered_by" in rule}

    def test_rules_are_listed_by_file_and_line(self):
        self.story(report(0.6))
        said = self.muster("run", "x.yaml", "--coverage", "c.json")
        for line in ("policies.yaml:1  thresholds.retry_failures_1h: never started an action",
                     "policies.yaml:8  radio_fault step 2 (switch_to_backup_radio): never ran",
                     "phases.yaml:8  phase DOCKED: never entered, with 2 rules in it",
                     "phases.yaml:12  transition CRUISE to DOCKED: never taken"):
            self.assertIn(f"\n  config/{line}\n", said)
        self.assertNotIn("failed_components", said)
        self.assertEqual(self.covered(), {
            "phase CRUISE", "CRUISE severity MEDIUM", "policy radio_fault",
            "radio_fault step 1 (restart_radio)", "radio_fault step 2 condition",
            "radio_fault step 3 condition", "radio_fault step 4 condition"})

    def test_an_action_that_a_phase_or_an_operator_chose_is_no_step(self):
        self.story("{at: 50s, trigger: restart_radio, reason: radio_fault}", report(0.99))
        self.assertEqual(self.covered(), {"phase CRUISE", "CRUISE rule 1 (severity >= CRITICAL)",
                                          "transition CRUISE to SAFE_MODE", "phase SAFE_MODE"})

    def test_a_blocked_step_has_not_run(self):
        self.story("{at: 50s, trigger: restart_radio}", report(0.6, "100s"))
        covered = self.covered()
        self.assertIn("cooldown of restart_radio", covered)
        self.assertNotIn("radio_fault step 1 (restart_radio)", covered)

    def test_a_step_on_the_subject_counts_only_if_that_accepts_it(self):
        self.write("config/all.yaml", "forward_anomalies: true\n"
                   "recovery_actions: {restart_radio: {runs_on: subject}}\nrecovery_policies:\n"
                   "  radio_fault: {escalation_chain: [{action: restart_radio}]}\n")
        name, anomaly = "{at: 40s, name: follower, as: f}", report(0.9, "60s, on: f")
        self.story(name, "{at: 50s, dry_run: true, on: f}", anomaly)
        self.assertEqual(self.covered(), set())
        self.story(name, anomaly)
        self.assertEqual(self.covered(),
                         {"policy radio_fault", "radio_fault step 1 (restart_radio)"})

    def test_a_minimum_of_confidence_counts_only_if_it_weakens_a_decision(self):
        self.write("config/all.yaml", "global: {min_confidence_for_action: 0.7}\n"
                   "phases: {UP: {severity_thresholds: {LOW: NO_ACTION, HIGH: LOG_ONLY}}}\n")
        for severity, counts in (0.1, False), (0.8, True):
            self.story(report(severity).replace("confidence: 1", "confidence: 0.1"))
            self.assertEqual("global.min_confidence_for_action" in self.covered(), counts)

    def test_the_search_reaches_safe_mode_without_a_transition(self):
        self.write("config/all.yaml", "phases: {UP: {}, DOWN: {}, SAFE_MODE: {}}\n"
                   "transitions: {UP: [], DOWN: [], SAFE_MODE: [DOWN]}\n")
        self.story("{at: 50s, crash: leader, for: 10s}")
        self.muster("fuzz", "x.yaml", "--runs", "1", "--coverage", "c.json",
                    "--new-scenarios", "new")
        self.assertEqual(self.missing(), {})

    def test_only_the_alternative_that_decided_counts(self):
        self.story(report(0.6), more="targets: {a: {runs: restart_radio, result: fail}, "
                                     "b: {runs: default}}")
        covered = self.covered()
        self.assertIn("radio_fault step 2 if restart_radio_failed", covered)
        self.assertNotIn("radio_fault step 2 if severity >= 0.8", covered)

    def use_condition(self, condition):
        self.write("config/all.yaml", "recovery_policies:\n  radio_fault:\n"
                   "    severity_threshold: 0.1\n    escalation_chain:\n"
                   "      - action: restart_radio\n"
                   f"      - {{action: alert_ground, condition: {condition}}}\n")

    def deciding(self, *entries, more=""):
        self.story(*entries, more=more)
        self.muster("run", "x.yaml", "--coverage", "c.json")
        covered = {rule["rule"] for rule in self.rules() if "covered_by" in rule}
        os.remove(self.path("c.json"))
        return {name for rule in covered
                for name in re.findall(r"(?:step 2|rule 1) ((?:if|needs|unless|without) .*)", rule)}

    def test_an_operand_counts_only_if_the_result_depends_on_it(self):
        fails = "targets: {a: {runs: restart_radio, result: fail}, b: {runs: default}}"
        self.use_condition("duration > 0.5 or restart_radio_failed")
        self.assertEqual(self.deciding(report(0.6)), {"if duration > 0.5"})
        self.assertEqual(self.deciding(report(0.6), more=fails), set())
        self.use_condition("severity > 0.5 and restart_radio_failed")
        self.assertEqual(self.deciding(report(0.6)), {"needs restart_radio_failed"})
        self.assertEqual(self.deciding(report(0.3)), set())
        self.assertEqual(self.deciding(report(0.3), more=fails), {"needs severity > 0.5"})
        self.use_condition("not (severity > 0.5 or b_fault and step == 2)")
        self.assertEqual(self.deciding(report(0.6)), {"unless severity > 0.5"})
        self.assertEqual(self.deciding(report(0.3)), {
            "if not (severity > 0.5 or b_fault and step == 2)", "without b_fault"})

    def test_the_operands_of_a_phases_rule_count_while_it_is_asked(self):
        self.write("config/all.yaml", "phases:\n  UP:\n    escalation_rules:\n      - condition: "
                   "severity > 0.5 and (confidence > 0.9 or b_fault)\n        action: ALERT_ONLY\n")
        self.assertEqual(self.deciding(report(0.6)), {"if confidence > 0.9"})
        self.assertEqual(self.deciding(report(0.3)), {"needs severity > 0.5"})
        self.assertEqual(self.deciding(report(0.6).replace("ce: 1", "ce: 0.1")), set())

    @pytest.mark.ci
    def test_saved_scenarios_notice_the_loss_of_any_operand(self):
        whole = "(duration > 40 or restart_radio_failed) and recurrence < 3 and not b_fault"
        self.use_condition(whole)
        self.story("{at: 50s, crash: leader, for: 10s}")
        self.muster("fuzz", "x.yaml", "--runs", "1", "--new-scenarios", "new",
                    "--min-coverage", "100")
        self.muster("run", "new", "--min-coverage", "100")
        for operand in ("duration > 40 or ", " or restart_radio_failed", " and recurrence < 3",
                        " and not b_fault", "(duration > 40 or restart_radio_failed) and "):
            self.use_condition(whole.replace(operand, ""))
            self.muster("run", "new", "--quiet", code=2)

    def test_a_share_of_the_rules_can_be_demanded(self):
        self.use_condition("severity > 0.5")
        self.story(report(0.6))
        self.muster("run", "x.yaml", "--min-coverage", "66")
        done = self.run_("run", "x.yaml", "--min-coverage", "67", "--coverage", "c.json", code=2,
                         program="muster")
        self.assertIn("coverage is 66% (4 of 6 rules); 67% needs 1 more", done.stderr)
        self.story(report(0.3))
        self.muster("run", "x.yaml", "--min-coverage", "67", "--coverage", "c.json")
        self.muster("run", "x.yaml", "--min-coverage", "101", code=64)
        self.story(config="{}")
        for command in ["run"], ["fuzz", "--runs", "1"]:
            self.assertIn("no scenario has a musterd config with rules", self.run_(
                *command, "x.yaml", "--min-coverage", "1", code=2, program="muster").stderr)

    def test_each_uncovered_rule_has_advice_that_works(self):
        self.story()
        said = self.muster("run", "x.yaml", "--coverage", "c.json")
        rows = re.findall(r"(?m)^  config/.*\n(.*)", said)
        self.assertTrue(rows and all(row.startswith("      to do: ") for row in rows), said)
        advice = {rule["rule"]: rule["advice"] for rule in self.rules() if "missing" in rule}
        self.assertEqual(advice["transition DOCKED to SAFE_MODE"],
                         "enter the phase DOCKED and then SAFE_MODE")
        for rule in "radio_fault step 3 (enter_safe_mode)", "thresholds.retry_failures_1h":
            self.story("{at: 60s, %s}" % re.search("`(.*)`", advice[rule])[1])
            self.assertIn(rule, self.covered())

    def test_joint_alternatives_of_0_10_0_give_way_to_their_own_rules(self):
        self.use_condition("severity > 0.9 or duration > 900 or restart_radio_failed")
        self.story()
        self.covered()
        stored = json.loads(self.read("c.json"))
        own = next(rule for rule in stored["config"] if rule["rule"].endswith("if severity > 0.9"))
        place = {key: own[key] for key in ("file", "checksum", "line")}
        stored["config"] = [
            place | {"rule": "radio_fault step 2 if " + text, "covered_by": "scenario"}
            for text in ("severity > 0.9", "duration > 900 or restart_radio_failed")]
        self.write("c.json", json.dumps(stored))
        self.assertEqual(self.covered(), {own["rule"]})

    def test_lint_finds_a_condition_that_can_never_hold(self):
        for condition, said in {
                "duration > 9 or severity >= 80": ":6:59: warning: 'severity >= 80' can never",
                "confidence > 0.9 and confidence < 0.6": "contradict each other",
                "recurrence > 1 and recurrence < 2": "contradict each other",
                "b_fault and not b_fault": "contradict each other",
                "severity > HIGH and severity < 0.9": "contradict each other",
                "step == 3": "never has such a value",
                "simultaneous_faults < 1": "never has such a value",
                "safe_mode_failed": "nothing runs that action for this type",
                "severity < 0.05": "note: 'severity < 0.05' is never true at a severity that",
                "duration > 1 and duration < 1.000002": "",
                "not confidence < 0.5 and not confidence >= 0.5": "",
                "severity > confidence and severity < 0.2": "",
                "step == 2 and restart_radio_failed and alert_ground_failed": "",
                "severity == MEDIUM and recurrence == 0": ""}.items():
            self.use_condition(condition)
            output = self.run_("lint", "config/all.yaml", program="muster").stderr
            self.assertTrue(said in output if said else output == "", (condition, output))

    def test_a_forced_step_does_not_cover_its_condition(self):
        self.write("config/all.yaml", POLICIES.replace(
            "auto_escalate_on_failure: false", "escalation_failure_threshold: 1").replace(
            "or restart_radio_failed", "or duration > 900"))
        self.story(report(0.6), more="targets: {a: {runs: restart_radio, result: fail}, "
                                     "b: {runs: default}}")
        covered = self.covered()
        self.assertIn("radio_fault step 2 (switch_to_backup_radio)", covered)
        self.assertEqual([rule for rule in covered if "step 2 if" in rule], [])

    def test_steps_with_the_same_action_are_told_apart(self):
        self.write("config/all.yaml", "cooldowns: {alert_ground: 0s}\nrecovery_policies:\n"
                   "  radio_fault:\n    escalation_chain:\n      - action: alert_ground\n"
                   "      - {action: alert_ground, condition: duration > 900}\n"
                   "      - action: alert_ground\n")
        self.story(report(0.9))
        self.assertEqual(self.covered(), {
            "policy radio_fault", "radio_fault step 1 (alert_ground)",
            "radio_fault step 2 condition", "radio_fault step 3 (alert_ground)"})

    @pytest.mark.ci
    def test_a_step_is_covered_only_if_its_parameters_reached_an_action(self):
        count = 60
        for i in range(count):
            self.write(f"random/{i}.yaml", json.dumps(random_scenario(random.Random(i))))
        self.muster("run", "random", "--coverage", "c.json", "--trace-dir", "t", "--quiet")
        ran = {(f"random/{i}.yaml", step) for i in range(count)
               for line in self.read(f"t/{i}-1.jsonl").splitlines() if '"out.action"' in line
               for step in re.findall(r"\w_fault step \d", line)}
        covered = {(rule["file"], step) for rule in self.rules() if "covered_by" in rule
                   for step in re.findall(r"(\w_fault step \d) \(", rule["rule"])}
        self.assertEqual(covered - ran, set())
        self.assertGreater(len(covered), 0.8 * len(ran))

    def test_a_restart_is_no_transition(self):
        self.story("{at: 50s, phase: DOCKED}", "{at: 60s, phase: SAFE_MODE}",
                   "{at: 80s, crash: leader, for: 10s}")
        self.assertEqual({rule for rule in self.covered() if "transition" in rule},
                         {"transition CRUISE to DOCKED", "transition DOCKED to SAFE_MODE"})

    def test_it_adds_up_until_the_config_changes(self):
        self.story(report(0.6))
        self.story(report(0.99), name="y")
        first = self.covered("--jobs", "2")
        both = self.covered(name="y")
        self.assertLess(first | {"phase SAFE_MODE"}, both)
        self.run_("run", "calm.yaml", "--coverage", "c.json")
        self.assertEqual(self.covered(), both)
        self.write("config/phases.yaml", PHASES.replace(">= CRITICAL", ">= 0.97"))
        self.assertIn("because the config has changed",
                      self.muster("run", "x.yaml", "--coverage", "c.json"))
        self.assertEqual(self.covered(), first)

    def test_cobertura_has_the_same_lines_and_runs_stay_the_same(self):
        self.story(report(0.8))
        hashes = []
        for options in (), ("--cobertura", "c.xml"):
            results = json.loads(self.muster("run", "x.yaml", "--json", "-", *options))
            hashes.append([run["hash"] for run in results[0]["runs"]])
        self.assertEqual(hashes[0], hashes[1])
        root = ET.parse(self.path("c.xml")).getroot()
        lines = {(one.get("filename"), int(line.get("number"))): line.attrib
                 for one in root.iter("class") for line in one.iter("line")}
        self.assertEqual(set(lines), {(r["file"], r["line"]) for r in results[1]["config"]})
        self.assertEqual([lines["config/policies.yaml", n]["hits"] for n in (8, 9, 10)],
                         ["1", "0", "0"])
        self.assertEqual(lines["config/policies.yaml", 9]["condition-coverage"], "33% (1/3)")
        self.assertEqual(int(root.get("lines-covered")),
                         sum(line["hits"] == "1" for line in lines.values()))

    @pytest.mark.ci
    @pytest.mark.needs("musterd", "muster-native")
    def test_real_daemons_cover_the_same(self):
        self.story(report(0.85))
        simulated = self.covered()
        os.remove(self.path("c.json"))
        self.assertEqual(self.covered("--real", "--clock", "virtual"), simulated)

    def missing(self):
        return {r["rule"]: r.get("reason") for r in self.rules() if "covered_by" not in r}

    def test_the_search_saves_what_it_reaches_and_lists_dead_rules(self):
        self.story("{at: 50s, crash: leader, for: 10s}")
        fuzz = "fuzz", "x.yaml", "--runs", "1", "--coverage", "c.json"
        said = self.muster(*fuzz)
        self.assertIn("policies.yaml:12  radio_fault step 4 (restart_radio): never ran (no ", said)
        self.assertEqual(self.missing(), DEAD)
        self.assertEqual(os.listdir(self.path("findings")), [])
        self.muster(*fuzz, "--new-scenarios", "new")
        os.remove(self.path("c.json"))
        self.muster("run", "new", "--coverage", "c.json")
        self.assertEqual(self.missing(), DEAD)
        self.assertIn("saved 0 new", self.muster(*fuzz[:4], "--new-scenarios", "new"))
        self.write("config/policies.yaml", POLICIES.replace(" and severity < 0.6", ""))
        self.muster("run", "new", "--strict")
        self.write("config/policies.yaml", POLICIES.replace(" or restart_radio_failed", ""))
        said = self.muster("run", "new", "--quiet", code=2)
        self.assertRegex(said, r"^FAILED +radio_fault-step-2-if-restart_radio_failed ")

    def test_a_rule_in_the_scenario_is_shared_by_including_it(self):
        self.story("{at: 50s, crash: n1, for: 10s}", config="{thresholds: {failed_components: 4}}")
        self.muster("fuzz", "x.yaml", "--runs", "1", "--new-scenarios", "new")
        self.assertEqual(self.covered(name="new/thresholds-failed_components"),
                         {"thresholds.failed_components"})
        self.assertEqual(self.rules()[0]["file"], "x.yaml")

    def test_a_violation_on_the_way_is_a_finding(self):
        self.write("x.yaml", "version: 2\nduration: 90s\nfuzz: {faults: [pause]}\ncluster:\n"
                   "  nodes: 3\n  config: {thresholds: {retry_failures_1h: 5}}\n  script: |\n"
                   "    always('idle', function(e) return e.event ~= 'action_started', 'x' end)\n")
        self.muster("fuzz", "x.yaml", "--runs", "1")
        said = self.muster("fuzz", "x.yaml", "--runs", "1", "--new-scenarios", "new",
                           "--shrink-time", "0", code=1)
        self.assertRegex(said, r"(?m)^idle +1 time")
        self.assertEqual(os.listdir(self.path("new")), [])
