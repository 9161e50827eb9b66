# SPDX-License-Identifier: Apache-2.0
"""The commands in examples/orders/README.md, with an image made of this machine's files."""
import re
import shutil

import pytest

from image_case import ImageCase, python_image
from real_case import ROOT


class Orders(ImageCase):
    def setUp(self):
        super().setUp()
        shutil.copytree(ROOT / "examples/orders", self.folder, dirs_exist_ok=True)
        (self.folder / "orders").write_bytes(python_image())
        self.mock("docker", 'case $1 in image) echo $5;; save) cp $4 "$3";; *) exit 1;; esac')
        # The output of `docker compose config --format json --no-path-resolution`.
        self.mock("docker-compose", f"cat '{ROOT}/tests/fuzz/corpus/compose/test-service'")
        self.muster(0, "new", "--compose", "compose.yaml")
        with open(self.folder / "scenario.yaml", "a") as scenario:
            print(re.search("echo '(.*)'", (self.folder / "README.md").read_text())[1],
                  file=scenario)

    def fails_twice_until_fixed(self, path):
        output = self.muster(2, "run", path, "--seed", 1)
        self.assertIn("an order was lost", output)
        self.assertIn("an order was doubled", output)
        program = self.folder / "orders.py"
        program.write_text(program.read_text().replace("FIXED = 0", "FIXED = 1"))
        self.muster(0, "run", path)

    @pytest.mark.ci
    def test_run(self):
        (self.folder / "faults").mkdir()
        for fault in "crash", "pause":
            (self.folder / f"faults/{fault}.yaml").write_text(
                "version: 2\ninclude: ../scenario.yaml\nworkload: {until: 17s}\n"
                f"timeline: [{{at: 11s, {fault}: ledger, for: {9 if fault == 'crash' else 3}s}}]")
        self.fails_twice_until_fixed("faults")

    @pytest.mark.release
    def test_fuzz_and_shrink(self):
        self.muster(2, "fuzz", "scenario.yaml", "--runs", 24)
        self.assertEqual(len(list(self.folder.glob("findings/*.yaml"))), 2)
        self.fails_twice_until_fixed("findings")
