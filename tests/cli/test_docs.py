# SPDX-License-Identifier: Apache-2.0
"""What the documentation names is there, and what it measures is so."""

import glob
import os
import re
import subprocess
import unittest

from common import PROGRAMS

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))


def read(*path):
    with open(os.path.join(ROOT, *path), encoding="utf-8") as file:
        return file.read()


class Guarantees(unittest.TestCase):
    def setUp(self):
        pages = read("docs/internals/lease-protocol.md")
        pages += read("docs/musterd/astraguard-migration.md")
        tables = re.findall(r"Scenarios \| Known bugs \|\n((?:\|.*\n)+)", pages)
        rows = [line.strip("| ").split(" | ") for table in tables for line in table.splitlines()]
        self.rows = [row for row in rows if "`" in "".join(row)]
        self.scenarios = {os.path.basename(path)[:-len(".yaml")]: path for path in glob.glob(
            os.path.join(ROOT, "scenarios", "**", "*.yaml"), recursive=True)}

    def names(self, row, column):
        text = row[column] if column < len(row) else ""
        return [name for name in re.findall(r"`([^`]+)`", text) if "/" not in name]

    def test_scenarios_are_there_and_say_which_rule_they_defend(self):
        self.assertGreater(len(self.rows), 25)
        for row in self.rows:
            for name in self.names(row, 1):
                self.assertIn(name, self.scenarios)
                if re.fullmatch("R[0-9]+", row[0]):
                    defends = re.search("^defends: .*$", read(self.scenarios[name]), re.M).group()
                    self.assertRegex(defends, rf"\b{row[0]}\b", name)

    def test_known_bugs_are_there_and_break_that_rule(self):
        for row in self.rows:
            for name in self.names(row, 2):
                head = read("tests", "known-bugs", f"{name}.patch").split("\n--- ", 1)[0]
                if re.fullmatch("R[0-9]+", row[0]):
                    self.assertRegex(head, rf"# rule: .*\b{row[0]}\b", name)

    def test_every_rule_has_a_row(self):
        self.assertEqual([row[0] for row in self.rows if re.fullmatch("R[0-9]+", row[0])],
                         [f"R{n}" for n in range(1, 18)])


class Lock(unittest.TestCase):
    def test_it_is_the_one_in_the_examples_and_fails_as_told(self):
        lock = read("examples", "lock", "lock.lua")
        for page in (read("README.md"), read("docs/testing/lua-models.md")):
            self.assertIn(f"```lua\n{lock}```\n", page)
            done = subprocess.run([PROGRAMS["muster"], "run", "examples/lock"], cwd=ROOT,
                                  text=True, check=False, capture_output=True)
            words = [line.split() for line in done.stdout.splitlines()]
            for line in re.findall("^(?:passed|FAILED)  .*|^  seed .*\n.*", page, re.M):
                with self.subTest("run examples/lock, and copy this line", line=line):
                    if line[0] == " ":
                        self.assertIn(line, done.stdout)
                        continue
                    name, run_hash = line.split()[1], line.split()[-1]
                    self.assertIn((name, run_hash), [(w[1], w[-1]) for w in words if len(w) > 9])


class ReferencePages(unittest.TestCase):
    def test_they_are_what_the_program_prints(self):
        for kind in ("config", "scenario"):
            done = subprocess.run([PROGRAMS["muster"], "schema", "--markdown", kind], text=True,
                                  check=True, capture_output=True)
            page = os.path.join("docs/reference", f"{kind}-keys.md")
            self.assertEqual(read(page), done.stdout,
                             f"not current: muster schema --markdown {kind} > {page}")


class LockTable(unittest.TestCase):
    def test_it_says_what_the_program_finds(self):
        done = subprocess.run([os.path.join(ROOT, "tools", "lock-table")], text=True, check=True,
                              capture_output=True, env={**os.environ, "MUSTER": PROGRAMS["muster"]})
        self.assertIn(done.stdout, read("docs/testing/lua-models.md"))


if __name__ == "__main__":
    unittest.main()
