# SPDX-License-Identifier: Apache-2.0
"""`--real --clock virtual`: musterd, its guard and a redis-server under the supervisor."""

import json
import os
import pathlib
import shutil

import pytest

from real_case import ROOT, RealCase

pytestmark = [pytest.mark.needs("musterd"), pytest.mark.uninstrumented("b_sanitize")]

VIRTUAL = ("--real", "--clock", "virtual")
SCENARIOS = ("lease/acquire-refused", "lease/cold-start", "operator/pause-refused",
             "orders/dry-run-handed-on-ends", "recovery/default-target",
             "recovery/why-not-said-anew", "stock/forgetful-store", "stock/lost-disk",
             "duty/program-of-a-killed-member", "duty/roles-told-in-order")
PAUSE = [{"at": "0s", "program": "all", "stops_in": "1h"},
         {"when": "program_up", "then": "100ms", "pause": "leader"}]


class DaemonCase(RealCase):
    def write_cluster(self, nodes=1, **keys):
        cluster = {"nodes": nodes, "config": {"lease_ttl": "4s", "while_leading": ["app"]}}
        scenario = {"version": 2, "duration": "18s", "cluster": cluster, **keys}
        (self.folder / "x.yaml").write_text(json.dumps(scenario))


@pytest.mark.ci
class Quick(DaemonCase):
    def test_the_guard_ends_the_program_of_a_paused_member(self):
        self.write_cluster(timeline=PAUSE, always=["program_within_lease"])
        self.play(0, *VIRTUAL, "--strict", "--check-determinism")
        self.assertEqual([r["code"] for r in self.records("program_down")], [137])
        self.muster(0, "replay", "traces/x-1.jsonl")

    def test_failures_and_warnings_name_their_place(self):
        self.write_cluster(duration="1s", expect=[{"event": "crash", "count": 1}])
        self.assertRegex(self.play(2, *VIRTUAL), "(?s)x.yaml:1:.*--seed 1 --real --clock virtual\n")
        self.write_cluster(duration="1s", timeline=[{"at": "0s", "store": "evict", "key": "x"}])
        self.assertIn("no effect", self.play(2, *VIRTUAL, "--strict"))

    def test_the_trace_has_all_of_a_long_entry(self):
        key = "k" * 300
        self.write_cluster(duration="1s", timeline=[{"at": "0s", "store": "evict", "key": key}])
        self.play(0, *VIRTUAL)
        self.assertIn(key, self.records("fired")[0]["whole_entry"])

    def test_the_simulator_never_stands_in(self):
        self.write_cluster(timeline=[{"at": "1s", "disk": "full", "on": "n1"}])
        for command in ("run", "fuzz", "shrink"):
            self.assertIn("a real disk does not fail", self.muster(64, command, "x.yaml", *VIRTUAL))
        self.muster(64, "fuzz", "--real")
        self.write_cluster(cluster={"process": "lua", "script": "", "daemons": True})
        self.play(65)


@pytest.mark.slow
class Slow(DaemonCase):
    def test_scenarios_pass_as_in_the_simulator(self):
        report = self.report(*VIRTUAL, "--seed", 2,
                             *(ROOT / "scenarios" / f"{name}.yaml" for name in SCENARIOS))
        self.assertEqual([s["verdict"] for s in report.values()], ["passed"] * 10, report)

    def test_fuzzing_finds_a_bug_that_only_the_real_guard_has(self):
        self.write_cluster(duration="42s",
                           fuzz={"faults": ["pause", "reset"], "count": "1..3", "length": "5s..8s",
                                 "from": "11s", "until": "30s"})
        fuzz = ("fuzz", "x.yaml", "--real", "--fail-fast", "--jobs", 1, "--runs")
        self.muster(0, *fuzz, 3)
        tools = pathlib.Path(self.program).parent
        for name in ("muster", "musterd", "muster-fence"):
            shutil.copy(tools / name, self.folder)
        guard = self.folder / "muster-guard"
        guard.write_text(f'#!/bin/sh\nLD_PRELOAD="{os.environ["NO_TIMER"]}" '
                         f'exec "{tools}/muster-guard" "$@"\n')
        guard.chmod(0o755)
        self.program = self.folder / "muster"
        self.muster(1, *fuzz, 30)
        self.assertIn("program_within_lease violated", self.muster(1, "run", "findings"))
        self.program = tools / "muster"
        self.muster(0, "run", "findings")
