# SPDX-License-Identifier: Apache-2.0
"""`fuzz --known` with a hand-written scenario that expects its failure."""

import json
import subprocess

import pytest

from build_directory import BUILD

SCENARIO = {"version": 2, "name": "x", "duration": "5s", "fuzz": {"faults": ["crash"]}, "cluster": {
    "process": "lua", "nodes": 1,
    "script": 'always("up", function(e) return e.event ~= "crash", "it crashed" end) sleep(1e6)'}}


@pytest.mark.parametrize("base", [SCENARIO, {"version": 2, "include": "x.yaml"}])
@pytest.mark.parametrize("fault, excuses", [("crash", True), ("pause", False)])
def test_it_excuses_the_failure_while_it_fails(tmp_path, base, fault, excuses):
    (tmp_path / "x.yaml").write_text(json.dumps(SCENARIO))
    (tmp_path / "known.yaml").write_text(json.dumps({
        **base, "timeline": [{"at": "1s", fault: "n1", "for": "1s"}], "expect_failure": "up",
        "finding": {"scenario": "x", "property": "up", "message": "it crashed"}}))
    done = subprocess.run([BUILD / "tools/muster", "fuzz", "x.yaml", "-j1", "--runs=8", "--json=-",
                           "--shrink-time=0", "--known=known.yaml"], cwd=tmp_path, text=True,
                          capture_output=True)
    assert done.returncode == (0 if excuses else 1), done.stderr
    known, = json.loads(done.stdout)["known"]
    assert known["still_fails"] == (known["count"] > 0) == excuses
    assert ("now passes" in done.stderr) != excuses
