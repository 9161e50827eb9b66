# SPDX-License-Identifier: Apache-2.0
"""examples/transactions, with the settings that must fail and those that must pass."""

import shutil

import pytest

from real_case import ROOT, RealCase

pytestmark = pytest.mark.release


class Databases(RealCase):
    def run_example(self, code, name, more=""):
        for part in "servers", "transactions":
            shutil.copytree(ROOT / "examples" / part, self.folder / part, dirs_exist_ok=True)
        (self.folder / "x.yaml").write_text(
            f"version: 2\ninclude: transactions/{name}.yaml\nseeds: 1\n{more}")
        return self.muster(code, "run", "x.yaml")

    def test_postgresql(self):
        self.run_example(0, "postgres", "timeline: [{at: 3s, crash: postgres, for: 100ms}]\n"
                                        "recovery: true")
        self.assertIn("G-single", self.run_example(
            1, "postgres", "cluster: {config: {env: {PGOPTIONS: -c deadlock_timeout=10ms}}}"))

    def test_mariadb(self):
        self.assertIn("G-single", self.run_example(1, "mariadb"))
        self.run_example(0, "mariadb", "parameters: {SNAPSHOT: 1}")
        self.assertIn("isolation", self.run_example(0, "mariadb-undone-read"))

    def test_galera(self):
        self.run_example(0, "galera-cluster", "parameters: {SYNC_WAIT: 7}")
