# SPDX-License-Identifier: Apache-2.0
"""Configs beside scenarios: lint of each kind, configs in several files, schemas, a new file."""

import json
import os

from common import Case, call

POLICIES = """recovery_policies:
  power_fault:
    escalation_chain: [{action: reduce_power_load, condition: "severity >= 0.7"}]
"""
PHASES = """phases:
  LAUNCH: {forbidden_actions: [POWER_LOAD_BALANCING]}
  SAFE_MODE: {}
"""
SCENARIO = """version: 2
duration: 60s
env: {PHASES: phases.yaml}
cluster: {nodes: 3, config: {include: [policies.yaml, "${PHASES}"], poll_interval: 5}}
"""


class Configs(Case):
    def muster(self, *words, code=0):
        done = call(*words, cwd=self.dir, program="muster")
        self.assertEqual(done.returncode, code, done.stderr)
        return done

    def test_lint_tells_each_kind_by_its_keys(self):
        self.write("policies.yaml", POLICIES)
        self.write("phases.json", json.dumps({"phases": {"SAFE_MODE": {}}}))
        self.write("s.yaml", "version: 2\nduration: 5s\n")
        self.write("m.yaml", "node: n1\nmembers: [n1]\nlease_ttl: 20s\nhealth: {file: h}\n")
        done = self.muster("lint", "policies.yaml", "phases.json")
        self.assertEqual(done.stdout, "2 configs, 0 invalid\n")
        self.assertEqual(done.stderr, "")
        done = self.muster("lint", "s.yaml", "m.yaml")
        self.assertEqual(done.stdout, "1 scenario, 1 config, 0 invalid\n")
        self.assertIn("m.yaml: note: files, programs and Redis are checked by "
                      "'musterd --config "
                      "m.yaml --check'", done.stderr)

    def test_lint_looks_into_the_sections_of_the_daemon(self):
        self.write("m.yaml", "node: n1\nmembers: [n1]\nlog: {level: loud}\n"
                             "store: {port: banana, pasword: sesame, tls: {ca_fil: ca.pem}}\n")
        done = self.muster("lint", "m.yaml", code=65)
        for place in "3:14", "4:15", "4:23", "4:46":
            self.assertIn(f"m.yaml:{place}: error: ", done.stderr)

    def lint_daemon(self, text, code):
        self.write("m.yaml", f"node: n1\nmembers: [n1]\nstate: s\nhealth: {{file: h}}\n{text}\n")
        return self.muster("lint", "m.yaml", code=code).stderr

    def test_lint_refuses_what_the_daemon_refuses(self):
        for text in ("store: banana", "store: {host: a, port: banana}", "store: {host: a, path: b}",
                     "store: {addresses: ['a:0']}", "api: {listen: nowhere}", "voters: 2",
                     "actions: {nothing: [a]}", "recording: {path: r, max_size: 1}"):
            self.assertRegex(self.lint_daemon(text, 65), r"m.yaml:5:\d+: error: ")
        self.assertIn("warning: 'store' is missing", self.lint_daemon("", 0))

    def test_errors_show_no_password(self):
        for store in ('"${UNSET:rediss://me:S3cret@a:1/0}"', "redis://:S3cret" + "x" * 80 + "@a",
                      "{host: 'redis://S3cret@a'}", "{addresses: ['me:S3cret@a']}",
                      "{path: 'unix://:S3cret@/a'}", "redis://a?password=S3cret",
                      "{host: a, password: S3cret, datbase: 1}", "{host: a, pasword: S3cret}",
                      "{host: a, password:S3cret}", "{host: a, password S3cret}",
                      "{host: a, password: x,S3cret}", "{password: 'x, y: S3cret'}",
                      '{"password":"S3cret"}', "{password: *S3cret}", "{password: !S3cret }",
                      '{password: "S3cret}', '{password: "${UNSET_WORD:-S3cret}"}',
                      "\n  password:\n    @S3cret", "\n  password: a: S3cret",
                      "\n  password:\n  S3cret\n  host: a", "\n  password: >-\nS3cret\n",
                      "{password: " + "S3cret" * 40 + ", datbase: 1}"):
            self.assertNotIn("S3cret", self.lint_daemon(f"store: {store}", 65))

    def test_masking_keeps_the_rest_of_the_error(self):
        self.assertIn("unknown key 'datbase', did you mean 'database'?\n"
                      "store: {host: a, password: ***, datbase: 1}\n"
                      "                                ^\n",
                      self.lint_daemon("store: {host: a, password: S3cret, datbase: 1}", 65))
        for text in ('store: {password: "${UNSET_WORD}"}', "store: {password_file: p}",
                     "store: redis://a:6379/0"):
            self.assertNotIn("***", self.lint_daemon(text, 65))

    def test_shell_style_default_keeps_its_value_and_gets_a_warning(self):
        self.assertRegex(self.lint_daemon("cluster: ${UNSET_NAME:-prod}", 0),
                         r"m.yaml:5:10: warning: .* is '-prod'; .* write '\$\{UNSET_NAME:prod\}'")
        self.assertIn("not '-x'", self.lint_daemon("store: ${UNSET_NAME:-x}", 65))
        self.assertNotIn("shell", self.lint_daemon("cluster: ${UNSET_NAME:prod}", 0))

    def test_lint_prints_the_times_that_follow_from_lease_ttl(self):
        self.write("c.yaml", "lease_ttl: 30s\n")
        self.write("s.yaml", "version: 2\nduration: 5s\ncluster: {config: {poll_every: 1s}, "
                             "configs: {longer: {lease_ttl: 60s}}}\n")
        lines = self.muster("lint", "-v", "c.yaml", "s.yaml").stdout.splitlines()
        self.assertIn("c.yaml: lease_ttl 30s, renew_every 6s, renew_deadline 20s, request_timeout "
                      "2s, poll_every 3s, ", lines[0])
        self.assertIn("s.yaml: lease_ttl 15s, renew_every 3s, renew_deadline 10s, request_timeout "
                      "1s, poll_every 1s, ", lines[1])
        self.assertIn("s.yaml: longer: lease_ttl 60s, renew_every 12s, renew_deadline 40s, "
                      "request_timeout 4s, poll_every 1s, ", lines[2])
        self.assertEqual(lines[3:], ["1 scenario, 1 config, 0 invalid"])

    def test_lint_tells_everything_that_is_wrong_with_a_config(self):
        self.write("bad.yaml", POLICIES.replace(">= 0.7", ">= HIHG") + "poll_intervall: 5\n")
        done = self.muster("lint", "bad.yaml", code=65)
        self.assertEqual(done.stdout, "1 config, 1 invalid\n")
        self.assertIn("bad.yaml:3:76: error: unknown name 'HIHG', did you mean 'HIGH'?",
                      done.stderr)
        self.assertIn("bad.yaml:4:1: error: unknown key 'poll_intervall', did you mean "
                      "'poll_interval'?", done.stderr)

    def test_lint_follows_includes_and_the_environment(self):
        self.write("policies.yaml", POLICIES)
        self.write("all.yaml", "include: policies.yaml\npoll_interval: ${MUSTER_TEST_POLL}\n")
        self.muster("lint", "all.yaml", code=65)
        done = call("lint", "all.yaml", cwd=self.dir, program="muster",
                    env={"MUSTER_TEST_POLL": "7"})
        self.assertEqual(done.returncode, 0, done.stderr)
        os.remove(self.path("policies.yaml"))
        done = call("lint", "all.yaml", cwd=self.dir, program="muster",
                    env={"MUSTER_TEST_POLL": "7"})
        self.assertEqual(done.returncode, 74, done.stderr)
        self.assertIn("cannot read 'policies.yaml': No such file or directory", done.stderr)

    def test_scenario_includes_configs_and_its_trace_needs_no_files(self):
        self.write("d/policies.yaml", POLICIES)
        self.write("d/phases.yaml", PHASES)
        self.write("d/s.yaml", SCENARIO)
        self.muster("run", "d/s.yaml", "--trace-dir", "t")
        for name in ("policies", "phases", "s"):
            os.remove(self.path(f"d/{name}.yaml"))
        done = self.muster("replay", "t/s-1.jsonl")
        self.assertIn("identical", done.stdout)

    def test_scenario_with_more_healthy_members_than_there_are_is_refused(self):
        self.write("s.yaml", "version: 2\nduration: 5s\ncluster:\n  nodes: 3\n  config:\n"
                   "    orchestrator: enhanced\n    blast_radius: {min_healthy: 4}\n")
        done = self.muster("lint", "s.yaml", code=65)
        self.assertIn("s.yaml:7:33: error: 'min_healthy' asks for 4 healthy members, the cluster "
                      "has 3", done.stderr)

    def test_schema_is_json_or_a_page(self):
        for kind in ("scenario", "config"):
            schema = json.loads(self.muster("schema", kind).stdout)
            self.assertEqual(schema["$schema"], "http://json-schema.org/draft-07/schema#")
            self.assertIn("| `", self.muster("schema", "--markdown", kind).stdout)
        done = self.muster("schema", "scenari", code=64)
        self.assertIn("no schema for 'scenari', did you mean 'scenario'?", done.stderr)
        done = self.muster("schema", "x", code=64)
        self.assertIn("no schema for 'x'; expected 'scenario' or 'config'", done.stderr)
        self.muster("schema", code=64)

    def test_new_scenario_passes_lint_and_run(self):
        done = self.muster("new")
        self.assertEqual(done.stdout, "created scenario.yaml; 'muster run scenario.yaml' runs "
                         "it\n")
        done = self.muster("lint", "scenario.yaml")
        self.assertEqual((done.stdout, done.stderr), ("1 scenario, 0 invalid\n", ""))
        self.assertIn("1 passed", self.muster("run", "scenario.yaml").stdout)
        self.assertEqual(self.muster("new", "-").stdout, self.read("scenario.yaml"))

    def test_new_leaves_alone_what_is_there(self):
        self.write("mine.yaml", "mine")
        done = self.muster("new", "mine.yaml", code=74)
        self.assertIn("cannot create 'mine.yaml': File exists", done.stderr)
        self.assertEqual(self.read("mine.yaml"), "mine")
        self.muster("new", "a", "b", code=64)
        self.muster("new", "none/such.yaml", code=74)
