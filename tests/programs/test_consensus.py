# SPDX-License-Identifier: Apache-2.0
"""The suite in examples/consensus."""

import json
import os
import re
import subprocess

import pytest

from build_directory import BUILD, ROOT

SUITE, STATE, MUSTER = ROOT / "examples/consensus", BUILD / "consensus", BUILD / "tools/muster"
LIBRARIES = sorted(path.parent.name for path in SUITE.glob("*/build-node"))

pytestmark = pytest.mark.xdist_group("consensus")  # the tests share their builds


@pytest.fixture(autouse=True)
def lasting_go_cache(monkeypatch):
    """XDG_CACHE_HOME is empty in every session, which would compile each library again."""
    monkeypatch.setenv("GOCACHE", os.getenv("GOCACHE") or os.path.expanduser("~/.cache/go-build"))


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
    assert ("no run reached leadership_transferred, snapshot_installed, snapshot_taken, "
            "voter_removed_and_added;") in missed


@pytest.mark.ci
def test_a_node_must_report_what_it_applies(tmp_path):
    library = filtered_library(tmp_path, "NODE | stdbuf -oL sed /^applied/d")
    done = fuzz(1, library, "--cpu-time=1s", state=tmp_path / "state")
    assert "no node has `applied`" in done.stderr and "| 1 new |" in done.stdout


@pytest.mark.parametrize("words, message", [
    (["nosuch"], "neither one of dragonboat, "),
    (["dragonboat", "--cpu-time=5"], "such as 90s"),
])
def test_bad_arguments(words, message):
    assert message in fuzz(2, *words).stderr


@pytest.mark.slow
@pytest.mark.timeout(3600)
@pytest.mark.parametrize("library", LIBRARIES)
def test_planted_bugs_are_caught(library):
    assert "caught by" in fuzz(0, library, "--cpu-time=10m", "--planted").stdout


@pytest.mark.slow
@pytest.mark.timeout(3600)
@pytest.mark.parametrize("library", [name for name in LIBRARIES
                                     if (SUITE / name / "known").exists()])
def test_known_failures_are_recognized(library, tmp_path):
    env = {**os.environ, "PATH": f"{build(library)}:{os.environ['PATH']}"}
    done = call(0, MUSTER, "fuzz", SUITE / library / "scenario.yaml", "--runs", "1", "--json", "-",
                "--known", SUITE / library / "known", env=env, cwd=tmp_path)
    assert {each["still_fails"] for each in json.loads(done.stdout)["known"]} == {True}


@pytest.mark.slow
def test_self_removal_reproduces_without_muster():
    done = call(1, "go", "run", "./self-removal", cwd=SUITE / "hashicorp-raft")
    assert "2 voters: a leader after the partition: false" in done.stdout
