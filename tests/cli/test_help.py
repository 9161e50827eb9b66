# SPDX-License-Identifier: Apache-2.0
"""Help, wrong usage, and the tables that can be listed."""

import os
import re
import shlex
import subprocess

import pytest

from common import PROGRAMS, Case


class Help(Case):
    def test_help_goes_to_standard_output(self):
        for words in (["--help"], ["-h"], ["help"]):
            done = self.run_(*words)
            self.assertIn("usage: muster COMMAND", done.stdout)
            self.assertIn("74 I/O failed", done.stdout)
            self.assertEqual(done.stderr, "")

    def test_every_command_has_help(self):
        for command in ("run", "replay", "diff", "lint", "list", "explain", "fuzz"):
            for words in (["help", command], [command, "--help"], [command, "-h"]):
                self.assertIn(f"usage: muster {command} ", self.run_(*words).stdout)

    def test_every_command_has_two_valid_examples(self):
        for command in re.findall(r"(?m)^  ([a-z]+) ", self.run_("help", program="muster").stdout):
            options, text = self.run_("help", command, program="muster").stdout.split("examples:")
            examples = re.findall(rf"(?m)^  muster ({command}\b[^>\n]*)", text)
            self.assertEqual(len(examples), 2, command)
            for example in examples:
                for option in re.findall(r" (--?\w[\w-]*)", example.split(" -- ")[0]):
                    self.assertRegex(options, f" {option}[ ,]")
                if command not in ("test", "new", "redis"):  # these would start programs
                    done = subprocess.run([PROGRAMS["muster"], *shlex.split(example)], text=True,
                                          cwd=self.dir, capture_output=True, check=False,
                                          env={**os.environ, "XDG_CACHE_HOME": self.dir})
                    self.assertTrue(done.returncode == 0 or "No such file" in done.stderr,
                                    f"{example}: {done.stderr}")

    def test_help_of_run_names_every_option(self):
        text = self.run_("help", "run").stdout
        for option in ("--seed N", "--seeds A..B", "--jobs N", "--filter TAG", "--fail-fast",
                       "--max-events N", "--junit FILE", "--json FILE", "--trace-dir DIR",
                       "--trace-failures",
                       "--check-determinism", "--quiet", "--no-color", "--github",
                       "--coverage FILE"):
            self.assertIn(option, text)

    def test_every_line_of_help_fits_80_columns(self):
        commands = re.findall(r"(?m)^  (\w+) ", self.run_("help", program="muster").stdout)
        self.assertGreater(len(commands), 10)
        for command in [[], *([name] for name in commands)]:
            for line in self.run_("help", *command, program="muster").stdout.splitlines():
                self.assertLessEqual(len(line), 80, line)

    def test_help_starts_with_what_most_people_need(self):
        commands = re.findall(r"(?m)^  ([a-z]+) ", self.run_("help", program="muster").stdout)
        self.assertEqual(commands[:4], ["test", "new", "fuzz", "run"])
        self.assertEqual(len(commands), len(set(commands)))
        common, more = self.run_("help", "fuzz").stdout.split("\nbudget:")
        self.assertIn("--fail-fast", common)
        self.assertNotIn("--fail-fast", more.split("examples:")[0])
        self.assertIn("--stock", more)

    def test_long_lists_of_options_are_grouped_by_topic(self):
        for command in "run", "fuzz":
            text = self.run_("help", command).stdout
            self.assertRegex(text, r"\noverrides:\n +--with ")
            self.assertNotRegex(text, "more options")

    def test_an_option_means_the_same_in_every_command(self):
        text = self.run_("help", "--all", program="muster").stdout
        self.assertEqual(set(re.findall(r"(?m)^ +--time (\w+)", text)), {"T"})
        self.assertEqual(set(re.findall(r"(?m)^ +-o\b(.{10})", text)), {", --output"})

    def test_a_search_refuses_real_time(self):
        self.assertIn("'noon' for '--clock'",
                      self.run_("run", "calm.yaml", "--clock", "noon", code=64).stderr)
        for command in "fuzz", "shrink":
            self.assertIn("use '--clock virtual'",
                          self.run_(command, "calm.yaml", "--clock", "real", code=64).stderr)

    def test_older_names_of_keys_merge_with_the_current_ones(self):
        start, change = "version: 2\nname: x\nduration: 20s\n", "[{at: 1s, seed: 7}]\n"
        self.write("plain.yaml", start)
        self.write("old.yaml", f"{start}defends: the old text\nluck: {change}")
        self.write("new.yaml", f"{start}description: the new text\nschedule: {change}")
        self.write("over.yaml", f"{start}include: old.yaml\nschedule: []\n")
        self.assertEqual(self.hashes("old.yaml"), self.hashes("new.yaml"))
        self.assertNotEqual(self.hashes("new.yaml"), self.hashes("plain.yaml"))
        self.assertEqual(self.hashes("over.yaml"), self.hashes("plain.yaml"))
        for name in "old", "new":
            self.assertIn(f"the {name} text", self.run_("list", f"{name}.yaml").stdout)
        self.write("both.yaml", f"{start}luck: {change}schedule: {change}")
        self.assertIn("'luck' is an older name", self.run_("lint", "both.yaml", code=65).stderr)

    def test_letters_stand_for_options(self):
        whole = self.hashes("calm.yaml", "--seeds", "1..4", "--jobs", "2")
        for words in (["-j2"], ["-j", "2"], ["-j=2"], ["-qj2"], ["-qvj2"], ["-vq", "-kCALM"],
                      ["-k", "alm.y"], ["-kcalm", "-knobody"]):
            self.assertEqual(self.hashes("calm.yaml", "speak.yaml", "--seeds", "1..4", *words,
                                         "-kcalm"), whole, words)

    def test_version(self):
        self.assertRegex(self.run_("--version").stdout, r"^muster \d+\.\d+\.\d+\n$")


class Usage(Case):
    def wrong(self, *words, says):
        done = self.run_(*words, code=64)
        self.assertIn(says, done.stderr)
        self.assertEqual(done.stdout, "")

    def test_no_command(self):
        self.wrong(says="usage: muster COMMAND")

    def test_unknown_command_gets_a_suggestion(self):
        self.wrong("rnu", says="muster: unknown command 'rnu', did you mean 'run'?")
        self.wrong("frobnicate", says="unknown command 'frobnicate'; 'muster help' lists them")
        self.wrong("help", "frobnicate", says="unknown command 'frobnicate'")

    def test_unknown_option_gets_a_suggestion(self):
        self.wrong("run", "calm.yaml", "--sede", "1",
                   says="muster run: unknown option '--sede', did you mean '--seed'?\n"
                        "try 'muster help run'")
        self.wrong("diff", "--color", "a", "b", says="unknown option '--color'")

    def test_options_of_later_versions_are_unknown(self):
        self.wrong("run", "calm.yaml", "--pdf", "x.pdf", says="unknown option '--pdf'")

    def test_values(self):
        for words, says in (
                (["--seed", "x"], "invalid value 'x' for '--seed': expected a number, such as 7"),
                (["--seed", "-1"], "invalid value '-1' for '--seed'"),
                (["--seed", "18446744073709551616"], "invalid value"),
                (["--seeds", "5..2"],
                 "invalid value '5..2' for '--seeds': expected a range, such as 1..200"),
                (["--seeds", "1..99999999999"], "at most 10,000,000 seeds"),
                (["--seed", "1", "--seeds", "1..2"], "give '--seed' or '--seeds', and only once"),
                (["--jobs", "0"], "invalid value '0' for '--jobs': expected 1 to 256"),
                (["--max-events", "0"], "invalid value '0' for '--max-events'"),
                (["--seed"], "option '--seed' needs a value: --seed N"),
                (["--quiet=yes"], "option '--quiet' takes no value"),
                (["-q=yes"], "option '-q' takes no value"),
                (["-j"], "option '-j' needs a value: -j N"),
                (["-jx"], "invalid value 'x' for '--jobs': expected 1 to 256"),
                (["-qx"], "unknown option '-qx'"),
                (["-seed", "1"], "unknown option '-seed', did you mean '--seed'?")):
            self.wrong("run", "calm.yaml", *words, says=says)

    def test_operands(self):
        self.wrong("run", says="no scenario given: name a file or a directory")
        self.wrong("lint", says="no file given: name a scenario, a config or a directory")
        self.wrong("replay", says="no trace given")
        self.wrong("diff", "one", says="missing operand: TRACE TRACE")
        self.wrong("diff", "one", "two", "three", says="one operand too many: 'three'")
        self.wrong("explain", says="missing operand: PROPERTY|FAULT")
        self.wrong("replay", "t", "--from", "soon", says="invalid value 'soon' for '--from'")

    def test_a_folder_without_scenarios(self):
        os.mkdir(self.path("empty"))
        self.write("empty/part.inc.yaml", "version: 2\n")
        self.wrong("run", "empty", says="no scenarios in directory 'empty' (looked for *.yaml, "
                                        "*.yml and *.json)")
        self.wrong("run", "empty/part.inc.yaml", says="can only be included by scenarios")

    def test_a_filter_that_nothing_matches(self):
        self.wrong("run", "calm.yaml", "--filter", "none", says="no scenario has the tag 'none'")
        self.wrong("run", "calm.yaml", "-k", "none",
                   says="no scenario has 'none' in its name or path")


class Tables(Case):
    def test_list(self):
        text = self.run_("list", "calm.yaml", "speak.yaml").stdout
        self.assertRegex(text, r"calm\.yaml +calm +#calm  calm is what it says\n")
        text = self.run_("list", "--properties").stdout
        self.assertIn("silence", text)
        for name in ("no_crash", "no_livelock", "determinism"):
            self.assertRegex(text, rf"(?m)^{name} +safety   .*\. \[always checked\]$")
        self.assertIn("trouble           makes trouble at its fifth tick",
                      self.run_("list", "--processes").stdout)
        self.assertRegex(self.run_("list", "--events").stdout,
                         r"(?m)^leader_elected +epoch attempt until ")
        os.mkdir(self.path("scenarios"))
        os.rename(self.path("calm.yaml"), self.path("scenarios/calm.yaml"))
        self.assertIn("scenarios/calm.yaml", self.run_("list").stdout)

    def test_explain(self):
        text = self.run_("explain", "talk").stdout
        self.assertIn("talk (liveness, checked if named or implied)", text)
        self.assertIn("  drift: every lease clock within", text)
        for name in ("no_crash", "no_livelock", "determinism"):
            self.assertIn(name + " (safety, checked in every run)",
                          self.run_("explain", name).stdout)
        self.assertIn("unknown property or fault 'silense', did you mean 'silence'?",
                      self.run_("explain", "silense", code=64).stderr)

    @pytest.mark.ci
    def test_every_property_of_ours_explains_itself(self):
        for line in self.run_("list", "--properties", program="muster").stdout.splitlines():
            name = line.split()[0]
            text = self.run_("explain", name, program="muster").stdout
            self.assertGreater(len(text.splitlines()), 3, name)
