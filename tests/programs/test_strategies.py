# SPDX-License-Identifier: Apache-2.0
"""The fuzzer's strategies: their totals, switching them off, and getting past a shallow bug."""

import json
import re

import pytest
from test_search import RECOVERY, SearchCase, perl

# Any restart fails at once. Three pauses fail, too, but only at the end of the run.
TWO_BUGS = perl("""mkdir "lock" or die "stale lock"; $start = time;
while (time < $start + 55) { $before = time; sleep 1; $missed++ if time > $before + 1 }
print "lease lost\\n" if $missed >= 3; sleep 999""")
LEASE = """always("lease", function(e)
  return e.event ~= "expired_lease", "the lease is lost" end)"""


class Strategies(SearchCase):
    def report(self, code, runs, *options):
        self.fuzz(code, runs, "--shrink-time", 0, *options)
        return json.loads((self.folder / "out.json").read_text())

    def used(self, report):
        return {each["name"]: each for each in report["strategies"] if each["runs"]}

    @pytest.mark.ci
    def test_the_totals_add_up_and_name_the_finder(self):
        self.write(RECOVERY, disk={"model": "durable"}, fuzz={"faults": ["crash"]})
        report = self.report(1, 48, "--fail-fast", "--skip-strategy", "matrix")
        used = self.used(report)
        for key in "runs", "failed":
            self.assertEqual(sum(each[key] for each in used.values()), report[key])
        self.assertEqual([each["strategy"] for each in report["findings"]], ["follow_up"])
        self.assertEqual([each["pattern"] for each in report["findings"]], ["follow_up"])
        self.assertEqual(sum(each["runs"] for each in report["patterns"]), report["runs"])
        self.assertEqual([name for name in used if used[name]["findings"]], ["follow_up"])
        self.assertGreater(used["sweep"]["new_coverage"], 0)
        without = self.report(0, report["runs"], "--skip-strategy", "follow_up",
                              "--skip-strategy", "matrix")
        self.assertNotIn("follow_up", self.used(without))

    def test_only_generated_faults_with_an_effect_count_as_effective(self):
        for kind, effective in ("crash", 1), ("reset", 0):
            self.write({}, {"at": "1ms", "pause": "n1", "for": "1ms"}, fuzz={"faults": [kind]})
            used, = self.used(self.report(0, 1)).values()
            self.assertEqual((used["faults"], used["effective_faults"]), (1, effective))

    @pytest.mark.ci
    def test_a_short_campaign_favors_the_kinds_under_often(self):
        program = ('open F, ">$ENV{MUSTER_STATE}/f"; '
                   'syswrite F, 1 x 4096 until select undef, undef, undef, .2')
        kinds = ["crash", "crash_torn", "pause", "slow", "stall", "clock_wall", "disk_full"]
        counts = []
        for often in {}, {"often": ["disk_full"]}:
            self.write({"run": ["perl", "-e", program]}, duration="5s",
                       fuzz={"from": "500ms", "faults": kinds, **often})
            counts.append(int(re.search(r"disk_full (\d+)/", self.fuzz(0, 32, "-v"))[1]))
        self.assertGreater(counts[1], counts[0])

    def test_without_any_strategy_no_fault_is_added(self):
        self.write({})
        error = self.muster(64, "fuzz", "x.yaml", "--skip-strategy", "swep")
        names = error.partition("expected one of ")[2].splitlines()[0].split(", ")
        used = self.used(self.report(0, 3, *(f"--skip-strategy={name}" for name in names)))
        self.assertEqual({name: each["faults"] for name, each in used.items()}, {"baseline": 0})

    def test_a_resumed_campaign_continues_the_schedule(self):
        self.write({})
        whole = self.report(0, 3, "--skip-strategy", "matrix")["first_inputs"]
        parts = [self.report(0, runs, "--skip-strategy", "matrix", "--corpus", "c")["first_inputs"]
                 for runs in (2, 1)]
        self.assertEqual((parts[0] + parts[1], len(set(whole))), (whole, 3))

    @pytest.mark.ci
    def test_a_shallow_bug_does_not_hide_a_deep_one(self):
        self.write({**TWO_BUGS, "events": {"expired_lease": "lease lost"}}, duration="60s",
                   cluster={"script": LEASE},
                   fuzz={"faults": ["pause"], "often": ["crash"], "count": "16..20",
                         "length": "2s..3s"})
        one, three, plain = (self.report(1, 24, *options) for options in
                             ([], ["-j3"], ["--skip-strategy", "avoidance"]))
        self.assertEqual({each["property"] for each in plain["findings"]}, {"service_runs"})
        self.assertEqual({each["property"] for each in one["findings"]}, {"service_runs", "lease"})
        self.assertEqual(one["strategies"], three["strategies"])
