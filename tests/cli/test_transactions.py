# SPDX-License-Identifier: Apache-2.0
"""The transactions model: named anomalies, bad input, and agreement with exhaustive search."""

import collections
import gzip
import itertools
import json
import os
import random
import re

from common import Case, call

LEVELS = ["read-uncommitted", "read-committed", "snapshot", "serializable", "strict-snapshot",
          "strict-serializable"]
Transaction = collections.namedtuple("Transaction", "steps outcome began ended final",
                                     defaults=[False])

# Transactions in sequence. "x+1" appends and "x=12" reads [1, 2]; then the levels that allow it.
ANOMALIES = [
    ("G0", "x+1 y+1; x+2 y+2; x=12 y=21", 0),
    ("garbage read", "x+1; x=17", 0),
    ("duplicate item", "x+1; x=11", 0),
    ("future read", "x=1 x+1", 0),
    ("lost write", "x+1; x+2; final x=1", 0),
    ("lost write", "info x+1 y+1; y=1; final x=", 1),
    ("G1a (aborted read)", "fail x+1; x=1", 1),
    ("G1b (intermediate read)", "x+1 x+2; x=1", 1),
    ("G1c", "x+1 y=1; y+1 x=1", 1),
    ("internal inconsistency", "x+1; x+2 x=1", 1),
    ("reordered appends", "x+1 x+2; x=21", 1),
    ("incompatible order", "x+1; x+2; x=1; x=2", 1),
    ("G-single (read skew)", "x+1 y+1; x= y=1", 2),
    ("G-single (read skew)", "info x+1; x= x=1", 2),
    ("G-single (lost update)", "x= x+1; x= x+2; x=21", 2),
    ("G-single (lost update, in either order)", "x+1; x=1 x+2; x=1 x+3", 2),
    ("G-single (lost update)", "x+1; x= x+2; x=12", 2),
    ("G-single", "x+1 y+1; y= x+2; x=12", 2),
    ("G-nonadjacent", "x+1; y+1; x=1 y=; x= y=1", 2),
    ("G2-item (write skew)", "x= y+1; y= x+1; x=1", 3),
    ("G-single-realtime (stale read)", "x+1; y+1; y=1; y=1; x=", 4),
    ("G-single-realtime (stale read)", "x+1; final x=1; final x=", 4),
]

# A store in one node's memory. Without `locks`, transactions overlap.
STORE = """
local lists, busy = {}, false
local function serve()
  while true do
    local op = workload.next()
    while config.locks and busy do sleep(1) end
    busy = true
    for _, step in ipairs(op.value) do
      local list = lists[step[2]] or {}
      if step[1] == "r" then step[3] = {unpack(list)} else list[#list + 1] = step[3] end
      lists[step[2]] = list
      sleep(5)
    end
    busy = false
    workload.ok(op, op.value)
  end
end
for _ = 1, 3 do task(serve) end
"""


def parse(text):
    for at, words in enumerate(map(str.split, text.split(";"))):
        steps = [["append", w[0], int(w[2:])] if w[1] == "+" else ["r", w[0], [*map(int, w[2:])]]
                 for w in words if not w.isalpha()]
        yield Transaction(steps, words[0] if words[0] in ("fail", "info") else "ok", at, at + .5,
                          words[0] == "final")


def as_lines(transactions):
    events = [(at, json.dumps({"process": p, "type": kind, "value": t.steps, "final": t.final}))
              for p, t in enumerate(transactions)
              for at, kind in ((t.began, "invoke"), (t.ended, t.outcome))]
    return "".join(line + "\n" for _, line in sorted(events))


def careless_store(r):
    """Stale snapshots, no conflict detection, and some wrong outcomes. Ends with a full read."""
    versions, history = [dict.fromkeys("xyz", [])], []
    for t in range(r.randint(2, 5)):
        view, steps, own = r.choice(versions[-3:]), [], {key: [] for key in "xyz"}
        for item in range(10 * t, 10 * t + r.randint(1, 3)):
            key = r.choice("xyz")
            view = r.choice(versions) if r.random() < .1 else view
            if r.random() < .5:
                own[key].append(item)
            steps.append(["append", key, item] if item in own[key]
                         else ["r", key, view[key] + own[key]])
        outcome = r.choice(["ok"] * 8 + ["fail", "info"])
        if r.random() < {"ok": 1, "info": .5, "fail": .1}[outcome]:
            versions.append({key: own[key] + old if r.random() < .05 else old + own[key]
                             for key, old in versions[-1].items()})
        history.append(Transaction(steps, outcome, t - 2 * r.random(), t + r.random()))
    return history + [Transaction([["r", *pair] for pair in versions[-1].items()], "ok", 8, 9)]


def can_commit(t, views, latest):
    """Whether each read fits one of `views`. Appends, and reads after them, use `latest`."""
    own = {}
    for f, key, value in t.steps:
        if f == "append":
            own[key] = own.get(key, latest[key]) + [value]
        elif t.outcome == "ok" and value not in [own.get(key, view[key]) for view in views]:
            return None
    return own


def is_possible(level, left, states=()):
    """Try every commit order and snapshot. It knows nothing of dependency graphs."""
    pending = [t.ended for t in left if t.outcome == "ok"]
    if not pending:
        return True
    latest = states[-1] if states else dict.fromkeys("xyz", [])
    states = [*states[:-1], {**latest, "due": min(pending)}]
    choices = ([states] if level == "read-committed" else
               [[state] for state in states] if "snapshot" in level else [states[-1:]])
    for t, views in itertools.product(left, choices):
        own = can_commit(t, views, latest)
        if (own is not None and t.outcome != "fail"
                and not ("strict" in level and views[0]["due"] < t.began)
                and all(views[-1][key] == latest[key] for key in own)
                and is_possible(level, [u for u in left if u is not t],
                                [*states, {**latest, **own}])):
            return True
    return False


class Stored(Case):
    def check(self, text, *more, code):
        self.write("h", text)
        done = self.run_("check", "--model", "transactions", *more, "h", code=code)
        return done.stdout + done.stderr

    def test_each_anomaly_is_named_by_the_first_level_that_forbids_it(self):
        for name, text, allowed in ANOMALIES:
            with self.subTest(text):
                history = as_lines(parse(text))
                self.assertIn(f"violates {LEVELS[allowed]}: {name}: ",
                              self.check(history, "--isolation", LEVELS[allowed], code=1))
                for level in LEVELS[:allowed]:
                    self.check(history, "--isolation", level, code=0)

    def test_the_shortest_cycle_is_shown(self):
        said = self.check(as_lines(parse("a= b+1; b= c+1; c= a+1; x= y+1; y= x+2")), code=1)
        self.assertIn("T4 missed T5's append of 2 to key \"x\", but T5 missed T4's", said)
        self.assertIn("cycle: T4 -rw-> T5 -rw-> T4\n", said)

    def test_a_long_cycle_says_that_it_is_abbreviated(self):
        ring = [Transaction([["r", i, []], ["append", (i + 1) % 99, 1]], "ok", i, i + .5)
                for i in range(99)]
        self.assertIn("G2-item, the start of a cycle of 99", self.check(as_lines(ring), code=1))

    def test_it_agrees_with_exhaustive_search(self):
        seeds = range(int(os.environ.get("MUSTER_TEST_HISTORIES", 300)))
        whole = [careless_store(random.Random(seed)) for seed in seeds]
        histories = whole + [history[:-1] for history in whole]
        for i, history in enumerate(histories):
            self.write(str(i), as_lines(history))
        for level in LEVELS[1:]:
            done = call("check", "--model", "transactions", "--isolation", level,
                        *map(str, range(len(histories))), cwd=self.dir)
            self.assertEqual((done.returncode, done.stderr), (1, ""))
            found = set(map(int, re.findall(r"^(\d+): violates", done.stdout, re.M)))
            invalid = {i for i, h in enumerate(histories) if not is_possible(level, h)}
            self.assertEqual(found - invalid, set(), level)
            # Without the last read, the order of some appends is unknown.
            self.assertEqual((invalid - found) & set(seeds), set(), level)
            self.assertTrue(.03 < len(invalid) / len(histories) < .9, level)

    def test_nothing_read_is_not_exercised(self):
        self.assertIn("not exercised", self.check(as_lines(parse("x+1 x=1; y=")), code=2))

    def test_malformed_histories(self):
        for invoked, completed, error in [
                ("7", "7", "h:1: error: a transaction is a list"),
                ("[[:w 1 2]]", "[]", "h:1: error: a transaction is a list"),
                ("[[:append 1 nil]]", "[]", "h:1: error: a transaction is a list"),
                ("[[:r 1 nil 4]]", "[]", "h:1: error: a transaction is a list"),
                ("[[:r 1 nil]]", "[[:r 1 3]]", "h:2: error: 'ok' must repeat"),
                ("[[:r 1 nil]]", "nil", "h:2: error: 'ok' must repeat"),
                ("[[:r 1 nil]]", "[[:r 1 []] [:r 2 []]]", "h:2: error: 'ok' must repeat"),
                ("[[:append 1 2]]", "[[:append 1 3]]", "h:2: error: 'ok' must repeat")]:
            text = f"{{:type :invoke :value {invoked}}}\n{{:type :ok :value {completed}}}\n"
            self.assertIn(error, self.check(text, code=65))
        self.assertIn("h:3: error: T1 and T2 both append 1",
                      self.check(as_lines(parse("x+1; x+1")), code=65))
        self.assertIn("strict-snapshot", self.check("", "--isolation", "si", code=64))
        self.run_("check", "--model", "set", "--isolation", "snapshot", "h", code=64)

    def test_compressed_histories(self):
        data = gzip.compress(as_lines(parse("x+1; x=1")).encode())
        for content, code in (data, 0), (data[:-6], 74):
            with open(self.path("h.gz"), "wb") as file:
                file.write(content)
            self.run_("check", "--model", "transactions", "h.gz", code=code)


class Generated(Case):
    def run_store(self, locks, level, more="", code=0):
        self.write("store.lua", STORE)
        self.write("s.yaml", "version: 2\nduration: 8s\n"
                   f"cluster: {{process: store.lua, nodes: 1, config: {{locks: {locks}}}}}\n"
                   f"workload: {{model: transactions, isolation: {level}, clients: all,"
                   f" concurrency: 3, keys: 2, every: 1ms..9ms}}\n{more}")
        said = self.run_("run", "s.yaml", "--seed", "1", "--strict", "--trace-dir", ".",
                         code=code).stdout
        if code:
            self.run_("export", "s-1.jsonl", "-o", "h.edn")
            stored = self.run_("check", "--model", "transactions", "--isolation", level, "h.edn",
                               code=code).stdout
            self.assertIn(stored.split("\n")[0].split(": ", 2)[2], " ".join(said.split()))
        return said

    def test_a_serial_store_passes(self):
        self.run_store("true", "strict-serializable")

    def test_a_cycle_is_in_the_trace_and_the_export(self):
        self.assertIn("G0: ", self.run_store("false", "read-uncommitted", code=1))
        self.assertEqual(self.read("s-1.jsonl").count('"op_dependency"'), 2)
        self.assertRegex(self.read("h.edn"), r":f :txn, :value \[\[:append \d+ \d+\] \[:r \d+ nil")

    def test_final_reads_cover_retired_keys(self):
        said = self.run_store("true", "snapshot", "timeline: [{at: 2s, crash: n1, for: 1s}]", 1)
        self.assertIn("lost write: ", said)
