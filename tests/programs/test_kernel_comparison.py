# SPDX-License-Identifier: Apache-2.0
"""Runs the seeded system calls of kernel/ natively and under muster, and compares the results.

SEQUENCES and FIRST_SEQUENCE in the environment choose the seeds."""

import difflib
import os
import shlex
import shutil
import subprocess

import pytest

from real_case import ROOT
from test_machine import MachineCase, metadata

BATCH = 500


@pytest.mark.ci
class KernelComparison(MachineCase):
    def prepare(self, name, *seeds):
        top = self.folder / name
        shutil.rmtree(top, ignore_errors=True)
        top.mkdir()
        subprocess.run(["../sequences", "prepare", *map(str, seeds)], cwd=top, check=True)
        return top

    def natively(self, *seeds):
        return subprocess.check_output(["../sequences", "run", *map(str, seeds)], text=True,
                                       cwd=self.prepare("native", *seeds)).split("\n\n")[:-1]

    def simulated(self, first, count):
        top, results = self.prepare("private", first, count), self.file("results")
        before = metadata(top)
        self.write(f"../sequences run {first} {count} >/results", directory="private",
                   mounts={"/results": {"host": "../results", "writable": True}})
        seed = first // BATCH + 1  # one in twenty is run twice
        self.muster(0, "run", "x.yaml", "--strict", "--seed", seed, "--jobs", 1)
        self.assertEqual(metadata(top), before, "a file of the host has changed")
        return results.read_text().split("\n\n")[:-1]

    def test_seeded_calls_give_the_kernels_results_and_spare_the_host(self):
        subprocess.run([*shlex.split(os.environ.get("CC", "cc")), "-D_GNU_SOURCE", f"-I{ROOT}",
                        *(ROOT / "tests/programs/kernel").glob("*.c"), "-o", "sequences"],
                       cwd=self.folder, check=True)
        start = int(os.environ.get("FIRST_SEQUENCE", 0))
        end = start + int(os.environ.get("SEQUENCES", 300))
        differences = []
        for first in range(start, end, BATCH):
            count = min(BATCH, end - first)
            for seed, expected, got in zip(range(first, first + count), self.natively(first, count),
                                           self.simulated(first, count), strict=True):
                # A busy kernel may deliver a loopback packet late, so it gets a second try.
                if got != expected and [got] != self.natively(seed, 1):
                    differences.append("\n".join(difflib.unified_diff(
                        expected.splitlines(), got.splitlines(), f"Linux, seed {seed}", "muster",
                        n=99, lineterm="")))
        if differences:
            self.fail(f"{len(differences)} sequences differ\n" + "\n".join(differences[:5]))
