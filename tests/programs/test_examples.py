# SPDX-License-Identifier: Apache-2.0
"""The examples with clients of Redis. tools/test-services installs what they need."""

import os
import pathlib

import pytest

from real_case import ROOT, RealCase

pytestmark = [pytest.mark.tooling, pytest.mark.realtime]

EXAMPLES = ROOT / "examples/service"
LOCKS = ROOT / "scenarios/locks"
NEED_TARGETS = ("fenced.yaml", "unfenced.yaml")
SEEDS = os.environ.get("LOCK_SEEDS", "1..1")


class Examples(RealCase):
    def fails_and_is_mended(self, folder, name):
        path, mended = (EXAMPLES / folder / f"{name}{end}.yaml" for end in ("", "-mended"))
        output = " ".join(self.muster(1, "run", path, "--seed", 1).split())
        self.assertRegex(output, r"one_leader violated .* The store restarts at \S+ s: it has "
                                 r"forgotten everything\. Then app. began to lead")
        self.muster(0, "run", mended, "--seed", "1")

    def test_javascript(self):
        self.fails_and_is_mended("javascript", "ioredis")

    def test_python(self):
        self.fails_and_is_mended("python", "redis-py")
        self.muster(0, "run", EXAMPLES / "python/clock-steps-back.yaml")

    def test_python_in_real_time(self):
        self.assertIn("one_leader violated", self.muster(
            1, "run", EXAMPLES / "python/redis-py.yaml", "--with", "time=real,root=shared"))

    def test_servers(self):
        self.assertIn("12 passed", self.muster(0, "run", ROOT / "examples/servers", "--strict"))

    def test_fuzzing_real_servers(self):
        for name, code, result in [("etcd-register", 0, "4 runs"),
                                   ("etcd-serializable", 1, "linearizable"),
                                   ("sentinel-set", 1, "no_lost_items")]:
            self.assertIn(result, self.muster(code, "fuzz", ROOT / f"examples/servers/{name}.yaml",
                                              "--fail-fast", "--runs", 4, "--shrink-time", 0,
                                              "-j1"))

    def test_locks_end_as_in_lua(self):
        files = [f for f in sorted(LOCKS.glob("*.yaml"))
                 if f.name not in NEED_TARGETS and not f.name.endswith(".inc.yaml")]
        lua = self.report(*files, "--with", "unchanged")
        real = self.report(*files, "--with", EXAMPLES / "locks/service.yaml", "--seeds", SEEDS)
        self.assertEqual(len(real), 11)
        others = []
        for path, scenario in real.items():
            ends, expected = ([run.get("property", "passed") for run in s["runs"]]
                              for s in (scenario, lua[path]))
            print(f"{os.path.basename(path)}: one_leader fails in {ends.count('one_leader')} of "
                  f"{len(ends)} real runs, in {expected.count('one_leader')} of {len(expected)} "
                  "simulated ones")
            self.assertFalse(scenario.get("real"))
            if "{one_leader: sometimes}" in pathlib.Path(path).read_text():
                expected.append("passed")
            others += [run for run, end in zip(scenario["runs"], ends) if end not in expected]
        self.assertEqual(others, [])
