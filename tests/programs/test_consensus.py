# SPDX-License-Identifier: Apache-2.0
"""The suite in examples/consensus."""

import json
import os
import re
import subprocess
from collections import namedtuple

import pytest

from build_directory import BUILD, ROOT

SUITE, STATE, MUSTER = ROOT / "examples/consensus", BUILD / "consensus", BUILD / "tools/muster"
LIBRARIES = sorted(path.parent.name for path in SUITE.glob("*/build-node"))
Bug = namedtuple("Bug", "library name found_by faults report search_terms")
BUGS = [Bug(library, name, *cells.split(" | ")) for library in LIBRARIES
        for name, cells in re.findall(r"^\| \[(\w+)]\(reproductions/\S+\) \| (.*) \|$",
                                      (SUITE / library / "README.md").read_text(), re.M)]
ONE_STAYS_AWAY = {"duration": "20s",
                  "timeline": [{"at": "2s", "crash": "n3", "until_progress": True}]}

pytestmark = pytest.mark.xdist_group("consensus")  # the tests share their builds


def call(code, *command, **options):
    done = subprocess.run(command, text=True, capture_output=True, **options)
    assert done.returncode == code, done.stdout + done.stderr
    return done


def fuzz(code, *words, state=STATE):
    return call(code, SUITE / "fuzz", "--muster", MUSTER, "--state", state, *words)


def build(library):
    out = STATE / library / "bin"
    out.mkdir(parents=True, exist_ok=True)
    call(0, "./build-node", out, cwd=SUITE / library)
    return out


def filtered_library(directory, edit):
    """A library outside the suite: the hashicorp/raft node, with a pipeline around NODE."""
    script = directory / "build-node"
    script.write_text(f'#!/bin/sh\ncd "{SUITE}/hashicorp-raft" && exec ./build-node "$@"\n')
    script.chmod(0o755)
    edit = edit.replace("NODE |", "NODE | stdbuf -oL sed '/^raft /d' |")  # a pipe delays them
    (directory / "scenario.yaml").write_text(json.dumps({
        "version": 2, "include": str(SUITE / "hashicorp-raft/scenario.yaml"),
        "fuzz": {"faults": ["clock_drift"]},  # the library's own bugs are not the subject here
        "cluster": {"config": {"run": ["sh", "-c", edit.replace("NODE", "hashicorp-raft-node")]}}}))
    return directory


@pytest.mark.ci
def test_a_campaign_resumes_and_rejects_a_node_that_leaves_out_parts(tmp_path):
    library = filtered_library(
        tmp_path, "stdbuf -oL sed -E '/remove|transfer/d' | NODE | "
                  "stdbuf -oL sed '/^snapshot/d'")
    first, again = (fuzz(2, library, "--cpu-time=3s", state=tmp_path / "state") for _ in range(2))
    assert re.fullmatch(r"\| hashicorp/raft \| 1\.7\.3 \| [1-9]\d* \| [\d.]+ \| [4-9]\d% of [\d,]+ "
                        r"\| none \|\n", first.stdout)
    assert again.stdout == first.stdout and "simulated" not in again.stderr
    missed = again.stderr.splitlines()[-1]
    assert ("no run reached leader_stepped_down, leadership_transferred, snapshot_installed, "
            "snapshot_taken, voter_removed_and_added;") in missed


@pytest.mark.ci
def test_a_node_must_report_what_it_applies(tmp_path):
    library = filtered_library(tmp_path, "NODE | stdbuf -oL sed /^applied/d")
    done = fuzz(1, library, "--cpu-time=1s", state=tmp_path / "state")
    assert "no node has `applied`" in done.stderr and "| 1 new |" in done.stdout


@pytest.mark.slow
@pytest.mark.timeout(900)
@pytest.mark.parametrize("pipeline, edit, message", [
    ("{} | NODE", "/final/d", "n3 does not answer"),
    ("NODE | {}", "/^applied/{s/.[0-9]*$//;s/applied/restored/}", "n3 gets writes only in snap"),
])
def test_a_follower_that_catches_up_must_also_answer_and_append(pipeline, edit, message, tmp_path):
    on_n3 = f"stdbuf -oL sed \"$([ $(uname -n) != n3 ] || echo '{edit}')\""
    library = filtered_library(tmp_path, pipeline.format(on_n3))
    scenario = json.loads((library / "scenario.yaml").read_text())
    scenario["parameters"] = {"request": '{f = "transfer", key = "cluster", value = "n1"}'}
    (library / "scenario.yaml").write_text(json.dumps(scenario))
    assert message in fuzz(1, library, "--cpu-time=1s", state=tmp_path / "state").stderr


@pytest.mark.slow
def test_the_node_that_is_furthest_behind_is_named(tmp_path):
    for node, edit in {"n1": "", "n2": "/^applied 1 /b;/^applied/d", "n3": "/^applied/d"}.items():
        (tmp_path / f"{node}.sed").write_text(edit)
    path = filtered_library(tmp_path, "NODE | stdbuf -oL sed -f $(uname -n).sed") / "scenario.yaml"
    request = '{f = "transfer", key = "cluster", value = "n1"}'
    path.write_text(json.dumps({**json.loads(path.read_text()), "parameters": {"request": request},
                                "workload": {"vary": False, "until": "3s"}}))
    env = {**os.environ, "PATH": f"{build('hashicorp-raft')}:{os.environ['PATH']}"}
    assert "n3 has 0 of" in " ".join(call(2, MUSTER, "run", path, env=env).stdout.split())


@pytest.mark.ci
def test_a_variant_changes_the_scenario(tmp_path):
    library = filtered_library(tmp_path, "[ $(uname -n) != n5 ] && exec NODE")
    done = fuzz(2, library, "--variant=five-nodes", "--cpu-time=1s", state=tmp_path / "state")
    assert "n5 exited" in done.stderr


@pytest.mark.ci
@pytest.mark.parametrize("edit, message", [
    ("""'s/"ok"/"fail"/'""", "answered `fail` to write"),
    ("""-e '/^applied 2 /d' -e 's/"ok"/"info"/'""", "applied position 3 right after 1"),
    ("""-e '/^applied 1 /d' -e 's/"ok"/"info"/'""", "applied position 2 right after 0"),
    ("'s/^snapshot .*/restored 9999/'", "restored 9999 writes, but only"),
])
def test_false_reports_are_caught(edit, message, tmp_path):
    library = filtered_library(tmp_path, f"NODE | stdbuf -oL sed {edit}")
    assert message in fuzz(1, library, "--cpu-time=1s", state=tmp_path / "state").stderr


@pytest.mark.parametrize("edit, message", [
    pytest.param("s/remove/add/", "acknowledged `remove n3`, but no node's", marks=pytest.mark.ci),
    pytest.param("s/add/remove/", "acknowledged `add n3`, but no node's", marks=pytest.mark.ci),
    pytest.param("/^voters n1 n2 n3/d", "does not have n3 among its", marks=pytest.mark.slow),
    pytest.param("s/^voters n1 n2 n3/voters n1 n2 | n1 n2 n3/", "n3 stays in a joint",
                 marks=pytest.mark.slow),
    pytest.param("", None, marks=pytest.mark.ci),
])
def test_membership_is_verified(edit, message, tmp_path):
    pipeline = f"stdbuf -oL sed '/n3/{{{edit}}}' | NODE"
    if "voters" in edit:  # n3 cannot be the leader that adds it
        pipeline = f"NODE | stdbuf -oL sed \"$([ $(uname -n) != n3 ] || echo '{edit}')\""
    path = filtered_library(tmp_path, pipeline) / "scenario.yaml"
    request = '{f = "remove", key = "cluster", value = "n3"}'
    path.write_text(json.dumps({**json.loads(path.read_text()), "parameters": {"request": request},
                                "workload": {"vary": False, "until": "3s"}}))
    env = {**os.environ, "PATH": f"{build('hashicorp-raft')}:{os.environ['PATH']}"}
    code = 2 if "voters" in edit else 1 if message else 0  # liveness, safety, pass
    done = call(code, MUSTER, "run", path, env=env, cwd=tmp_path)
    output = " ".join((done.stdout + done.stderr).split())
    assert message in output if message else "goal 'voter_removed_and_added'" not in output


@pytest.mark.ci
@pytest.mark.parametrize("start, code, more", [
    (8, 1, {}), (2, 0, {}), (14, 1, ONE_STAYS_AWAY), (8, 0, ONE_STAYS_AWAY)])
def test_a_flood_of_messages_fails_only_after_the_faults(start, code, more, tmp_path):
    (tmp_path / "flood.pl").write_text(f"""use Socket; sleep {start};
        socket S, AF_INET, SOCK_DGRAM, 0; $to = pack_sockaddr_in(9, inet_aton("n2"));
        send S, "x", 0, $to for 1..20000""")
    path = filtered_library(tmp_path, "[ $(uname -n) = n1 ] && perl flood.pl & exec NODE")
    path /= "scenario.yaml"
    path.write_text(json.dumps({**json.loads(path.read_text()), "workload": {"until": "5s"},
                                **more}))
    env = {**os.environ, "PATH": f"{build('hashicorp-raft')}:{os.environ['PATH']}"}
    done = call(code, MUSTER, "run", path, env=env, cwd=tmp_path)
    assert ("no_message_loop" in done.stdout) == bool(code)


@pytest.mark.ci
@pytest.mark.parametrize("node", ["NODE", "NODE | cat"], ids=["raft lines", "no raft lines"])
def test_a_library_may_lack_membership_changes_and_transfers(node, tmp_path):
    path = filtered_library(tmp_path, f"stdbuf -oL sed /cluster/Q | {node}") / "scenario.yaml"
    path.write_text(json.dumps({**json.loads(path.read_text()),
                                "parameters": {"membership": False, "transfer": False},
                                "timeline": [{"at": "2s", "crash": "follower", "for": "6s"},
                                             {"at": "9s", "pause": "leader", "for": "1500ms"}]}))
    env = {**os.environ, "PATH": f"{build('hashicorp-raft')}:{os.environ['PATH']}"}
    call(0, MUSTER, "run", "--strict", path, env=env, cwd=tmp_path)


@pytest.mark.ci
def test_a_cluster_without_failover_fails(tmp_path):
    (tmp_path / "x.yaml").write_text(json.dumps({
        "version": 2, "include": str(SUITE / "consensus.inc.yaml"),
        "parameters": {"membership": False, "transfer": False},
        "cluster": {"config": {"run": ["perl", str(ROOT / "tests/programs/fixed_leader.pl")]}},
        "fuzz": {"faults": ["pause", "partition", "kill"]}}))
    done = call(2, MUSTER, "fuzz", "x.yaml", "-j1", "--runs=32", "--fail-fast", "--shrink-time=0",
                "--json", "-", cwd=tmp_path)
    assert json.loads(done.stdout)["findings"][0]["property"] == "majority_works"


@pytest.mark.parametrize("words, message", [
    (["nosuch"], "neither one of dragonboat, "),
    (["dragonboat", "--cpu-time=5"], "such as 90s"),
])
def test_bad_arguments(words, message):
    assert message in fuzz(2, *words).stderr


@pytest.mark.release
@pytest.mark.timeout(3600)
@pytest.mark.parametrize("library", LIBRARIES)
def test_planted_bugs_are_caught(library):
    assert "caught by" in fuzz(0, library, "--cpu-time=10m", "--planted").stdout


@pytest.mark.release
@pytest.mark.timeout(3600)
@pytest.mark.parametrize("library", [name for name in LIBRARIES
                                     if (SUITE / name / "known").exists()])
def test_known_failures_are_recognized(library, tmp_path):
    env = {**os.environ, "PATH": f"{build(library)}:{os.environ['PATH']}"}
    done = call(0, MUSTER, "fuzz", SUITE / library / "scenario.yaml", "--runs", "1", "--json", "-",
                "--known", SUITE / library / "known", env=env, cwd=tmp_path)
    assert {each["still_fails"] for each in json.loads(done.stdout)["known"]} == {True}


@pytest.mark.release
@pytest.mark.timeout(900)
@pytest.mark.parametrize("library, name", [(bug.library, bug.name) for bug in BUGS])
def test_bugs_reproduce_without_muster(library, name):
    directory = SUITE / library
    command = list(directory.glob("reproductions/reproduce-*")) or ["go", "run", "./reproductions"]
    options = {"cwd": directory, "env": {**os.environ, "CGO_ENABLED": "0"}}
    assert call(0, *command, name, **options).stdout.startswith("bug: ")
    assert call(0, *command, name, "--control", **options).stdout.startswith("correct: ")


def test_results_count_the_reproductions():
    bugs = [bug for bug in BUGS if bug.report != "the same bug"]
    assert all(bug.found_by in ("muster", "reading") for bug in bugs)
    found = sum(bug.found_by == "muster" for bug in bugs)
    results = " ".join((ROOT / "docs/results.md").read_text().split())
    assert (f" {len(bugs)} bugs have reproductions without muster: muster found {found}, and "
            f"{len(bugs) - found} came from reading") in results
    assert ("None counts as new" in results) == all(bug.report != "none" for bug in bugs)


@pytest.mark.release
@pytest.mark.timeout(900)
@pytest.mark.parametrize("library", [path.parent.name for path in sorted(SUITE.glob("*/findings"))])
def test_kept_findings_still_fail(library):
    env = {**os.environ, "PATH": f"{build(library)}:{os.environ['PATH']}"}
    assert "as expected" in call(0, MUSTER, "run", SUITE / library / "findings", env=env).stdout


@pytest.mark.slow
def test_an_unreadable_snapshot_is_no_hole_in_the_log(tmp_path):
    (tmp_path / "x.yaml").write_text(json.dumps({
        "version": 2, "include": f"{SUITE}/hashicorp-raft/scenario.yaml", "seeds": 2,
        "parameters": {"membership": False},
        "timeline": [{"at": "6s", "for": "1s", "disk": "error", "on": "follower"}]}))
    env = {**os.environ, "PATH": f"{build('hashicorp-raft')}:{os.environ['PATH']}"}
    call(0, MUSTER, "run", "x.yaml", env=env, cwd=tmp_path)


@pytest.mark.release
@pytest.mark.timeout(1800)
def test_the_rust_node_replaces_a_leader_without_a_quorum(tmp_path):
    text = (SUITE / "openraft/findings/leader-without-quorum.yaml").read_text()
    text = text.replace("QUORUM_PROBE: 0", "").replace("expect_failure: majority_works", "")
    (tmp_path / "x.yaml").write_text(text.replace("../", f"{SUITE}/openraft/"))
    env = {**os.environ, "PATH": f"{build('openraft')}:{os.environ['PATH']}"}
    call(0, MUSTER, "run", "x.yaml", env=env, cwd=tmp_path)


@pytest.mark.release
@pytest.mark.timeout(1800)
def test_a_dragonboat_replica_reports_its_own_removal(tmp_path):
    (tmp_path / "x.yaml").write_text(json.dumps({
        "version": 2, "include": str(SUITE / "dragonboat/scenario.yaml"),
        "parameters": {"request": '{f = "remove", key = "cluster", value = "n3"}'},
        "workload": {"vary": False}}))
    env = {**os.environ, "PATH": f"{build('dragonboat')}:{os.environ['PATH']}"}
    log = call(0, MUSTER, "logs", "x.yaml", "--node=n3", "--until=4s", env=env, cwd=tmp_path).stdout
    assert "Remove for itself" in log and "voters n1 n2\n" in log


@pytest.mark.release
@pytest.mark.timeout(1800)
def test_the_rust_node_passes_clippy():
    """Not in tools/lint-scripts, because it compiles the dependencies."""
    call(0, "cargo", "clippy", "--locked", "--all-targets", "--target-dir",
         STATE / "openraft/target", "--", "-D", "warnings", cwd=SUITE / "openraft")
