# SPDX-License-Identifier: Apache-2.0
"""No shard loses a result: in a restart, in the merge, or in the documented recipes."""

import json
import os
import shlex
import signal
import subprocess
from pathlib import Path

from common import PROGRAMS, Case
from real_case import wait_for

RECIPES = Path(__file__).parents[2] / "examples/shards"


def shard(number, scenario, *options):
    return ("fuzz", scenario + ".yaml", "-j1", "--shard", f"{number}/4", "--json", "r.json",
            "--corpus", f"out/{number}/corpus", "-o", f"out/{number}/found", *options)


class Shards(Case):
    def state(self, number):
        path = Path(self.path(f"out/{number}/found/shard-{number}-of-4.txt"))
        lines = path.read_text().splitlines() if path.exists() else []
        return {name: int(value) for name, value, *more in map(str.split, lines) if not more}

    def edit_state(self, number, **changes):
        self.write(f"out/{number}/found/shard-{number}-of-4.txt", "".join(
            f"{name} {value}\r\n" for name, value in (self.state(number) | changes).items()))

    def report(self):
        return json.loads(self.read("r.json"))

    def merge(self, scenario, code, *options):
        return self.run_("fuzz", scenario + ".yaml", "-j1", "--runs", "0", "--merge", "out",
                         "--json", "r.json", *options, code=code)

    def test_a_finding_survives_eviction_and_stays_one_file(self):
        for number, how in enumerate((signal.SIGTERM, signal.SIGKILL), 1):
            words = shard(number, "speak", "--runs", "1000000")
            with subprocess.Popen([PROGRAMS["trouble"], *words], cwd=self.dir) as child:
                wait_for(lambda: self.state(number).get("finding_code"))
                child.send_signal(how)
            before = self.state(number)
            self.assertEqual((before["finished"], before["spent_runs"]), (0, before["runs"]))
            self.edit_state(number, spent_runs=1000000)
            self.assertIn("resumes after", self.run_(*words, code=1).stderr)
            self.assertEqual(self.report()["runs"], 0)
            finding, = Path(self.dir).glob(f"out/{number}/found/*.yaml")
            self.assertTrue(finding.read_text().startswith("# Fails: silence"))

    def test_only_an_unfinished_shard_gets_the_rest_of_its_budget(self):
        words = shard(2, "calm", "--runs", "9", "--time", "1h", "--cpu-time", "1h")
        self.run_(*words)
        hour = 3600 * 10**9
        for spent, runs in (({"spent_runs": 6}, 3), ({"spent_ns": hour}, 0),
                            ({"spent_cpu_ns": hour}, 0), ({"finished": 1, "spent_runs": 6}, 9)):
            self.edit_state(2, **{"finished": 0, "spent_runs": 0, "spent_ns": 0} | spent)
            self.run_(*words)
            self.assertEqual(self.report()["runs"], runs, spent)
        self.assertEqual(self.state(2)["runs"], 21)

    def test_every_shard_checks_determinism_and_the_merge_keeps_it(self):
        for number in 2, 3:
            self.run_(*shard(number, "guess", "--runs", "1"), code=3)
        self.assertNotIn("passes here", self.merge("guess", 3).stderr)
        self.scenario("guess", "calm")  # stands for a difference that is rare
        self.assertIn("passes here, but a shard has seen it fail", self.merge("guess", 3).stderr)

    def test_a_finding_counts_although_it_passes_or_does_not_load_in_the_merge(self):
        self.run_(*shard(1, "speak", "--runs", "1", "--shrink-time", "0"), code=1)
        done = self.merge("speak", 2, "--known", "out/1/found")
        self.assertIn("no finding, but FAILED: shards 2/4 to 4/4 are missing", done.stdout)
        self.scenario("speak", "calm")
        self.assertIn("not repeatable", self.merge("speak", 1).stdout)
        self.write("out/1/found/silence-1.yaml", "version: 2\nduration: never\n")
        self.assertIn("shard 1/4 failed with exit code 1", self.merge("speak", 1).stdout)

    def test_the_merge_names_a_shard_whose_findings_are_gone(self):
        words = shard(1, "speak", "--runs", "1", "--shrink-time", "0")
        self.run_(*words, code=1)
        self.assertNotIn("had findings", self.merge("speak", 1).stdout)
        os.remove(self.path("out/1/found/silence-1.yaml"))
        self.scenario("speak", "calm")
        self.assertIn("shard 1/4 had findings, but 'out/1/found' has none",
                      self.merge("speak", 2).stdout)
        self.run_(*words)
        self.assertNotIn("had findings", self.merge("speak", 2).stdout)

    def test_the_merge_totals_the_shards_and_names_incomplete_ones(self):
        for number in 1, 2:
            self.run_(*shard(number, "calm", "--runs", "5"))
        self.edit_state(2, finished=0)
        done = self.merge("calm", 2, "--merge", "./out/1")
        self.assertIn("shard 2/4 is unfinished after 5 runs", done.stdout)
        self.assertIn("shards 3/4 to 4/4 are missing", done.stdout)
        self.assertRegex(done.stdout, r"merged 2 shards \(1 finished\): 10 runs, \d+ coverage")
        self.assertIn("10 runs, 3m20s simulated", done.stdout)
        self.assertEqual(self.report()["runs"], 10)
        self.assertEqual([one["finished"] for one in self.report()["shards"]], [True, False])
        self.edit_state(1, exit_code=65)
        self.merge("calm", 65)
        self.edit_state(1, shard=9)
        self.assertRegex(self.merge("calm", 2).stdout, "is damaged.*\n.*shard 1/4 is missing")

    def test_a_merge_does_not_pass_for_what_was_not_tested(self):
        os.mkdir(self.path("out"))
        self.assertIn("there are no shards", self.merge("calm", 2).stdout)
        self.run_(*shard(1, "calm", "--runs", "1"))
        self.assertNotIn("other scenarios", self.merge("calm", 2).stderr)
        self.assertIn("shard 1/4 fuzzed other scenarios", self.merge("speak", 2).stderr)
        self.write("bad.yaml", "version: 2\nduration: never\n")
        self.run_(*shard(1, "bad"), code=65)
        self.merge("calm", 65)

    def test_the_slurm_script_reports_what_an_earlier_attempt_found(self):
        script = (RECIPES / "shard.sh").read_text()
        script = script.replace("exec muster", shlex.quote(PROGRAMS["trouble"]))
        script = script.replace("--nodes 3", "speak.yaml").replace("--time 8h", '"$@"')
        for runs in "1", "0":
            done = subprocess.run(["sh", "-c", script, "sh", "--runs", runs], cwd=self.dir,
                                  env={**os.environ, "SLURM_ARRAY_TASK_ID": "2"})
            self.assertEqual(done.returncode, 1)

    def test_kubernetes_retries_an_eviction_whatever_its_exit_code(self):
        self.assertRegex((RECIPES / "kubernetes-job.yaml").read_text(),
                         r"rules:\s+- action: Ignore.*\s+onPodConditions: .*DisruptionTarget")

    def test_a_shard_that_is_bound_to_one_cpu_has_one_worker(self):
        words = ["taskset", "-c", str(min(os.sched_getaffinity(0))), PROGRAMS["trouble"], "fuzz",
                 "calm.yaml", "--corpus", "c"]
        with subprocess.Popen(words, cwd=self.dir) as child:
            wait_for(lambda: os.path.exists(self.path("c/next")))
            child.send_signal(signal.SIGSTOP)
            workers = Path(f"/proc/{child.pid}/task/{child.pid}/children").read_text().split()
            child.kill()
        self.assertLessEqual(len(workers), 1)
