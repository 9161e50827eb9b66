# SPDX-License-Identifier: Apache-2.0
"""The Lua declaration recovers_when(), and its effect on a workload's final operations."""

import json
import subprocess

import pytest

from build_directory import BUILD

# Both nodes serve until the final operations, which only the leader accepts.
NODE = """
local wrote = event "wrote"
local seen, count = {}, 0
%s("enough", function(e)
  if e.event == "wrote" and not seen[e[1]] then seen[e[1]], count = true, count + 1 end
  return count >= %d, count .. " distinct writes"
end)
leading(me == "n1")
while true do
  local op = workload.next()
  if op.value and me == "n1" then wrote(op.value) end
  if op.value and me == "n2" then workload.fail(op, "follower") else workload.ok(op) end
end
"""
MODEL = """return {step = function() return true end, generate = function() return {f = "put"} end,
                   final = {function(id) return {f = "put", value = id} end}}"""


@pytest.mark.parametrize("declaration, writes, keys, failure", [
    ("recovers_when", 1, {"recovery": True}, None),
    ("eventually", 1, {"recovery": True}, "the final put of n2 still fails"),
    ("recovers_when", 3, {"recovery": True}, None),
    ("recovers_when", 9, {"recovery": "2m"}, "enough does not hold: 5 distinct writes"),
    ("recovers_when", 9, {"recovery": True, "lenient": True, "fuzz": {"until": "1s"},
                          "timeline": [{"at": "1s", "crash": "n2"}]}, None),
    ("recovers_when", 1, {}, None),
    ("recovers_when", 3, {}, None),
    ("recovers_when", 99, {}, "enough does not hold"),
    ("recovers_when", 3, {"recovery": False}, "never true in the final"),
])
def test_verdict(tmp_path, declaration, writes, keys, failure):
    (tmp_path / "x.yaml").write_text(json.dumps({
        "version": 2, "duration": "5s", **keys,
        "cluster": {"process": "lua", "nodes": 2, "script": NODE % (declaration, writes)},
        "workload": {"model": "lua", "script": MODEL, "clients": "all"}}))
    done = subprocess.run([BUILD / "tools/muster", "run", "x.yaml"], cwd=tmp_path, text=True,
                          capture_output=True)
    assert done.returncode == (2 if failure else 0), done.stdout + done.stderr
    assert (failure or "passed") in done.stdout
