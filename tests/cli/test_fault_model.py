# SPDX-License-Identifier: Apache-2.0
"""Random timelines with overlapping faults: a probe's observations must match a reference model.

Faults begin and end on whole seconds. The probe on n1 measures once in each second."""

import glob
import json
import random
import re
from collections import namedtuple

import pytest

from common import Case

SEEDS, SECONDS = 120, 24
PROBE = """
if me == "n2" then while true do send("n1", (receive())) end end
local function timed(f, ...)
  local t = now()
  local ok = f(...)
  return (ok and 1 or 0) .. " " .. now() - t
end
local function ping() send("n2", "x") return receive(100) end
while true do
  local due = (math.floor((now() - 200) / 1000) + 1) * 1000 + 200
  sleep(due - now())
  if now() - due < 100 then
    print(table.concat({"seen", now() - due, wall() - 1767225599000 - now(),
      timed(disk.write, ("x"):rep(due / 100)), timed(disk.sync), timed(ping),
      timed(act, "open", 1)}, " "))
  end
end
"""
BASE = {"version": 2, "seeds": 1, "duration": f"{SECONDS}s", "network": {"latency": "1ms"},
        "disk": {"sync": "1ms"}, "targets": {"valve": {"runs": "open", "takes": "10ms"}},
        "cluster": {"process": "lua", "nodes": 2, "script": PROBE}}
Fault = namedtuple("Fault", "begin end entry sets clears")


def draw_fault(r):
    n, flag = r.choice([10, 20, 30]), r.random() < 0.5
    ms = f"{n}ms"
    entry, sets = r.choice([
        ({r.choice(["crash", "stop"]): "n1"}, {"down": 1}),
        ({"pause": "n1"}, {"paused": 1}),
        ({"slow": "n1", "by": ms}, {"slow": n}),
        ({"clock": "n1", "which": "wall", "step": "+" + ms}, {"step": n}),
        ({"clock": "n1", "which": "wall", "drift": f"{n}000ppm"}, {"drift": n}),
        ({"disk": "full"}, {"full": 1}),
        ({"disk": "error"}, {"error": 1}),
        ({"disk": "read_only"}, {"read_only": 1}),
        ({"disk": "slow", "latency": ms}, {"disk": n}),
        ({"disk": "rot"}, {}),
        ({"link": r.choice(["n1-n2", "n2-all"]), "latency": ms}, {"latency": n}),
        ({"link": "n2-n1", "loss": int(flag)}, {"loss": flag}),
        ({"partition": [["n1"], ["n2"]], "one_way": flag}, {"cut": 1}),
        ({"target": "valve", "takes": ms}, {"takes": n}),
        ({"target": "valve", "result": "fail" if flag else "success"}, {"fails": flag}),
        ({"health": {"n1": {"failures_1h": n}}}, {"failures_1h": n}),
        ({"health": {"all": {"failed_components": n}}}, {"failed": n}),
        ({"heal": True}, ["cut"]),
        ({"disk": "good"}, ["full", "error", "read_only", "disk"]),
    ])
    begin, end = r.randrange(1, SECONDS), SECONDS
    entry.update(at=f"{begin}s", optional=True)
    if isinstance(sets, list):
        return Fault(begin, begin, entry, {}, sets)
    if sets and r.random() < 0.85:
        end = begin + r.randint(1, 8)
        entry["for"] = f"{end - begin}s"
    return Fault(begin, end, entry, sets, [])


def draw_timeline(seed):
    r = random.Random(seed)
    left_out = r.choice(["down", "paused"])  # a restart ends a pause, which the model omits
    faults = [draw_fault(r) for _ in range(30)]
    return sorted((f for f in faults if left_out not in f.sets), key=lambda f: f.begin)


def value(faults, second, name, usual=0):
    """A fault lasts until its end, a repair, or a fault that sets another value."""
    result, end = usual, 0
    for f in faults:
        if f.begin <= second and name in f.clears:
            end = 0
        if f.begin <= second and name in f.sets:
            end = max(end, f.end) if f.sets[name] == result else f.end
            result = f.sets[name]
    return result if second < end else usual


def predict(faults, second):
    def v(name, usual=0):
        return value(faults, second, name, usual)

    if v("down") or v("paused"):
        return None
    slow, lost = v("slow"), v("loss") or v("cut")
    offset = (sum(f.sets.get("step", 0) for f in faults if f.begin <= second < f.end)
              + sum(value(faults, s, "drift") for s in range(second)) + v("drift") // 5)
    return [slow, offset, not (v("full") or v("read_only")), slow + v("disk"),
            not v("error"), slow + v("disk") + 1,
            not lost, slow + (100 if lost else 2 * v("latency", 1)),
            not v("fails"), slow + v("takes", 10) + 2]


class Model(Case):
    @pytest.mark.ci
    def test_a_probe_observes_the_active_faults(self):
        timelines = [draw_timeline(seed) for seed in range(SEEDS)]
        for seed, faults in enumerate(timelines):
            self.write(f"m/s{seed}x.json",
                       json.dumps({**BASE, "timeline": [f.entry for f in faults]}))
        self.run_("run", "m", "--trace-dir", "t", program="muster")
        for seed, faults in enumerate(timelines):
            with self.subTest(seed=seed):
                self.compare(faults, self.read(glob.glob(self.path(f"t/s{seed}x*"))[0]))

    def compare(self, faults, trace):
        seen, changes, health = {}, {}, " failed=0 failures_1h=0 "
        for line in trace.splitlines()[1:]:
            if '"seen ' in line:
                numbers = re.search(r'"seen ([^"]*)', line)[1].split()
                seen[json.loads(line)["t"] // 10**9] = [float(n) for n in numbers]
            elif '"p":"n1","k":"health_set"' in line:
                changes[json.loads(line)["t"] // 10**9] = line
        for second in range(SECONDS):
            got, want = seen.get(second), predict(faults, second)
            if got and want:
                for rounded in 0, 1, 3, 5, 7, 9:  # times; faults change them by 10 ms or more
                    if abs(got[rounded] - want[rounded]) <= 3:
                        got[rounded] = want[rounded]
            self.assertEqual(got, want, f"in second {second}")
            health = changes.get(second, health)
            for name in "failed", "failures_1h":
                self.assertIn(f" {name}={value(faults, second, name)} ", health)
