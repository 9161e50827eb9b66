# SPDX-License-Identifier: Apache-2.0
"""What these tests share."""

import glob
import json
import os
import re
import subprocess
import tempfile
import unittest

from build_directory import built

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))


class Case(unittest.TestCase):
    """Each test has a folder of its own."""

    target = "tests/wrap/puppet"  # the program under test

    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.dir = folder.name
        self.program = built(self.target)

    def write(self, name, text):
        with open(os.path.join(self.dir, name), "w", encoding="utf-8") as file:
            file.write(text)

    def read(self, name):
        with open(os.path.join(self.dir, name), encoding="utf-8") as file:
            return file.read()

    def files(self, pattern):
        return sorted(glob.glob(pattern, root_dir=self.dir))

    def execute(self, words, code, **env):
        """Returns all that the command has printed. code: its exit code, or a tuple of them."""
        done = subprocess.run(words, cwd=self.dir, text=True, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, timeout=600, check=False,
                              env={**os.environ, "XDG_CACHE_HOME": self.dir, **env})
        codes = code if isinstance(code, tuple) else (code,)
        self.assertIn(done.returncode, codes, done.stdout)
        return done.stdout

    def call(self, *words, code=0, **env):
        return self.execute([self.program, *words], code, **env)

    def commands(self, output):
        """The property and the command of each finding that `fuzz` has printed."""
        return re.findall(r"^(\w+) +\d+ times? +(.+ run .*)$", output, re.M)

    def type_in(self, command, code, **env):
        return self.execute(["sh", "-c", command], code, **env)

    def play(self, *entries, code=0, config="", more="", nodes=2, duration="10s"):
        """Run a timeline over the puppet, twice. Returns what was printed."""
        self.write("s.yaml", f"version: 2\nname: s\nduration: {duration}\nseeds: 1\n"
                   f"cluster: {{process: puppet, nodes: {nodes}, config: {{{config}}}}}\n"
                   f"timeline: [{', '.join('{' + entry + '}' for entry in entries)}]\n{more}\n")
        return self.call("run", "s.yaml", "--check-determinism", "--trace-dir", ".", code=code)

    def records(self, kind, member):
        """Of the last play."""
        lines = [json.loads(line) for line in self.read("s-1.jsonl").splitlines()]
        return [r for r in lines if r.get("k") == kind and r.get("p") == member]
