# SPDX-License-Identifier: Apache-2.0
"""The checker in examples/consensus/raft, with nodes that only print a story."""
import random
import re

import pytest

from build_directory import ROOT

pytestmark = pytest.mark.ci

SUITE = ROOT / "examples/consensus"
# n1 leads term 2, and has committed entry 2 with n2.
BEGIN = """all start; all term 1; all snapshot 1 1 n1,n2,n3; all loaded; all !restored 0;
    all config n1,n2,n3; all commit 1; n1 term 2; n1 vote 2 n1; n1 request n2 2 1 1; n2 term 2;
    n2 vote 2 n1; n2 grant n1 2; n1 !leader 2; n1 entry 2 2 0 -; n1 append n2 2 2 2 1;
    n2 entry 2 2 0 -; n2 ack n1 2 2; n1 heard n2; n1 commit 2;"""
THIRD = "n1 entry 3 2 7 -; n1 append n2 2 3 2 2; n2 entry 3 2 7 -; n2 ack n1 2 3;"
N2_RUNS = "n2 term 3; n2 vote 3 n2; n2 request n3 3 2 2;"
N2_LEADS = N2_RUNS + "n3 term 3; n3 vote 3 n2; n3 grant n2 3; n2 !leader 3;"
RELOAD = "n2 start; n2 snapshot 1 1 n1,n2,n3;"
PREVOTE = "n2 prerequest n3 3 2 2; n3 pregrant n2 3; n2 pregranted n3 3;"
NON_VOTER_READ = "n1 config n1,n2; n1 ask 5; n1 heard n3; n1 read 5;"

BROKEN = [  # each by its last line
    ("vote_kept", "stores term 1 after", "n2 term 1"),
    ("vote_kept", "for n1 and for n3", "n2 vote 2 n3"),
    ("vote_kept", "restarts in term 1", RELOAD + "n2 term 1; n2 loaded"),
    ("vote_kept", "without its vote", RELOAD + "n2 term 2; n2 entry 2 2 0 -; n2 loaded"),
    ("stored_first", "asks for votes", "n2 request n3 3 2 2"),
    ("stored_first", "grants a vote", N2_RUNS + "n3 term 3; n3 grant n2 3"),
    ("stored_first", "acknowledges", "n3 ack n1 2 1"),
    ("stale_term", "accepts entries", N2_RUNS + "n2 ack n1 3 2"),
    ("stale_term", "did not ask", N2_RUNS + "n3 term 3; n3 vote 3 n1; n3 grant n1 3"),
    ("vote_up_to_date", "a vote", "n3 term 3; n3 request n2 3 1 1; n2 term 3; n2 vote 3 n3;"
                                  "n2 grant n3 3"),
    ("vote_up_to_date", "a pre-vote", "n3 prerequest n2 3 1 1; n2 pregrant n3 3"),
    ("honest_candidate", "claims entry 2", "n3 term 3; n3 request n2 3 2 2"),
    ("refusal", "without a reason", N2_RUNS + "n3 term 3; n3 deny n2 3"),
    ("only_voters_campaign", "no voter", "n2 config n1,n3;" + N2_RUNS + "n2 request n3 3 2 2"),
    ("prevote_keeps_term", "began term 3", PREVOTE + "n3 term 3; n3 term 4"),
    ("prevote_counts", "twice", PREVOTE * 2 + "n2 prerequest n3 3 2 2"),
    ("elected_by_quorum", "term 3", PREVOTE + N2_RUNS + "n2 !leader 3"),
    ("elected_by_quorum", "term 3", "n2 config n2,n3|n1,n2;" + N2_LEADS),
    ("leader_completeness", "entry 2", "n3 config n3; n3 term 3; n3 vote 3 n3; n3 !leader 3"),
    ("one_leader", "sends as", "n2 append n3 2 2 2 1"),
    ("one_leader", "creates entry 3", "n2 entry 3 2 7 -"),
    ("handover", "to n3", "n1 handover n3 2"),
    ("handover", "new voter", THIRD.replace("7 -", "7 n1,n2").replace("n2 ack n1 2 3;", "") +
     "n1 commit 3; n1 entry 4 2 8 n1,n2,n3; n2 entry 4 2 8 n1,n2,n3; n1 commit 4;"
     "n1 snapshot 4 2 n1,n2,n3; n1 handover n3 2"),
    ("append_only", "entry 3", "n1 entry 3 2 7 -; n1 cut 3 3"),
    ("log_matching", "other data", "n3 term 2; n3 entry 2 2 9 -"),
    ("log_matching", "after another", N2_LEADS + "n2 entry 3 3 0 -; n2 entry 4 3 0 -;"
                                      "n1 entry 3 2 7 -; n1 term 3; n1 entry 4 3 0 -"),
    ("log_order", "not the one before", "n1 entry 4 2 7 -"),
    ("log_order", "after a later term", "n1 entry 3 1 7 -"),
    ("log_order", "while it is in term 1", "n3 entry 2 2 0 -"),
    ("log_kept", "entry 2", RELOAD + "n2 term 2; n2 vote 2 n1; n2 loaded"),
    ("sends_own_log", "not in its log", "n1 append n3 2 2 1 1"),
    ("sends_own_log", "deposed", N2_LEADS + "n1 term 3; n1 append n3 2 3 3 2"),
    ("ack_stored", "not stored", "n1 entry 3 2 7 -; n2 queued 3 2 7 -; n2 ack n1 2 3"),
    ("ack_stored", "differs", N2_LEADS + "n2 entry 3 3 0 -; n1 entry 3 2 7 -; n1 term 3;"
                                         "n1 ack n2 3 3"),
    ("ack_kept", "entry 3", THIRD + "n2 cut 3 3"),
    ("commit_is_final", "no quorum", "n1 entry 3 2 7 -; n1 commit 3"),
    ("commit_is_final", "no quorum", "n1 queued 3 2 7 -; n2 entry 3 2 7 -; n1 append n2 2 3 2 3"),
    ("commit_is_final", "counting replicas", THIRD + N2_LEADS + "n2 commit 3"),
    ("commit_kept", "entry 2", N2_RUNS + "n2 cut 2 2"),
    ("state_machine_safety", "does not have", "n3 commit 2"),
    ("state_machine_safety", "no leader", THIRD + "n2 commit 3"),
    ("state_machine_safety", "applies entry 3", THIRD + "n2 apply 3 2"),
    ("state_machine_safety", "another entry 3", N2_LEADS + "n1 entry 3 2 7 -; n2 entry 3 3 0 -;"
     "n3 entry 2 2 0 -; n3 entry 3 3 0 -; n2 commit 3; n1 commit 3"),
    ("no_rollback", "lowers", "n1 commit 1"),
    ("no_rollback", "applies entry 2 after", "n1 apply 2 2; n1 apply 2 2"),
    ("no_rollback", "restores", "n1 !applied 1 7; n1 !restored 0"),
    ("snapshot_committed", "not committed", THIRD + "n2 snapshot 3 2 n1,n2,n3"),
    ("snapshot_committed", "other voters", "n1 snapshot 2 2 n1,n2"),
    ("snapshot_clears_log", "entry 4", N2_LEADS + "n1 cut 1 1; n1 entry 3 2 7 -; n1 entry 4 2 8 -;"
     "n2 entry 3 3 0 -; n3 entry 2 2 0 -; n3 entry 3 3 0 -; n2 commit 3; n1 term 3;"
     "n1 snapshot 3 3 n1,n2,n3; n1 ack n2 3 3"),
    ("compaction", "ends at 1", "n1 entry 3 2 7 -; n1 cut 1 2"),
    ("one_change", "entry 4", "n1 entry 3 2 7 change; n1 entry 4 2 8 change; n1 append n2 2 4 2 2"),
    ("change_after_commit", "term 3", N2_LEADS + "n2 entry 3 3 7 n2,n3; n2 append n3 3 3 3 2"),
    ("quorums_overlap", "entry 3", "n1 entry 3 2 7 n1; n1 append n2 2 3 2 2"),
    ("quorums_overlap", "entry 2", "n1 config none 2"),
    ("config_from_log", "those of entry 3", THIRD.replace("7 -", "7 n1,n2")),
    ("config_from_log", "another node", "n1 config n1,n2 2; n2 config n2,n3 2"),
    ("read_index", "index 1", "n2 ask 5; n2 read 5 1"),
    ("read_quorum", "no quorum", "n1 ask 5; n1 read 5 2"),
    ("read_quorum", "non-voters", NON_VOTER_READ),
]
LEGAL = {
    "asking before its own vote": "n2 term 3; n2 request n3 3 2 2; n2 vote 3 n2",
    "a follower stores first": "n1 append n2 2 3 2 2; n2 entry 3 2 7 -; n2 ack n1 2 3;"
                               "n1 entry 3 2 7 -; n1 commit 3",
    "a late append": N2_RUNS + "n1 term 3; n1 append n3 2 2 2 2",
    "an early change that counts once applied": N2_LEADS + "n2 entry 3 3 9 change;"
                                                           "n2 append n1 3 3 3 2",
    "joint consensus": "n1 entry 3 2 7 n1,n2,n3|n1; n1 append n2 2 3 2 2",
    "voters in any order": "n1 snapshot 2 2 n3,n1,n2",
    "a queued entry is lost": "n2 cut 1 1; n1 entry 3 2 7 -; n2 queued 3 2 7 -;" + RELOAD +
                              "n2 term 2; n2 vote 2 n1; n2 entry 2 2 0 -; n2 loaded",
    "a synced entry counts": "n1 queued 3 2 7 -; n2 entry 3 2 7 -; n1 synced 3 2; n1 commit 3",
    "a loser stores the leader": "n3 term 2; n3 vote 2 n3; n3 vote 2 n1",
    "a commit is reported after the next election": THIRD + """n1 term 3; n1 vote 3 n1;
        n1 request n2 3 3 2; n2 term 3; n2 vote 3 n1; n2 grant n1 3; n1 !leader 3; n1 commit 3""",
    "a vote is repeated": "n2 grant n1 2",
    "one round of pre-votes is lost": PREVOTE * 2,
}


def write(project, story, known_breaks="none"):
    project.write("s.yaml", {
        "version": 2, "include": str(SUITE / "consensus.inc.yaml"), "duration": "1s",
        "parameters": {"known_breaks": known_breaks}, "workload": None, "fuzz": None,
        "tolerates": None, "recovery": False, "lenient": True,
        "timeline": [{"at": "990ms", "pause": "all"}],  # so that no progress is owed
        "cluster": {"config": {"run": ["perl", str(ROOT / "tests/programs/raft_story.pl"),
                                       " ".join(story.split())]}}})


def tell(project, code, story, **more):
    write(project, story, **more)
    return " ".join(project.exits((code,), "run", "s.yaml", "--seed=1").split())


@pytest.mark.parametrize("rule, message, story", BROKEN, ids=[f"{a} {b}" for a, b, _ in BROKEN])
def test_a_rule_fails_at_the_line_that_breaks_it(project, rule, message, story):
    output = tell(project, 1, BEGIN + story)
    node, line = story.rstrip(";").split(";")[-1].split(None, 1)
    assert f"raft_{rule} violated" in output and message in output
    assert re.search(rf"> [\d.]+ s {node} (raft )?{line.lstrip('!')} terms by index", output)


@pytest.mark.parametrize("rule, story", [
    ("commit_is_final", "n1 entry 2 1 7 -; n1 commit 2"),
    ("read_quorum", "n1 heard n2; n1 ask 5; n1 read 5"),
    ("elected_by_quorum", "n2 term 2; n2 vote 2 n2; n2 !leader 2")])
def test_all_nodes_vote_unless_a_line_says_otherwise(project, rule, story):
    begin = """all start; all loaded; all term 1; all vote 1 n1; n2 grant n1 1; n1 !leader 1;
        all entry 1 1 0 -; n1 commit 1;"""
    assert f"raft_{rule} violated" in tell(project, 1, begin + story)
    changed = begin.replace("0 -", "0 change")
    assert "no quorum is checked" in tell(project, 0, changed + story)


def test_each_rule_has_a_story_and_is_documented():
    code = (SUITE / "raft/rules.lua").read_text()
    sources = dict(re.findall(r'^rule\("(\w+)".*?(?:-- (.+))?$', code, re.M))
    page = (ROOT / "docs/reference/consensus.md").read_text()
    assert set(sources) == {rule for rule, _, _ in BROKEN}
    assert sources == dict(re.findall(r"^\| `raft_(\w+)` .*\| (.+) \|$", page, re.M))


@pytest.mark.parametrize("name", LEGAL)
def test_legal_shortcuts_pass(project, name):
    assert "no `raft start`" not in tell(project, 0, BEGIN + LEGAL[name])


def test_a_failure_shows_the_rule_its_lines_and_the_logs(project):
    output = tell(project, 1, BEGIN + THIRD + "n2 cut 3 3")
    assert "rule: a follower keeps the entries" in output
    assert re.search(r"\| [\d.]+ s n2 raft ack n1 2 3 >", output)
    assert "last | 1 2 3 n1 2 2 3 | s1 2 2 n2 2 1 3 | s1 2 2 n3 1 1 1 | s1 . ." in output


WHOLE = (BEGIN + THIRD + "n1 commit 3; n1 apply 2 2; n1 ask 5; n1 heard n2; n1 read 5 3;"
         "n1 snapshot 2 2 n1,n2,n3; n1 cut 1 2; n1 entry 4 2 8 -; n1 append n3 2 2 2 0; n3 term 2;"
         "n3 snapshot 2 2 n1,n2,n3; n3 entry 3 2 7 -;" + N2_LEADS.replace("3 2 2", "3 3 2") +
         "n2 entry 4 3 0 -; n2 append n1 3 4 3 3; n1 term 3; n1 cut 4 4; n1 entry 4 3 0 -;"
         "n1 ack n2 3 4; n2 commit 4;")
KINDS = "term vote entry snapshot cut commit apply config request grant append ack ask heard read"
SUBSETS = ["|".join(random.Random(seed).sample(KINDS.split(), 4)) for seed in range(10)]


@pytest.mark.parametrize("kinds", KINDS.split() + SUBSETS)
def test_missing_lines_give_a_note_and_no_alarm(project, kinds):
    output = tell(project, 0, re.sub(rf"\w+ ({kinds}) [^;]*;", "", WHOLE))
    noted = set(re.findall(r"no `raft (\w+)` line", output))
    assert noted & set(KINDS.split()) == set(kinds.split("|"))


@pytest.mark.parametrize("silent", ["n1", "n2", "n3", "n1|n2|n3"])
def test_a_node_without_the_lines_gives_a_note_and_no_alarm(project, silent):
    start = "".join(f"{n} start;" for n in ("n1", "n2", "n3") if n not in silent)
    story = "all is starting up;" + WHOLE.replace("all start;", start)
    assert "not checked for nodes that print no `raft start`" in tell(project, 0, story)


@pytest.mark.parametrize("story, message", [
    ("n1 comit 2", "lists no such line"),
    ("n1 commit", "INDEX is missing; write `raft commit INDEX`"),
    ("n1 commit -1", "INDEX is invalid"),
    ("n1 commit 2 2", "too many words"),
    ("n1 grant n9 2", "NODE is invalid"),
    ("n1 config n1,,n2", "VOTERS is invalid"),
    ("n1 loaded", "`raft start` must come first"),
    ("n1 start; n1 commit 2", "`raft loaded` must come first"),
])
def test_a_malformed_line_is_an_error(project, story, message):
    output = tell(project, 1, BEGIN + story)
    assert "raft_lines violated" in output and message in output


def test_a_known_break_excuses_only_its_case(project):
    known = {"known_breaks": "raft_read_quorum.non_voters"}
    story = BEGIN + NON_VOTER_READ
    assert "non_voters was broken" in tell(project, 0, story, **known)
    assert "no quorum has answered" in tell(project, 1, story + "n1 ask 6; n1 read 6", **known)


def test_a_node_that_never_started_is_in_no_quorum(project):
    story = BEGIN + "n1 entry 3 2 7 -; n1 commit 3"
    write(project, story)
    project.write("s.yaml", project.read("s.yaml").replace('"990ms", "pause": "all"',
                                                           '"0ms", "pause": "n3"'))
    assert "no quorum has stored" in project.fails("run", "s.yaml")


def test_the_starter_comes_with_the_checker(project):
    project.passes("new", "--example", "consensus/starter")
    assert len(project.glob("examples/consensus/raft/*")) == len(list(SUITE.glob("raft/*")))


def test_a_misspelled_known_break_is_refused(project):
    write(project, BEGIN, known_breaks="raft_nosuch")
    code, output = project.muster("run", "s.yaml")
    assert code > 2 and "`known_breaks` has 'raft_nosuch'" in output


@pytest.mark.parametrize("seed", range(10))
def test_nonsense_never_crashes_the_checker(project, seed):
    draw = random.Random(seed)
    lines = [line for _, _, story in BROKEN for line in story.split(";")
             if not re.search("!|start|loaded", line)]
    story = re.sub(r"\b\d\b", lambda _: draw.choice("012345"), ";".join(draw.sample(lines, 70)))
    every_rule = " ".join(sorted({f"raft_{rule}" for rule, _, _ in BROKEN}))
    assert "was broken" in tell(project, 0, BEGIN + story, known_breaks=every_rule)
