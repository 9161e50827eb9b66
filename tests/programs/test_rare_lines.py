# SPDX-License-Identifier: Apache-2.0
"""The fuzzer stalls and crashes programs at the lines that run only after a fault."""

import os
import re
from unittest import mock

import pytest
from build_directory import ROOT
from test_fuzz_faults import FaultsCase

pytestmark = pytest.mark.ci

RACE = (ROOT / "tests/verdicts/line-race-after-timeout/main.c").read_text()
# Recovery takes two steps in a mapped file, with no system call in between.
RECOVERY = """#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>
int main(void) {
    int fd = open("db", O_RDWR | O_CREAT, 0600);
    ftruncate(fd, 2);
    char *db = mmap(0, 2, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
    if (db[1]) return 1;
    if (db[0]) {
        db[1] = 1;
        db[1] = 0;
    }
    db[0] = 1;
    write(1, "up\\n", 3);
    pause();
}"""


class RareLines(FaultsCase):
    def test_a_race_after_a_fault_is_found_only_with_them(self):
        self.write(self.compiled(RACE), duration="30s", fuzz={"faults": ["pause", "stall"]})
        self.fuzz(0, 32, "--skip-strategy", "holds")
        self.assertRegex(self.finding(32, "10m"), r"place: .renew\+\d \(app.c:20\)")

    def test_a_node_crashes_at_a_line_of_its_recovery(self):
        self.write(self.compiled(RECOVERY), fuzz={"faults": ["kill", "stall"]})
        self.assertIn("app.c:11", self.finding(100))

    def test_inputs_depend_neither_on_jobs_nor_on_snapshots_nor_on_a_report(self):
        self.write(self.compiled(RACE.replace("FIXED = 0", "FIXED = 1")), duration="30s",
                   fuzz={"faults": ["pause", "stall"]})
        results = []
        for snapshots, options in ("check", ["-j1"]), ("off", ["-j3", "--code-coverage=lines"]):
            with mock.patch.dict(os.environ, MUSTER_SNAPSHOTS=snapshots):
                self.muster(0, "fuzz", "x.yaml", "--runs", 40, "--corpus", snapshots,
                            "--json", "out.json", *options)
            texts = sorted(path.read_text() for path in self.folder.glob(f"{snapshots}/*.yaml"))
            results.append((texts, self.report()["strategies"]))
        self.assertEqual(*results)
        armed = {int(line) for line in re.findall(r"app.c:(\d+)", "".join(results[0][0]))}
        self.assertTrue(armed and armed <= {*range(15, 24), 29}, armed)
        self.fuzz(0, 1, "--corpus", "off")

    def test_each_place_of_a_list_stalls(self):
        self.lines(self.compiled(RECOVERY),
                   {"at": "0s", "stall": "n1", "place": ["app.c:13", "main+0"], "by": "1s"})
        self.assertEqual(self.seconds("thread.stalled"), [0, 1])

    def test_a_long_list_is_described_in_full(self):
        self.write(self.compiled(RECOVERY),
                   {"at": "0s", "stall": "n1", "place": ["app.c:13"] * 30, "by": "1s"})
        self.assertRegex(self.muster(0, "logs", "x.yaml"), r"of n1 \(place:( app.c:13){30}, by")

    def test_bad_lists_are_rejected(self):
        for places in [], ["a.c:1", "a.c"], [["a.c:1"]], "a.c:1\nb.c:2":
            entry = {"at": "0s", "stall": "n1", "place": places, "by": "1s"}
            self.assertIn("'place' is FILE:LINE", self.error({}, entry))
