# SPDX-License-Identifier: Apache-2.0
"""`muster run --real`: scenarios of muster's own members, played by musterd and a redis-server."""

import json

import pytest

from real_case import ROOT, RealCase

pytestmark = [pytest.mark.ci, pytest.mark.realtime, pytest.mark.needs("musterd")]

# Each lasts a minute at most, and leaves a busy machine some seconds to spare.
# None depends on which request of a member a fault hits: real daemons keep their own rhythm.
CROSS_CHECK = ("lease/lost-first-ack", "stock/handover")
QUICK = {"lease_ttl": "3s", "poll_interval": "1s"}


class Daemons(RealCase):
    def write_cluster(self, **keys):
        scenario = {"version": 2, "duration": "60s", "cluster": {"config": QUICK}, **keys}
        (self.folder / "x.yaml").write_text(json.dumps(scenario))

    def test_scenarios_pass_as_in_the_simulator(self):
        report = self.report("--real", "--jobs", 2,
                             *(ROOT / "scenarios" / f"{name}.yaml" for name in CROSS_CHECK))
        self.assertEqual(len(report), 2)
        for scenario in report.values():
            self.assertEqual((scenario["verdict"], scenario["real"]), ("passed", True), scenario)

    def test_health_leads_to_an_action_at_its_target(self):
        self.write_cluster(health={"n2": [{"at": "1s", "failed_components": 3}]},
                           targets={"valve": {"runs": "safe_mode", "heals": "n2"}},
                           expect=[{"result": "success", "action": "safe_mode", "at_most": 0}])
        output = self.play(2, "--real")
        self.assertIn("x.yaml --seed 1 --real", output)
        self.assertEqual([r.get("target", 0) for r in self.records("target_started")], [0])
        self.assertIn("system=HEALTHY", self.records("health_set")[-1]["data"])
        self.muster(0, "replay", "traces/x-1.jsonl")

    def test_a_property_fails_over_real_daemons(self):
        """Members that trust Redis alone cannot survive two primaries."""
        self.write_cluster(
            cluster={"config": {"lease_ttl": "6s", "authority": "store"}}, store={"replicas": 1},
            timeline=[{"when": "leader_elected", "store": "failover", "stay": ["leader"]}])
        self.assertRegex(self.play(1, "--real"), "(one_valid_lease|one_leader_per_epoch) violated")

    def test_what_cannot_be_played_is_named(self):
        self.write_cluster(timeline=[{"at": "1s", "disk": "full", "on": "n1"}])
        output = self.play(64, "--real")
        self.assertRegex(output, "skipped x +a real disk does not fail on order: {at: 1s")
        self.assertIn("can run none", output)
