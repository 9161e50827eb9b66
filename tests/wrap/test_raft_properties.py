# SPDX-License-Identifier: Apache-2.0
"""Each property of wrap/raft_properties.h, over a history that breaks it and one that nearly does.
"""

import pytest

from wrap_case import Case

pytestmark = pytest.mark.ci

RESTART = "restart"
# n1 leads in term 1, and has committed two entries that n2 has, too. n3 lacks the second.
BEGINNING = (("n1", "term 1 1 1; log 1 1"), ("n2", "term 1 1; log 1 1"), ("n3", "term 1 1; log 1"),
             ("n1", "commit 2 77"))


class RaftProperties(Case):
    def history(self, *steps, code=0, **more):
        entries = [f"at: {i + 1}s, for: 10ms, crash: {member}" if what == RESTART else
                   f'at: {i + 1}s, command: "{what}", to: {member}'
                   for i, (member, what) in enumerate(BEGINNING + steps)]
        return self.play(*entries, code=code, nodes=3, duration="30s", **more)

    def check(self, name, said, before, wrong, right):
        output = self.history(*before, wrong, code=1)
        self.assertIn(f"{name} violated", output)
        self.assertIn(said, output)
        self.history(*before, right, more=f"always: [{name}]")

    def test_two_leaders_of_a_term(self):
        self.check("one_leader_per_epoch", "n2 was elected for epoch 1", [],
                   ("n2", "term 1 1 1"), ("n2", "term 2 2 1"))

    def test_a_term_or_a_vote_that_is_forgotten(self):
        for wrong, said in (("term 0", "n3 goes back from term 1 to term 0"),
                            ("term 1", "n3 has forgotten its vote of term 1"),
                            ("term 1 2", "n3 changes its vote of term 1")):
            self.check("raft_vote_kept", said, [("n3", RESTART)], ("n3", wrong + "; log 1"),
                       ("n3", "term 2; log 1"))

    def test_entries_that_only_look_alike(self):
        self.check("raft_log_matching", "entry 2 of term 1, but with different data", [],
                   ("n3", "log 1 11"), ("n3", "log 1 1"))
        self.check("raft_log_matching", "entry 3 of term 3, but after different entries",
                   [("n2", "log 1 1 3")], ("n3", "log 1 2 3"), ("n3", "log 1 1 3"))

    def test_a_stored_entry_that_is_lost(self):
        for right in "log 1 1", "snapshot 2 1":
            self.check("raft_log_kept", "n2 restarts without entry 2 of term 1",
                       [("n2", "log 1 1 1"), ("n2", RESTART)], ("n2", "term 1 1; log 1"),
                       ("n2", "term 1 1; " + right))

    def test_a_leader_without_a_committed_entry(self):
        for right in "log 1 1", "snapshot 2 1":
            self.check("raft_leader_completeness", "n3 leads in term 2 without entry 2 of term 1",
                       [], ("n3", "term 2 3 1"), ("n3", "term 2 3 1; " + right))

    def test_another_entry_or_another_state_at_an_index(self):
        self.check("raft_state_machine_safety", "n3 commits an entry of term 2 at index 2",
                   [("n3", "log 1 2")], ("n3", "commit 2 77"), ("n3", "log 1 1; commit 2 77"))
        self.check("raft_state_machine_safety", "n3 after entry 2 is not what n1 had", [],
                   ("n3", "snapshot 2 1; commit 2 78"), ("n3", "snapshot 2 1; commit 2 77"))

    def test_figure_eight(self):
        before = [("n3", "term 3 3; log 1 1 3"), ("n1", "term 4 1 1; log 1 1 2"),
                  ("n2", "term 4 1; log 1 1 2")]
        self.check("raft_commit_is_final", "n1 commits entry 3 of term 2 in term 4, and n3 could",
                   before, ("n1", "commit 3"), ("n1", "log 1 1 2 4"))
        self.history(*before, ("n1", "log 1 1 2 4"), ("n2", "log 1 1 2 4"), ("n1", "commit 4"))

    def test_a_log_that_is_compacted_cut_and_filled_again(self):
        self.history(("n2", "log 1 1 1 1"), ("n2", "snapshot 2 1"), ("n2", "log 1 1 1 2 2"))
        self.assertEqual([r["arg1"] for r in self.records("raft_cut", "n2")], [3])
        self.assertEqual([(r["arg1"], r["arg2"]) for r in self.records("raft_logged", "n2")][4:],
                         [(4, 2), (5, 2)])

    def test_progress(self):
        named = {"more": "eventually: [raft_progress]"}
        done = [("n1", "log 1 1 1")] + [(n, "log 1 1 1") for n in ("n2", "n3")]
        done += [(n, "commit 3") for n in ("n1", "n2")]
        self.assertIn("n3 has applied 0 of its leader's 3", self.history(*done, code=2, **named))
        self.assertIn("no member leads", self.history(("n1", "term 2"), code=2, **named))
        self.history(*done, ("n3", "commit 3"), **named)

    def quiet_period(self, *steps, code):
        steps = ((1, "n1", "term 1 1 1"), (2, "all", "log 1 1"), (3, "n1", "commit 2"), *steps)
        return self.play(*(f'at: 1ms, command: "later {at}; {what}", to: {to}'
                           for at, to, what in steps),
                         code=code, nodes=3, duration="30s", more="eventually: [raft_progress]")

    def test_an_election_at_the_end_is_no_lack_of_progress(self):
        self.quiet_period((4, "all", "commit 2"), (29, "n1", "term 2"), code=0)

    def test_an_election_at_the_end_excuses_no_lagging_member(self):
        self.assertIn("n2 has applied 0", self.quiet_period((29, "n1", "term 2 1 1"), code=2))

    def test_leaders_that_never_commit_make_no_progress(self):
        self.assertIn("none was applied", self.quiet_period(
            (4, "all", "commit 2"), (22, "n1", "log 1 1 1"), (26, "n1", "term 2"),
            (27, "n2", "term 2 2 1"), (28, "n2", "log 1 1 2"), code=2))

    def test_progress_waits_for_what_a_slow_disk_has_begun(self):
        said = self.play("at: 1s, for: 1s, disk: slow, latency: 25s, on: n1",
                         'at: 1500ms, command: "sync 0; term 1 1 1", to: n1', nodes=1, code=2,
                         duration="20s", more="eventually: [raft_progress]")
        self.assertIn("never exercised", said)
