# SPDX-License-Identifier: Apache-2.0
"""A shard's finding is a copy, which follows fixes in its scenario, or says that it does not."""

import shutil

import pytest

from real_case import ROOT, RealCase

# The bug needs a restart, and the word "unsafe" in each of these places.
FILES = {
    "app.sh": 'read c </etc/app; [ ! -e /ran ] || echo "again $c $A $B $1"\n'
              'echo >/ran; sync; exec sleep 999\n',
    "app.conf": "unsafe\n",
    "base.inc.yaml": "cluster: {config: {env: {A: unsafe}}}\n",
    "rules.lua": 'always("safe", function(e)\n'
                 '  return e.event ~= "again" or e[1] ~= (" unsafe"):rep(4), "bad" end)\n',
    "x.yaml": """version: 2
duration: 5s
include: base.inc.yaml
fuzz: {faults: [crash]}
cluster:
  process: command
  nodes: 2
  script: require "rules"
  config:
    run: [sh, app.sh, unsafe]
    env: {B: unsafe}
    files: {/etc/app: app.conf}
    events: {again: "again(.*)"}
"""}
FIXES = [("app.conf", "unsafe", "config.files./etc/app"), ("rules.lua", "unsafe", "modules.rules"),
         ("base.inc.yaml", "unsafe", "config.env.A"), ("x.yaml", "B: unsafe", "config.env.B"),
         ("x.yaml", "sh, unsafe", "config.run")]


class Origin(RealCase):
    def setUp(self):
        super().setUp()
        self.folder /= "project"
        self.folder.mkdir()
        for name, text in FILES.items():
            (self.folder / name).write_text(text)

    def fix(self, name, words):
        path = self.folder / name
        path.write_text(path.read_text().replace(words, words.replace("unsafe", "good")))

    def rerun(self, code, finding="f.yaml"):
        return self.muster(code, "run", finding, *(["--seed", 1] if code == 0 else []), "-j1")

    def find(self):
        self.muster(1, "fuzz", "x.yaml", "-j1", "--fail-fast", "--runs", 9, "--shard", "1/1",
                    "--shrink-time", 0)
        next(self.folder.glob("findings/*.yaml")).rename(self.folder / "f.yaml")
        text = (self.folder / "f.yaml").read_text().replace("'../x.yaml'", "x.yaml")
        (self.folder / "f.yaml").write_text(text.replace("'..'", "."))

    @pytest.mark.ci
    def test_a_fix_in_any_file_reaches_the_finding(self):
        self.muster(1, "fuzz", "x.yaml", "-j1", "--fail-fast", "--runs", 9, "--shard", "1/1")
        self.folder = self.folder.rename(self.folder.with_name("moved"))
        self.assertNotIn("has changed", self.rerun(1, "findings"))
        for name, words, key in FIXES:
            self.fix(name, words)
            output = self.rerun(0, "findings")
            self.assertIn(f"using its current cluster.{key}", output)
            self.assertNotIn("and more", output)
            (self.folder / name).write_text(FILES[name])

    @pytest.mark.ci
    def test_a_finding_of_a_finding_has_the_same_origin(self):
        self.find()
        self.muster(0, "shrink", "f.yaml", "-j1", "-o", "small.yaml")
        (self.folder / "f.yaml").unlink()
        (self.folder / "app.conf").write_text("unsafe\nunrelated\n")
        self.rerun(1, "small.yaml")
        self.fix("app.conf", "unsafe")
        self.rerun(0, "small.yaml")
        self.muster(0, "replay", "small.jsonl")  # a trace keeps what was recorded

    def test_edits_of_the_finding_count(self):
        self.find()
        self.fix("f.yaml", "B: unsafe")
        self.rerun(0)

    @pytest.mark.ci
    def test_a_missing_or_broken_origin_is_reported(self):
        self.find()
        (self.folder / "x.yaml").write_text("cluster: [")
        self.assertIn("cannot load 'x.yaml'", self.rerun(1))
        shutil.copy(self.folder / "f.yaml", self.folder / "x.yaml")  # its own origin
        self.rerun(1, "x.yaml")
        (self.folder / "x.yaml").unlink()
        self.assertIn("cannot load 'x.yaml'", self.rerun(1))
        self.fix("f.yaml", "B: unsafe")
        self.rerun(0)
        self.assertIn("cannot load", self.muster(2, "run", "f.yaml", "--strict"))
        for link in "7", "{}", "{file: []}", "{file: a, except: 1}", "{file: a, hsah: 1}":
            (self.folder / "f.yaml").write_text(f"origin: {link}\n{FILES['x.yaml']}")
            self.assertIn("f.yaml:1:", self.rerun(65))

    def test_an_older_model_says_that_its_script_has_changed(self):
        shutil.copytree(ROOT / "examples/lock", self.folder, dirs_exist_ok=True)
        self.muster(1, "fuzz", "lock.yaml", "-j1", "--fail-fast", "--shard", "1/1")
        finding, = self.folder.glob("findings/*.yaml")
        finding.write_text(finding.read_text().replace("  file: lock.yaml\n", ""))  # as in 0.5.0
        self.assertNotIn("has changed", self.rerun(1, finding))
        (self.folder / "lock.lua").write_text("sleep(1)")
        self.assertIn("runs its own copy; test a fix with '--process", self.rerun(1, finding))
