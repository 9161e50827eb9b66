# SPDX-License-Identifier: Apache-2.0
"""What people are used to from other tools: standard input, the runs that failed last time, what CI
servers read, and completion in three shells."""

import json
import os
import re
import shutil
import subprocess
import unittest
import xml.dom.minidom

import pytest

from common import PROGRAMS, Case


class StandardInput(Case):
    def test_a_dash_is_a_scenario(self):
        text = self.read("speak.yaml")
        done = self.run_("run", "-", "--seed", "2", code=1, input=text)
        self.assertIn("FAILED  speak", done.stdout)
        self.assertIn(" run - --seed 2\n", done.stdout)
        self.assertIn("passed  stdin  ", self.run_("run", "-", input=re.sub(
            "name: .*\n", "", self.read("calm.yaml"))).stdout)
        self.assertIn("1 scenario, 0 invalid", self.run_("lint", "-", input=text).stdout)
        self.assertIn("1 config, 0 invalid", self.run_("lint", "-", input="lease_ttl: 15s\n",
                                                       program="muster").stdout)
        done = self.run_("run", "-", code=65, input="version: 2\nnmae: x\n")
        self.assertIn("-:2:1: error: unknown key 'nmae', did you mean 'name'?", done.stderr)
        self.assertIn("# Fails: silence", self.run_("shrink", "-", "-o", "-", input=text).stdout)

    def test_includes_are_looked_for_in_this_folder(self):
        self.write("part.inc.yaml", "tags: [part]\n")
        self.run_("run", "-", "--filter", "part",
                  input=self.read("calm.yaml").replace("tags: [calm]", "include: part.inc.yaml"))

    def test_a_dash_is_a_trace(self):
        self.run_("run", "calm.yaml", "--seeds", "1..2", "--trace-dir", "t")
        text = self.read("t/calm-1.jsonl")
        self.assertIn("identical", self.run_("replay", "-", input=text).stdout)
        self.assertIn("same: ", self.run_("diff", "-", "t/calm-1.jsonl", input=text).stdout)
        self.assertIn("name a file", self.run_("replay", "--step", "-", code=64, input="").stderr)


class LastFailed(Case):
    def setUp(self):
        super().setUp()
        self.cache = {"XDG_CACHE_HOME": self.path("cache")}

    def again(self, *words, code=0, **more):
        """The scenarios and seeds that ran."""
        done = self.run_("run", "--last-failed", "--json", "again.json", *words, code=code,
                         env=self.cache, **more)
        return {s["name"]: [run["seed"] for run in s["runs"]]
                for s in json.loads(self.read("again.json"))}, done

    def first(self, *words, code=0):
        self.run_("run", *words, code=code, env=self.cache)

    def test_only_what_failed_runs_again_until_it_passes(self):
        more = "expect: [{by: 9s, state: {ticks: 77}, of: n1}]\n"
        self.scenario("flaky", "calm", more)
        self.first("calm.yaml", "flaky.yaml", "speak.yaml", "--seeds", "5..7", code=1)
        self.assertEqual(self.again(code=1)[0], {"flaky": [5, 6, 7], "speak": [5, 6, 7]})
        self.first("flaky.yaml", "--seed", "90", code=2)
        self.assertEqual(self.again("flaky.yaml", code=2)[0], {"flaky": [5, 6, 7, 90]})
        self.scenario("flaky", "calm")
        self.first("flaky.yaml", "--seed", "6")
        ran, done = self.again("flaky.yaml")
        self.assertEqual(ran, {"flaky": [5, 7, 90]})
        self.assertIn("seeds 5, 7, 90 of 5..90", done.stdout)
        ran, done = self.again("flaky.yaml")
        self.assertEqual(ran, {"flaky": [1, 2, 3]})
        self.assertIn("none of these scenarios failed last time: all of them run", done.stderr)

    def test_it_works_from_another_folder(self):
        os.mkdir(self.path("sub"))
        os.rename(self.path("speak.yaml"), self.path("sub/speak.yaml"))
        self.first("sub", "--seed", "2", code=1)
        self.assertEqual(self.again(code=1)[0], {"speak": [2]})
        done = subprocess.run([PROGRAMS["trouble"], "run", "--last-failed"], cwd=self.path("sub"),
                              env={**os.environ, **self.cache}, text=True, capture_output=True,
                              check=False)
        self.assertIn("run speak.yaml --seed 2", done.stdout)
        os.mkdir(self.path("other"))
        done = subprocess.run([PROGRAMS["trouble"], "run", "--last-failed"],
                              cwd=self.path("other"), env={**os.environ, **self.cache}, text=True,
                              capture_output=True, check=False)
        self.assertEqual((done.returncode, done.stderr),
                         (64, "muster: no scenario in this directory failed last time; name "
                              "what is to run\n"))

    def test_a_file_that_did_not_load_runs_as_a_whole(self):
        self.write("bad.yaml", "version: 2\nnmae: x\n")
        self.first("bad.yaml", "calm.yaml", code=65)
        self.scenario("bad", "calm")
        self.assertEqual(self.again()[0], {"bad": [1, 2, 3]})
        self.assertEqual(self.read("cache/muster/last-failed"), "")

    def test_what_is_no_scenario_is_forgotten(self):
        self.write("fence.lua", "sleep(1)\n")
        self.write("settings.yaml", "lease_ttl: 15s\n")
        self.first("calm.yaml", "fence.lua", "settings.yaml", code=65)
        self.assertEqual(self.again("calm.yaml", "fence.lua", code=65)[0]["calm"], [1, 2, 3])
        self.first("speak.yaml", "--seed", "2", code=1)
        self.assertEqual(self.again(code=1)[0], {"speak": [2]})
        self.write("cache/muster/last-failed",
                   f"\t{self.path('fence.lua')}\n2\t{self.path('speak.yaml')}\n")
        self.assertEqual(self.again(code=1)[0], {"speak": [2]})

    def test_options_are_remembered(self):
        self.write("lock.lua", "if me == 'n1' or config.ttl < 5000 then leading(true) end "
                               "sleep(99999)\n")
        self.write("other/both.lua", "leading(true) sleep(99999)\n")
        self.write("lock.yaml", "version: 2\nseeds: 1..3\nduration: 10s\nalways: [one_leader]\n"
                                "cluster: {process: lock.lua, nodes: 2, config: {ttl: 20s}}\n")
        self.write("soon.yaml", "ttl: 1s\n")
        for options, shown in ((["--with", "ttl=1s"], "--with ttl=1s"),
                               (["--with", "soon.yaml"], "--with soon.yaml"),
                               (["--process", "other/both.lua"], "--process other/both.lua")):
            self.first("lock.yaml", "--seed", "2", *options, code=1)
            ran, done = self.again(code=1)
            self.assertEqual(list(ran.values()), [[2]])
            self.assertIn(f"run lock.yaml --seed 2 {shown}\n", done.stdout)
        self.first("lock.yaml", "--with", "ttl=20s")
        self.assertEqual(len(self.again(code=1)[0]), 1, "other options: the failure stays")
        ran, done = self.again("--with", "ttl=20s", "--process", "lock.lua")
        self.assertEqual(ran, {"lock with ttl=20s": [2]})
        self.first("lock.yaml", "--with", "ttl=1s", "--with", "ttl=20s", code=1)
        self.assertEqual(len(self.again(code=1)[0]), 1, "a comparison leaves the list alone")
        self.assertIn("leave '--last-failed' out", self.run_(
            "run", "--last-failed", "--with", "a=1", "--with", "a=2", code=64).stderr)

    def test_a_name_is_looked_for_among_all_scenarios(self):
        self.first("speak.yaml", "--seed", "2", code=1)
        ran, done = self.again(".", "-k", "cal")
        self.assertEqual(ran, {"calm": [1, 2, 3]})
        self.assertIn("none of these scenarios failed last time: all of them run", done.stderr)
        self.assertEqual(self.again(".", "-k", "spea", code=1)[0], {"speak": [2]})
        for words, said in ((["-k", "cal"], "no such scenario in this directory failed last time"),
                            ([".", "-k", "none"], "no scenario has 'none' in its name or path\n")):
            done = self.run_("run", "--last-failed", *words, code=64, env=self.cache)
            self.assertIn(said, done.stderr)

    def test_runs_at_the_same_time_forget_nothing(self):
        runs = []
        for i in range(12):
            self.scenario(f"s{i}", "speak", "always: [silence]\n")
            runs.append(subprocess.Popen(
                [PROGRAMS["trouble"], "run", f"s{i}.yaml", "--seed", "1", "-qj1"], cwd=self.dir,
                env={**os.environ, **self.cache}, stdout=subprocess.DEVNULL))
        self.assertEqual({run.wait() for run in runs}, {1})
        self.assertEqual(len(self.again(code=1)[0]), 12)

    def test_a_cache_that_cannot_be_written_disturbs_nobody(self):
        self.write("cache", "a file")
        self.first("speak.yaml", code=1)
        self.run_("run", "speak.yaml", code=1, env={"XDG_CACHE_HOME": "", "HOME": ""})
        self.assertEqual(self.again("speak.yaml", code=1)[0], {"speak": [1, 2, 3]})


# What the schema of Jenkins' xUnit plugin allows: elements, their attributes (those with ! are
# required) and what they contain.
SCHEMA = {
    "testsuites": ("name time tests failures errors", {"testsuite"}),
    "testsuite": ("name! tests! failures! errors! group time skipped timestamp hostname id package "
                  "file log url", {"testsuite", "properties", "testcase", "system-out",
                                   "system-err"}),
    "testcase": ("name! time classname group", {"skipped", "error", "failure", "system-out",
                                                "system-err"}),
    "skipped": ("type message", {"#text"}),
    "error": ("type message", {"#text"}),
    "failure": ("type message", {"#text"}),
}


class Reports(Case):
    def check(self, node):
        words, children = SCHEMA[node.nodeName]
        allowed = {word.rstrip("!") for word in words.split()}
        self.assertLessEqual(set(node.attributes.keys()), allowed, node.nodeName)
        for word in words.split():
            self.assertTrue(not word.endswith("!") or node.hasAttribute(word[:-1]), node.toxml())
        if node.hasAttribute("time"):
            self.assertRegex(node.getAttribute("time"), r"^\d+\.\d{3}$")
        for child in node.childNodes:
            if child.nodeName != "#text" or child.data.strip():
                self.assertIn(child.nodeName, children)
            if child.nodeName != "#text":
                self.check(child)

    def test_junit_keeps_the_schema_of_jenkins(self):
        self.write("bad.yaml", "version: 2\nnmae: x\n")
        for more in ([], ["--fail-fast"]):
            self.run_("run", "calm.yaml", "speak.yaml", "crash.yaml", "guess.yaml", "bad.yaml",
                      "--junit", "j.xml", *more, code=65)
            self.check(xml.dom.minidom.parse(self.path("j.xml")).documentElement)
        self.run_("run", "calm.yaml", "--junit", "j.xml", "--junit-files")
        self.assertEqual(self.read("j.xml").count('file="calm.yaml"'), 3)
        self.assertIn("needs '--junit FILE'",
                      self.run_("run", "calm.yaml", "--junit-files", code=64).stderr)

    def annotations(self, *words, code):
        text = self.run_("run", *words, "--github", code=code).stdout
        return re.findall("(?m)^::error file=(.*?),line=(\\d+)(?:,col=\\d+)?,title=(.*?)::(.*)$",
                          text)

    def test_github_shows_every_error_at_its_line(self):
        self.write("bad.yaml", "version: 2\nnmae: x\nduration: 5x\nseeds: 9..1\n")
        self.assertEqual([found[:3] for found in self.annotations("./bad.yaml", code=65)],
                         [("bad.yaml", line, "invalid scenario") for line in "234"])

    def test_github_shows_every_way_to_fail_once(self):
        self.scenario("both", "speak", "always: [silence]\nexpect:\n"
                                       "  - {by: 2s, state: {ticks: 77}, of: n1}\n")
        found = self.annotations("speak.yaml", "both.yaml", "--seeds", "1..9", code=1)
        self.assertEqual([one[:3] for one in found], [("speak.yaml", "8", "silence"),
                                                      ("both.yaml", "10", "expect")])
        self.assertIn("speak, seed 1 (and 8 more seeds): n1 spoke", found[0][3])


class Completion(Case):
    def script(self, shell):
        os.symlink(PROGRAMS["muster"], self.path("muster"))
        self.write("c", self.run_("completion", shell, program="muster").stdout)

    def shell(self, *words):
        if not shutil.which(words[0]):
            self.skipTest(f"no {words[0]} here")
        done = subprocess.run(words, cwd=self.dir, text=True, capture_output=True, check=False,
                              env={**os.environ, "PATH": f"{self.dir}:{os.environ['PATH']}",
                                   "HOME": self.dir})
        self.assertEqual(done.stderr, "")
        return done.stdout.split("\n")

    def test_bash(self):
        self.script("bash")
        for line, wanted in (("muster ru", ["run"]), ("muster run --see", ["--seed", "--seeds"]),
                             ("muster schema ", ["scenario", "config"]),
                             ("muster help fu", ["fuzz"]), ("muster run x.ya", []),
                             ("muster explain one_valid", ["one_valid_lease"])):
            words = line.split(" ")
            found = self.shell("bash", "-c", f"source ./c; COMP_WORDS=({' '.join(words[:-1])} "
                               f"'{words[-1]}'); COMP_CWORD={len(words) - 1}; _muster; "
                               "printf '%s\\n' \"${COMPREPLY[@]}\"")
            self.assertEqual([word for word in found if word], wanted, line)

    @pytest.mark.ci
    def test_fish(self):
        self.script("fish")
        for line, wanted in (("muster ru", "run\trun scenarios"),
                             ("muster run -", "-j\tuse N worker"),
                             ("muster explain one_valid", "one_valid_lease"),
                             ("muster completion ", "zsh")):
            found = "\n".join(self.shell("fish", "-c", f"source ./c; complete -C '{line}'"))
            self.assertIn(wanted, found, line)

    @pytest.mark.ci
    def test_zsh(self):
        self.script("zsh")
        found = self.shell("zsh", "-f", "-c", "compdef() { }; _arguments() { print -rl -- $@ }; "
                           "source ./c; words=(muster run --se); CURRENT=3; _muster")
        self.assertIn("--seed[run this seed only]:N: ", found)
        self.assertIn("(-j --jobs)--jobs[use N workers, with the same output in virtual time "
                      r"\[CPUs, up to 16; more in real time\]]:N: ", found)
        self.assertIn("*:file:_files", found)

    def test_other_shells(self):
        self.assertIn("expected bash, zsh or fish", self.run_("completion", "tcsh", code=64).stderr)


class Version(unittest.TestCase):
    def test_both_ways(self):
        said = {subprocess.run([PROGRAMS["muster"], word], text=True, capture_output=True,
                               check=True).stdout for word in ("version", "--version")}
        self.assertEqual(len(said), 1)
