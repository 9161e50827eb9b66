# SPDX-License-Identifier: Apache-2.0
"""Debian's libraft in examples/libraft: run, misused and fuzzed."""

import os

import pytest

from wrap_case import ROOT, Case

pytestmark = [pytest.mark.ci, pytest.mark.needs("libraft")]

EXAMPLE = os.path.join(ROOT, "examples", "libraft")
SCENARIOS = os.path.join(EXAMPLE, "scenarios")
STOCK = os.path.join(EXAMPLE, "libraft-stock.yaml")
MISUSES = {"sync_votes": "raft_vote_kept", "sync_log": "raft_log_kept"}
# Version 0.15 commits too early (docs/how-to/c-libraries.md), which these can come to see.
OF_THE_LIBRARY = {"raft_commit_is_final", "raft_leader_completeness", "raft_state_machine_safety"}


class Libraft(Case):
    target = "examples/libraft/libraft"

    def test_the_wrapper_is_short(self):
        with open(os.path.join(EXAMPLE, "libraft.c"), encoding="utf-8") as file:
            self.assertLessEqual(len(file.readlines()), 300)

    def test_its_scenarios_hold_without_a_warning_and_can_be_replayed(self):
        self.call("run", SCENARIOS, "--strict", "--check-determinism")
        self.call("run", os.path.join(SCENARIOS, "libraft-disk-fails.yaml"), "--seed", "1",
                  "--trace-dir", ".")
        self.assertRegex(self.call("replay", "libraft-disk-fails-1.jsonl"), "^identical")

    def test_a_scenario_catches_each_misuse(self):
        for key, name in MISUSES.items():
            said = self.call("run", os.path.join(SCENARIOS, "libraft-loses-power.yaml"), "--with",
                             key + "=false", code=1)
            self.assertIn(name + " violated", said)

    def test_reads_that_bypass_the_log_are_not_linearizable(self):
        said = self.call("run", os.path.join(SCENARIOS, "libraft-clients.yaml"), "--with",
                         "log_reads=false", code=1)
        self.assertIn("linearizable violated", said)

    def test_the_fuzzer_finds_each_misuse_and_its_finding_passes_once_that_is_mended(self):
        with open(STOCK, encoding="utf-8") as file:
            stock = file.read()
        for key, name in MISUSES.items():
            misused = f"nodes: 3, config: {{{key}: false}}"
            self.write("s.yaml", stock.replace("nodes: 3", misused))
            said = self.call("fuzz", "s.yaml", "--fail-fast", "--runs", "500", "-o", key, code=1)
            (found, command), = self.commands(said)
            self.assertEqual(found, name)
            self.assertIn(name + " violated", self.type_in(command, code=1))
            self.type_in(f"{command} --with {key}=true", code=0)

    def campaign(self, *words):
        """Returns the properties that have failed."""
        said = self.call("fuzz", STOCK, "--shrink-time", "0", *words, code=(0, 1))
        self.assertNotRegex(said, "warning|not repeatable|never exercised|not valid")
        for _, command in self.commands(said):
            self.type_in(command, code=1)
        return {name for name, _ in self.commands(said)}

    def test_the_fuzzer_finds_that_the_library_commits_too_early(self):
        self.assertEqual(self.campaign("--fail-fast", "--runs", "3000"), {"raft_commit_is_final"})

    def test_it_finds_nothing_else(self):
        self.assertLessEqual(self.campaign("--seeds", "10001..10200"), OF_THE_LIBRARY)
