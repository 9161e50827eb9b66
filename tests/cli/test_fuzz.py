# SPDX-License-Identifier: Apache-2.0
"""`muster fuzz` and `muster run --coverage`: what they find, write, and end with."""

import json
import os
import re
import signal
import subprocess
import time
import unittest

import pytest

from common import PROGRAMS, Case

# A process of trouble.c that says the forbidden word when it is restarted would do; `speak` says
# it always, so that every input fails.
BASE = """version: 2
name: base
seeds: 1..1
duration: 20s
cluster: {process: trouble, nodes: 2, config: {trouble: speak}}
fuzz: {faults: [crash, pause], nodes: [n1], count: 1..3, length: 10ms..1s, until: 10s}
always: [silence]
"""


class Fuzz(Case):
    def setUp(self):
        super().setUp()
        self.write("base.yaml", BASE)

    def listed(self, folder):
        names = os.listdir(self.path(folder)) if os.path.isdir(self.path(folder)) else []
        return sorted(name for name in names if name.endswith(".yaml"))

    def contents(self, folder):
        return {name: self.read(f"{folder}/{name}") for name in self.listed(folder)}

    @pytest.mark.ci
    def test_the_number_of_workers_decides_nothing(self):
        for jobs in "1", "2":
            self.run_("fuzz", "--nodes", "3", "--seeds", "1..700", "--jobs", jobs, "--corpus",
                      "corpus" + jobs, "-o", "found" + jobs, "--coverage", f"c{jobs}.json",
                      "--quiet", program="muster")
        self.assertGreater(len(self.listed("corpus1")), 100)
        self.assertEqual(self.contents("corpus1"), self.contents("corpus2"))
        self.assertEqual(self.contents("found1"), self.contents("found2"))
        self.assertEqual(self.read("c1.json"), self.read("c2.json"))

    def test_faults_that_are_left_out_are_named_with_the_reason(self):
        self.write("two.yaml", "version: 2\nname: two\nduration: 90s\ncluster: {nodes: 2}\n")
        said = self.run_("fuzz", "two.yaml", "--runs", "2", program="muster").stdout
        self.assertRegex(said, r"campaign leaves out .*store_restore.* \(.*consistent_store\)")
        said = self.run_("fuzz", "two.yaml", "--runs", "0", "--left-out", program="muster").stdout
        self.assertRegex(said, r"two leaves out .*twin.* \(they break an assumption")
        self.assertNotIn("store_evict", said)

    @pytest.mark.ci
    def test_assumptions_and_faults_follow_the_sampled_config(self):
        for base in "voters", "store":
            self.write("both.yaml", f"""version: 2
name: both
duration: 60s
cluster: {{nodes: 3, config: {{authority: {base}, lease_ttl: 6s, heartbeat_every: 1s}}}}
fuzz: {{config: {{authority: [voters, store]}}}}
""")
            for seeds in "1..150", "151..300":  # the second campaign mutates stored inputs
                said = self.run_("fuzz", "both.yaml", "--seeds", seeds, "--corpus", base,
                                 program="muster").stdout
                self.assertRegex(said, r"leaves out .*store_restore.* \(under authority: store")
            kinds = {("authority: store" in text, "consistent_store: false" in text,
                      "store: dump" in text) for text in self.contents(base).values()}
            self.assertEqual(kinds - {(False, False, False)},
                             {(True, True, False), (False, False, True)})

    def test_a_stock_config_that_needs_more_nodes_is_refused(self):
        done = self.run_("fuzz", "--nodes", "2", "--stock", "absent-voter", program="muster",
                         code=65)
        self.assertIn("does not work with --nodes 2", done.stderr)

    def test_a_finding_is_a_scenario_that_fails_alike(self):
        done = self.run_("fuzz", "base.yaml", "--runs", "40", "-o", "found", code=1)
        self.assertRegex(done.stdout, r"silence +\d+ times? +.+ run found/silence-\d+\.yaml\n")
        self.assertRegex(done.stdout, r"\n40 runs, .*: 40 failed \(\d+ distinct failures?\)\n")
        self.assertRegex(done.stderr, r"\Amuster: base fails without added faults.*\n"
                                      r"(muster: found a failure of silence, .*\n)+\Z")
        name = self.listed("found")[0]
        text = self.read("found/" + name)
        self.assertTrue(text.startswith("# Fails: silence."), text)
        self.assertIn("# From muster fuzz, seed ", text)
        self.assertEqual(self.run_("lint", "found/" + name).stderr, "")
        again = self.run_("run", "found/" + name, code=1).stdout
        self.assertIn("silence violated at", again)
        self.run_("replay", "found/" + name[:-5] + ".jsonl")

    def test_a_finding_is_made_small_and_kept_once(self):
        self.run_("fuzz", "base.yaml", "--runs", "40", "-o", "small", code=1)
        text, = self.contents("small").values()
        self.assertNotIn("timeline:", text)  # it fails without any fault
        self.run_("fuzz", "base.yaml", "--runs", "40", "-o", "large", "--shrink-time", "0",
                  "--unguided", code=1)
        large = self.contents("large")
        self.assertTrue(any("timeline:" in text for text in large.values()), large)
        for text in large.values():
            self.assertTrue(text.startswith("# Found by muster fuzz: silence\n"), text)

    def test_a_failure_without_faults_is_one_finding_whatever_is_added(self):
        faults = "faults: [crash, stop, pause, slow, partition, link, clock_drift, clock_wall]"
        self.write("many.yaml", re.sub(r"faults: .*?\]", faults, BASE).replace("[n1]", "[n1, n2]"))
        done = self.run_("fuzz", "many.yaml", "--runs", "200", "-o", "found", "--shrink-time", "0",
                         code=1)
        self.assertEqual(len(self.listed("found")), 1)
        self.assertIn("200 failed (1 distinct failure)\n", done.stdout)

    def test_the_number_of_workers_decides_nothing_of_what_is_left(self):
        for jobs in "1", "3":
            os.mkdir(self.path(jobs))
            done = self.run_("fuzz", "base.yaml", "--runs", "20", "-o", "found", "--jobs", jobs,
                             "--quiet", code=1)
            self.assertIn("silence  ", done.stdout)
            os.rename(self.path("found"), self.path(jobs + "/found"))
        self.assertEqual(self.contents("1/found"), self.contents("3/found"))

    def test_crashes_and_runs_that_differ_are_findings_too(self):
        for trouble, code, option in ("crash", 1, ""), ("guess", 3, " --check-determinism"):
            base = BASE.replace("trouble: speak", "trouble: " + trouble)
            self.write("base.yaml", base.replace("always: [silence]\n", ""))
            done = self.run_("fuzz", "base.yaml", "--runs", "130", "-o", trouble, code=code)
            name, = self.listed(trouble)
            self.assertIn(f" run {trouble}/{name}{option}\n", done.stdout)
            self.run_("run", f"{trouble}/{name}", *option.split(), code=code)

    def test_a_scenario_keeps_its_bounds(self):
        self.run_("fuzz", "base.yaml", "--runs", "40", "-o", "found", code=1)
        for text in self.contents("found").values():
            self.assertNotIn("partition:", text)
            self.assertFalse(re.search(r"(crash|pause): (?!n1)", text), text)

    def test_shards_part_the_inputs(self):
        seen = []
        for shard in "1/2", "2/2":
            self.run_("fuzz", "base.yaml", "--seeds", "1..60", "--shard", shard, "-o",
                      "found" + shard[0], code=1)
            seen.append({int(name.split("-")[1][:-5]) % 2
                         for name in self.listed("found" + shard[0])})
        self.assertEqual(seen, [{1}, {0}])

    @pytest.mark.ci
    def test_a_campaign_goes_on_where_it_ended_and_merges(self):
        words = ("fuzz", "--nodes", "3", "-o", "found", "--jobs", "2")
        self.run_(*words, "--corpus", "a", "--runs", "300", program="muster")
        self.assertEqual(self.read("a/next"), "301\n")
        self.run_(*words, "--corpus", "a", "--runs", "100", program="muster")
        self.assertEqual(self.read("a/next"), "401\n")
        done = self.run_(*words, "--corpus", "b", "--merge", "a", "--runs", "0",
                         program="muster")
        self.assertRegex(done.stdout, r"^[1-9]\d* runs, [1-9]")
        self.assertTrue(0 < len(self.listed("b")) <= len(self.listed("a")))
        self.assertTrue(set(self.listed("b")) <= set(self.listed("a")))

    @pytest.mark.ci
    def test_a_broken_file_of_a_corpus_is_left_out(self):
        self.write("c/broken.yaml", "version: 2\nnonsense: true\n")
        words = ("fuzz", "--nodes", "3", "--runs", "10", "--corpus", "c", "-o", "found")
        self.assertEqual(self.run_(*words, program="muster").stderr,
                         "muster: 'c/broken.yaml' is left out: it does not load\n")
        self.write("c/other.yaml", "version: 2\nnonsense: true\n")
        self.assertEqual(self.run_(*words, program="muster").stderr,
                         "muster: 'c/broken.yaml' is left out: it does "
                         "not load; left out in all: 2\n")

    def test_what_shards_have_found_is_merged(self):
        for shard in "1", "2":
            self.run_("fuzz", "base.yaml", "--seeds", "1..20", "--shard", shard + "/2", "-o",
                      f"out/{shard}/found", "--corpus", f"out/{shard}/corpus", code=1)
        found = self.contents("out/1/found")
        done = self.run_("fuzz", "base.yaml", "--runs", "0", "--merge", "out", "-o", "found",
                         code=1)
        self.assertRegex(done.stderr, r"\Amuster: found a failure of silence, .*\n\Z")
        self.assertIn("silence  ", done.stdout)
        merged = self.contents("found")
        self.assertEqual(list(merged), list(found))  # both had the same
        for name, text in merged.items():
            self.assertEqual(text.split("\nversion: ")[0], found[name].split("\nversion: ")[0])

    def test_what_is_merged_and_passes_elsewhere_is_told(self):
        """Who forgets the `--nodes` of a corpus would else hear of nothing."""
        words = ("fuzz", "--runs", "9", "--stock", "none", "-o", "found", "--corpus")
        self.run_(*words, "a", program="muster")
        done = self.run_("fuzz", "--nodes", "5", "--runs", "0", "--merge", "a", program="muster")
        self.assertEqual(done.stderr, "muster: scenarios of another cluster that pass, and are not "
                                      f"kept: {len(self.listed('a'))}\n")

    def test_what_cannot_be_written_is_told_before_the_work(self):
        self.write("c.json", "[1]\n")
        done = self.run_("fuzz", "base.yaml", "--coverage", "c.json", code=65)
        self.assertIn("cannot add to 'c.json'", done.stderr)
        self.assertEqual(done.stdout, "")
        self.assertEqual(self.read("c.json"), "[1]\n")

    @unittest.skipIf(os.geteuid() == 0, "not applicable: root may write anywhere")
    def test_a_folder_that_takes_nothing_is_told_before_the_work(self):
        os.mkdir(self.path("locked"), 0o500)
        for option in "-o", "--corpus":
            done = self.run_("fuzz", "base.yaml", option, "locked", code=74)
            self.assertIn("cannot write into directory 'locked': Permission denied", done.stderr)
            self.assertEqual(done.stdout, "")

    def test_a_property_that_could_not_fail_is_told(self):
        text = """version: 2
name: base
duration: 60s
cluster: {nodes: 3}
fuzz: {faults: [pause]}
always: [blast_radius_kept, voter_waits]
"""
        self.write("idle.yaml", text)
        self.run_("fuzz", "idle.yaml", "--runs", "9", "-o", "found", program="muster", code=2)
        self.write("idle.yaml", text + "lenient: true\n")
        done = self.run_("fuzz", "idle.yaml", "--runs", "9", "-o", "found", program="muster")
        self.assertIn("warning: base: blast_radius_kept was never exercised", done.stderr)
        self.assertRegex(done.stdout, r"base: checked: \w+")
        self.assertNotIn("blast_radius_kept", done.stdout)
        done = self.run_("fuzz", "idle.yaml", "--runs", "9", "-o", "found", "-v", program="muster")
        self.assertRegex(done.stdout, r"exercised each check:.* blast_radius_kept 0")

    @pytest.mark.ci
    def test_an_interrupt_leaves_whole_files(self):
        child = subprocess.Popen([PROGRAMS["muster"], "fuzz", "--time", "60s", "--corpus", "c",
                                  "-o", "found", "--jobs", "2"], cwd=self.dir, text=True,
                                 stdout=subprocess.PIPE, stderr=subprocess.PIPE,
                                 start_new_session=True)
        for _ in range(300):
            time.sleep(0.1)
            if os.path.exists(self.path("c/next")):
                break
        os.killpg(child.pid, signal.SIGINT)
        out, err = child.communicate(timeout=30)
        self.assertEqual(child.returncode, 130, out + err)
        self.assertIn("interrupted after ", out)
        self.assertEqual([n for n in os.listdir(self.path("c")) if n.endswith(".tmp")], [])
        self.run_("lint", "c", program="muster")

    def test_an_interrupt_while_a_finding_is_made_smaller_ends_all(self):
        with subprocess.Popen([PROGRAMS["trouble"], "fuzz", "base.yaml", "--corpus", "c", "-o",
                               "found", "--jobs", "1"], cwd=self.dir, text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.PIPE,
                              start_new_session=True) as child:
            for _ in range(3000):
                time.sleep(0.01)
                if os.path.exists(self.path("c/next")):  # it is saved before shrinking begins
                    break
            os.killpg(child.pid, signal.SIGINT)
            out, err = child.communicate(timeout=30)
        self.assertEqual(child.returncode, 1, out + err)
        self.assertIn("interrupted after ", out)

    def test_whoever_kills_a_campaign_loses_a_moment(self):
        slow = BASE.replace("duration: 20s", "duration: 10h").replace("speak", "calm")
        self.write("slow.yaml", slow.replace("always: [silence]", "eventually: [talk]"))
        with subprocess.Popen([PROGRAMS["trouble"], "fuzz", "slow.yaml", "--corpus", "c", "-o",
                               "found", "--jobs", "2"], cwd=self.dir, stdout=subprocess.DEVNULL,
                              stderr=subprocess.DEVNULL, start_new_session=True) as child:
            for _ in range(3000):
                time.sleep(0.01)
                if os.path.exists(self.path("c/next")):
                    break
            child.kill()
        self.assertLess(int(self.read("c/next")), 257)
        text = self.contents("found").popitem()[1]
        self.assertTrue(text.startswith("# Found by muster fuzz: talk\n"), text)

    def test_time_ends_a_campaign_within_its_window(self):
        """What is left of that is made again by the next campaign on the same corpus."""
        calm = BASE.replace("duration: 20s", "duration: 10h").replace("speak", "calm")
        self.write("slow.yaml", calm.replace("always: [silence]\n", ""))
        words = ("fuzz", "slow.yaml", "--corpus", "c", "-o", "found", "--jobs", "1")
        done = self.run_(*words, "--time", "300ms")
        runs = int(done.stdout.splitlines()[-1].split(" run")[0])
        self.assertLess(runs, 256)
        self.assertEqual(int(self.read("c/next")), runs + 1)

    def test_no_finding_takes_the_place_of_another(self):
        words = ("fuzz", "base.yaml", "--seeds", "1..1", "-o", "found")
        for more in [], ["--shrink-time", "0"]:
            self.run_(*words, *more, code=1)
            first = self.contents("found")
            self.run_(*words, *more, code=1)
            self.assertEqual(self.contents("found"), first)  # the same once more
        self.assertEqual(list(first), ["silence-1-2.yaml", "silence-1.yaml"])
        self.assertTrue(first["silence-1.yaml"].startswith("# Fails: silence."), first)
        self.assertTrue(first["silence-1-2.yaml"].startswith("# Found by muster fuzz"), first)

    def test_wrong_usage(self):
        for words, says in (
                (["--nodes", "257"], "expected 1 to 256"),
                (["--shard", "3/2"], "expected I/N, such as 2/8"),
                (["--shrink-time", "x"], "expected a duration, such as 20s, or 0"),
                (["--time", "0"], "expected a duration"),
                (["--seeds", "9..1"], "expected a range"),
                (["--corpus", "x", "-o", "x"], "must be different directories"),
                (["--stock", "polices"], "'polices' is not a list of built-in configs"),
                (["base.yaml", "--nodes", "3"],
                 "'--nodes' and '--stock' are for runs without a scenario")):
            self.assertIn(says, self.run_("fuzz", *words, code=64, program="muster").stderr)

    def test_a_program_with_a_process_of_its_own_wants_a_scenario(self):
        for words in [], ["--nodes", "3"], ["--stock", "work"]:
            done = self.run_("fuzz", *words, "--runs", "20", code=64)
            self.assertIn("give a scenario with 'cluster: {process: trouble, ", done.stderr)
            self.assertEqual(done.stdout, "")

    def test_a_scenario_without_a_fault_to_draw(self):
        """It would run for hours, and try nothing."""
        for faults in "disk_lost", "target, target_unfenced":
            self.write("none.yaml", "version: 2\nname: none\nduration: 60s\ncluster: {nodes: 3}\n"
                                    f"fuzz: {{faults: [{faults}]}}\n")
            done = self.run_("fuzz", "none.yaml", "--runs", "9", code=65, program="muster")
            self.assertIn("'none.yaml' is left out: none of the faults in its 'fuzz' can be used; ",
                          done.stderr)

    def test_a_scenario_that_does_not_load(self):
        self.write("bad.yaml", "version: 2\nduration: 9s\nfuzz: {faults: [crahs], count: 9..2}\n")
        done = self.run_("fuzz", "bad.yaml", code=65)
        self.assertIn("unknown fault 'crahs', did you mean 'crash'?", done.stderr)
        self.assertIn("'9..2' ends before it begins", done.stderr)


class Coverage(Case):
    def test_cells_add_up_over_runs_whatever_the_jobs(self):
        entry = "timeline:\n  - {at: 3s, for: 1s, crash: n1}\n"
        self.scenario("one", "speak", entry)
        done = self.run_("run", "one.yaml", "--coverage", "c.json", "--json", "r.json")
        self.assertRegex(done.stdout, r"\ncoverage: \d+ cells; ")
        self.assertRegex(done.stdout, r"\ncrash +\d")
        cells = json.loads(self.read("c.json"))
        self.assertEqual(cells["muster_coverage"], 1)
        self.assertEqual(set(cells["cells"]), {"none", "crash"})
        self.assertEqual(json.loads(self.read("r.json"))[-1], cells)
        first = self.read("c.json")
        self.run_("run", "one.yaml", "--coverage", "d.json", "--jobs", "1", "--quiet")
        self.assertEqual(self.read("d.json"), first)
        self.run_("run", "calm.yaml", "--coverage", "c.json", "--quiet")
        self.assertEqual(self.read("c.json"), first)

    def test_the_rules_that_never_fired_are_those_of_the_process(self):
        done = self.run_("run", "calm.yaml", "--coverage", "c.json")
        self.assertIn("\nnever seen: word\n", done.stdout)
        done = self.run_("run", "speak.yaml", "--coverage", "c.json", code=1)
        self.assertNotIn("never seen", done.stdout)
        self.write("ours.yaml", "version: 2\nname: ours\nduration: 1s\ncluster: {nodes: 1}\n")
        done = self.run_("run", "ours.yaml", "--coverage", "c.json", program="muster")
        self.assertNotIn("never seen", done.stdout)

    def test_a_file_that_is_no_coverage_is_kept(self):
        self.write("c.json", "[1]\n")
        done = self.run_("run", "calm.yaml", "--coverage", "c.json", code=65)
        self.assertIn("cannot add to 'c.json'", done.stderr)
        self.assertEqual(self.read("c.json"), "[1]\n")

    def test_it_needs_every_run(self):
        done = self.run_("run", "calm.yaml", "--coverage", "c", "--fail-fast", code=64)
        self.assertIn("'--coverage' needs every run", done.stderr)
