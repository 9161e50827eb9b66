# SPDX-License-Identifier: Apache-2.0
"""Every key in the table of faults changes the run, and every other key produces a warning."""

import glob
import json
import re

import pytest

from common import Case

LUA = """cluster:
  process: lua
  nodes: 2
  script: |
    task(function() while true do receive() end end)
    task(function() for i = 1, 99 do act("open", me:sub(2) + 0) sleep(900) end end)
    for i = 1, 99 do
      send("n2", "x") redis("INCR", "k") redis("EVAL", "return 1", 0)
      disk.read() disk.write(("x"):rep(i)) disk.sync() sleep(900)
    end
targets: {valve: {runs: open}}
"""
MUSTERD = """cluster:
  nodes: 4
  voters: 3
  next: [n1, n2, n4]
  config: {lease_ttl: 3s, heartbeat_every: 1s, while_leading: [a], on_change: [b]}
  configs: {other: {cooldowns: {safe_mode: 1s}}}
targets: {valve: {runs: safe_mode, takes: 1s, harms: subject}}
"""
# The smallest entry of each fault, and another value for each key.
FAULTS = {
    "slow": {"slow": "n1", "by": "1ms"}, "partition": {"partition": "[[n2], [n1, store]]"},
    "heal": {"heal": "true"}, "link": {"link": "n1-n2", "latency": "9ms"},
    "clock": {"clock": "n1", "drift": "1000ppm"}, "target": {"target": "valve", "takes": "1500ms"},
    "health": {"health": "{n1: {retry: 1}}"}, "command": {"command": "x"},
    "program": {"program": "all", "exits_after": "3s"}, "trigger": {"trigger": "safe_mode"},
    "pause_recovery": {"pause_recovery": "true"}, "anomaly": {"anomaly": "{type: x}"},
    "phase": {"phase": "x"}, "dry_run": {"dry_run": "true"}, "name": {"name": "n1", "as": "y"},
    "work": {"work": "{id: a, action: safe_mode}"}, "voter_init": {"voter_init": "n1", "floor": 1},
    "request": {"request": "x"}, "tell": {"tell": "x"},
}
REQUIRED = {"slow": {"latency": "1ms"}, "answer": {"error": "OOM"}, "evict": {"key": "k"},
            "failover": {"stay": "n2"},
            "set": {"key": "k", "value": 50}}
VALUES = {
    "for": "2s", "as": "x", "on": "follower", "to": "n2", "disk": "lost", "config": "other",
    "electorate": "next", "bootstrap": "true", "by": "50ms", "one_way": "true", "latency": "50ms",
    "tail": "{share: 1, max: 1s}", "loss": 1, "duplicate": 1, "reorder": 1, "bandwidth": 10,
    "connection": "subscription", "silent": "true", "which": "wall", "step": "+1s",
    "drift": "9000ppm", "master": 1, "replica": 2, "stay": "n1", "error": "BUSY", "key": "z",
    "value": 7, "runs": "close", "result": "fail", "takes": "1s", "heals": "n1", "fences": "false",
    "busy": "always", "exits_after": "2s", "code": 7, "stops_in": "1ms", "on_change_takes": "1s",
    "reason": "why", "floor": 9, "member": "n2", "text": "y", "recovers_in": "1s",
    "on_crash": "dies",
}
# `endpoint` has only one value, and no node here repeats an attempt.
NOT_COMPARED = {"endpoint", "deduplicates"}
# Entries without which a fault or key has nothing to act on.
CONTEXT = {"restart": "{at: 1s, crash: n1}", "resume": "{at: 1s, pause: n1}",
           "recovers_in": "{at: 6s, trigger: safe_mode}",
           "on_crash": "{at: 6s, trigger: safe_mode}, {at: 6500ms, crash: leader}",
           "stops_in": "{at: 5001ms, step_down: leader}",
           "on_change_takes": "{at: 5001ms, step_down: leader}",
           "stale_address": "{at: 6s, store: demote}, {at: 8s, store: reset}"}


class Keys(Case):
    def rows(self):
        """Each fault: its name, smallest entry, keys and the keys that Lua does not support."""
        page = self.run_("schema", "--markdown", "scenario", program="muster").stdout
        table = page.split("### Keys by fault")[1].split("\n#")[0]
        rows = re.findall(r"^\| `(\w+)` \|(.*?)\|(.*?)\|(.*?)\|", table, re.M)
        self.assertGreater(len(rows), 30)
        for verb, values, keys, not_lua in rows:
            # These need real programs: see tests/programs.
            if verb in ("exec", "dns", "stall", "answer", "short_reads"):
                continue
            keys = re.sub("address|keeps|files|fails|reply", "", keys)  # likewise
            for value in values.split() or [None]:
                entry = FAULTS.get(verb, {verb: value or "n1", **REQUIRED.get(value, {})})
                yield value or verb, entry, keys.split(), not_lua.split()

    def put(self, file, cluster, entry, context=(), more=""):
        entries = [*context, "{at: 5s, " + ", ".join(f"{k}: {v}" for k, v in entry.items()) + "}"]
        self.write(f"k/{file}.yaml", f"version: 2\nseeds: 1\nduration: 10s\n{cluster}{more}"
                   f"timeline: [{', '.join(entries)}]\n")

    def effects(self, file):
        """The records of a run, except those that only announce an entry."""
        lines = self.read(glob.glob(self.path(f"t/{file}*"))[0]).splitlines()[1:-1]
        for record in map(json.loads, lines):
            if record["k"] not in ("fired", "ended"):
                yield {k: v for k, v in record.items() if k not in ("i", "c")}

    @pytest.mark.ci
    def test_each_supported_key_has_an_effect(self):
        pairs = []
        for name, usual, keys, not_lua in self.rows():
            for key in sorted(set(keys) - NOT_COMPARED):
                entry = {**usual, "clock": "store"} if (name, key) == ("clock", "master") else usual
                file = f"{next(iter(entry))}-{name}-{key}"
                is_for_lua = not not_lua or (name == "target" and key not in CONTEXT)
                cluster = LUA if is_for_lua else MUSTERD
                context = [CONTEXT[word] for word in (name, key) if word in CONTEXT]
                store = "masters: 2" if key == "master" else "replicas: 2"
                more = f"store: {{{store}}}\n"
                if key == "as":  # this entry fails the run unless the name is bound
                    context.append("{at: 6s, name: x, as: z}")
                else:
                    self.put(file + "-off", cluster, entry, context, more)
                    pairs.append(file)
                self.put(file + "-set", cluster, {**entry, key: VALUES[key]}, context, more)
        done = self.run_("run", "k", "--trace-dir", "t", program="muster")
        self.assertNotIn("has no effect with", done.stderr)
        for file in pairs:
            with self.subTest(file):
                records = zip(self.effects(file + "-off"), self.effects(file + "-set"))
                self.assertTrue(any(a != b for a, b in records))

    def test_each_other_key_produces_a_warning(self):
        rows, wanted = list(self.rows()), {}
        for name, entry, keys, not_lua in rows:
            verb = next(iter(entry))
            accepted = {"for", "as"}.union(*(row[2] for row in rows if verb in row[1]))
            for key in accepted - set(keys):
                file = f"{verb}-{name}-{key}"
                self.put(file, MUSTERD if not_lua == ["all"] else LUA, {**entry, key: VALUES[key]},
                         more="store: {replicas: 2}\n")
                wanted[file] = f"warning: '{key}' has no effect with '{verb}"
            if not_lua == ["all"]:
                self.put(name, LUA, entry)
                wanted[name] = f"warning: '{name}' has no effect on a Lua model"
        wanted["reload"] = "error: .* this process cannot reload"
        output = self.run_("lint", "k", program="muster", code=65).stderr
        for file, text in wanted.items():
            self.assertTrue(re.search(rf"k/{file}.yaml:\d+:\d+: {text}", output), file)
