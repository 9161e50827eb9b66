# SPDX-License-Identifier: Apache-2.0
"""Workloads that vary with the seed, and settings that vary by group of inputs."""

import json
import re
from collections import Counter

import pytest
from test_fuzz_faults import FaultsCase

pytestmark = pytest.mark.ci

NODE = """print "leader\\n" if $ENV{MUSTER_NODE} eq 'n1';
while (next_operation()) { $own = $value if $f eq 'write'; answer('ok', $own // 'null') }"""
MODEL = "return {step = function() return true end, generate = function(id, _, c) return %s end}"


class Workloads(FaultsCase):
    def runs(self, seeds, workload, *timeline, nodes=3, **keys):
        """The requests of each seed, with their node and second."""
        self.write({**self.perl(NODE), "leads": {"output": "^leader"}}, *timeline, nodes=nodes,
                   duration="4s", workload={"clients": "all", **workload}, **keys)
        self.muster(0, "run", "x.yaml", "-j1", f"--seeds=1..{seeds}", "--trace-dir", "all")
        return [[{**json.loads(r["data"]), "node": r["p"], "second": r["t"] // 10**9}
                 for r in map(json.loads, (self.folder / f"all/x-{i}.jsonl").open())
                 if r.get("k", "").endswith("op_invoke")] for i in range(1, seeds + 1)]

    def lua(self, value, **keys):
        return {"model": "lua", "script": MODEL % f'{{f = "x", value = {value}}}', **keys}

    def test_the_mix_and_the_rate_vary_only_on_request(self):
        for vary in False, True:
            workload = {"model": "register", "operations": {"read": 1, "write": 1}, "vary": vary}
            runs = self.runs(10, workload, nodes=1)
            reads = [sum(op["f"] == "read" for op in run) / len(run) for run in runs]
            self.assertEqual(max(reads) - min(reads) > 0.5, vary, reads)
            self.assertEqual(max(map(len, runs)) > 3 * min(map(len, runs)), vary)
            self.assertEqual({op["f"] for run in runs for op in run}, {"read", "write"})

    def test_operations_go_to_the_leader_and_sometimes_to_the_victim(self):
        runs = self.runs(12, self.lua("id", vary=True),
                         {"at": "0s", "partition": [["n1", "n2"], ["n3"]], "for": "3s"})
        counts = [Counter(op["node"] for op in run) for run in runs]
        focused = [each for each in counts if each["n1"] > 4 * each["n2"]]
        self.assertGreater(len(focused), 6)
        self.assertEqual({2 * each["n3"] > each["n1"] for each in focused}, {False, True})

    def test_a_generator_sees_its_node_the_leader_and_the_victim(self):
        run, = self.runs(1, self.lua("{c.node, c.leader, c.victim}"),
                         {"at": "1s", "pause": "n2", "for": "500ms"},
                         {"at": "2s", "crash": "n3", "for": "500ms"})
        for op in run:
            victim = [[], ["n2"], ["n3"], ["n3"]][op["second"]]
            self.assertEqual(op["value"], [op["node"], "n1", *victim])
        self.assertGreater(len(run), 50)

    def test_a_choice_lasts_until_the_seed_changes(self):
        choice = "c.choose('size', %s)" % ", ".join(map(str, range(100)))
        for vary, count in (False, 1), (True, 2):
            run, = self.runs(1, self.lua(choice, vary=vary), schedule=[{"at": "2s", "seed": 9}])
            values = {(op["second"] >= 2, op["value"]) for op in run}
            self.assertEqual((len(values), len({value for _, value in values})), (2, count))
            self.assertTrue(vary or run[0]["value"] == 0)

    def test_a_choice_needs_a_name_and_values(self):
        for call in "c.choose('size')", "c.choose(1, 2)":
            self.write(self.perl(NODE), workload=self.lua(call, clients="all"))
            self.assertIn("choose takes a name and values", self.muster(None, "run", "x.yaml"))


class Settings(FaultsCase):
    def test_inputs_that_share_a_start_share_their_settings(self):
        # Each input prints words of its own, and so joins the corpus.
        script = """nap(.5); print "up\\n"; sleep 3; open R, '/dev/urandom'; sysread R, $bytes, 8;
          print map({ chr(103 + $_ % 20) } unpack 'C*', $bytes), "\\n"; idle()"""
        self.write(self.perl(script), fuzz={"faults": ["pause"], "from": "2s",
                                            "config": {"env": {"SIZE": list(range(50))}}})
        self.fuzz(0, 24, "--corpus", "corpus")
        texts = [path.read_text() for path in self.folder.glob("corpus/*.yaml")]
        starts = [(re.search(r"seeds: (\d+)", text)[1], re.search(r"SIZE: \W?(\d+)", text)[1])
                  for text in texts if "schedule:" in text]
        self.assertGreater(len(starts), len(dict(starts)) + 3)
        self.assertEqual(len(set(starts)), len(dict(starts)))
        self.assertGreater(len({size for _, size in starts}), 4)
