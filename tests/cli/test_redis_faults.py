# SPDX-License-Identifier: Apache-2.0
"""Random overlapping Redis faults: what two probes observe must match a reference model."""

import json
import random

from common import Case

STEPS, STEP = 14, 20  # seconds; a fault begins with each step, and the probes follow
NODES = ("n1", "n2")
PROBE = """local probed = event "probed"
local began, wanted = now(), ({%s})[me]
for step, row in ipairs(wanted) do
  sleep(began + step * 20000 + (me == "n1" and 8000 or 12000) - now())
  for master, want in ipairs(row) do
    local before = now()
    local n, e = store(master)("INCR", "k")
    local got = n and n .. (now() - before >= 100 and " slowly" or "") or e:match("^%%u+") or "gone"
    assert(got == want, ("step %%d, master %%d: %%s, not %%s"):format(step, master, got, want))
  end
end
probed()"""


class Group:
    """A master and its replicas, which hold one counter and have caught up before each step."""

    def __init__(self, store):
        self.persists = store["persistence"] == "always"
        self.value = [0] * (1 + store["replicas"])
        self.primary = self.dump = 0
        self.route = dict.fromkeys(NODES, 0)
        self.active = []  # (entry, instance)

    def find(self, kind, instance=None, node=None):
        return [e for e, i in self.active
                if e["store"] == kind and instance in (None, i) and e.get("on", node) == node]

    def replicas(self):
        return [i for i in [*range(1, len(self.value)), 0]
                if i != self.primary and not self.find("failover", i) and not self.find("crash", i)]

    def replicate(self):
        for i in [] if self.find("crash", self.primary) else self.replicas():
            self.value[i] = self.value[self.primary]

    def begin(self, e):
        kind, hit = e["store"], e.get("replica", self.primary)
        if "for" in e:
            self.active.append((e, hit))
        if kind == "failover":
            self.primary = self.replicas()[0]
            self.route = {n: self.primary if i == hit and n != e.get("stay") else i
                          for n, i in self.route.items()}
        elif kind == "dump":
            self.dump = self.value[hit]
        elif kind in ("set", "restore"):
            self.value[hit] = int(e.get("value", self.dump))
        elif kind in ("flushall", "evict") or (kind == "restart" and not self.persists):
            self.value[hit] = 0
        self.replicate()

    def end(self, e):
        for hit in [i for other, i in self.active if other is e]:
            self.active.remove((e, hit))
            if e["store"] == "crash" and not self.persists:
                self.value[hit] = 0
            if e["store"] == "failover":
                self.route = {n: self.primary if i == hit else i for n, i in self.route.items()}
        self.replicate()

    def probe(self, node):
        i = self.route[node]
        if self.find("crash", i):
            return "gone"
        errors, delays = self.find("answer", i, node), self.find("slow", None, node)
        self.value[i] += not errors
        self.replicate()
        if self.find("lose_reply", None, node):
            return "gone"
        is_slow = delays and delays[-1]["latency"] == "100ms"
        return errors[-1]["error"] if errors else f"{self.value[i]}{' slowly' if is_slow else ''}"


def generate_fault(rng, groups):
    def maybe(key, values):
        return {key: rng.choice(values)} if values and rng.random() < 0.6 else {}
    lasts = {"for": rng.randint(1, 4)}
    choices = [("crash", {**lasts, **maybe("replica", range(1, len(groups[0].value)))}),
               ("answer", {**lasts, **maybe("on", NODES), "error": rng.choice(["OOM", "NOAUTH"])}),
               ("slow", {**lasts, **maybe("on", NODES), "latency": rng.choice(["1ms", "100ms"])}),
               ("lose_reply", {**lasts, **maybe("on", NODES)})]
    if groups[0].replicas():
        choices += [("failover", {**lasts, **maybe("stay", NODES)})] * 3
    if not any(g.find("crash", g.primary) for g in groups):
        choices += [(kind, {}) for kind in ("flushall", "restart", "dump", "restore")]
        choices += [("evict", {"key": "k"}), ("set", {"key": "k", "value": "50"})]
    kind, keys = rng.choice(choices)
    return {"store": kind, **keys, **maybe("master", [1, 2] if groups[1:] else [])}


def generate(seed):
    rng = random.Random(seed)
    store = {"masters": 1 + seed % 2, "replicas": 0 if seed % 2 else rng.randint(1, 2),
             "persistence": rng.choice(["none", "always"])}
    groups = [Group(store) for _ in range(store["masters"])]
    timeline, ends, rows = [], [], {node: [] for node in NODES}
    for step in range(1, STEPS):
        for e in [e for end, e in ends if end == step]:
            for group in groups:
                group.end(e)
        e = {"at": f"{step * STEP}s", **generate_fault(rng, groups)}
        if "for" in e:
            ends.append((step + e["for"], e))
            e["for"] = f"{e['for'] * STEP * 1000 - 2000 + 100 * step}ms"
        timeline.append(e)
        for group in [groups[e["master"] - 1]] if "master" in e else groups:
            group.begin(e)
        for node in NODES:
            rows[node].append([group.probe(node) for group in groups])
    table = ", ".join(f"{n} = {rows[n]}" for n in NODES).replace("[", "{").replace("]", "}")
    return {"version": 2, "duration": f"{(STEPS + 4) * STEP}s", "store": store,
            "cluster": {"process": "lua", "nodes": 2, "script": PROBE % table},
            "timeline": timeline, "expect": [{"event": "probed", "count": 2}]}


class RedisFaults(Case):
    def test_overlapping_faults_match_the_model(self):
        for seed in range(150):
            self.write(f"random/{seed}.yaml", json.dumps(generate(seed)))
        self.run_("run", "random", program="muster")

    def play(self, script, timeline, more=""):
        self.write("x.yaml", "version: 2\nduration: 60s\nexpect: [{event: probed, count: 2}]\n"
                   f"timeline: [{timeline}]\n{more}\ncluster:\n  process: lua\n  nodes: 2\n"
                   f"  script: |\n    local probed = event 'probed' {script} probed() sleep(1e6)\n")
        result = self.run_("run", "x.yaml", program="muster")
        return result.stdout + result.stderr

    def test_evict_reaches_every_database(self):
        self.play("redis('SELECT', 11) redis('SET', me, 1) sleep(2000) "
                  "assert(redis('DBSIZE') == 0)",
                  "{at: 1s, store: evict, key: n}")

    def test_reset_spares_other_clients(self):
        self.play("redis('SELECT', 1) redis('SET', 'k', 1) sleep(9000) "
                  "assert(redis('DBSIZE') == (me == 'n1' and 0 or 1))",
                  "{at: 1s, store: reset, on: n1}")

    def test_script_kill_ends_only_busy(self):
        self.play("sleep(3000) redis('SCRIPT', 'KILL') "
                  "assert(select(2, redis('SET', 'k', 1)):match('^OOM'))",
                  "{at: 1s, store: answer, error: OOM}, {at: 2s, store: answer, error: BUSY}")

    def test_a_replaced_master_loses_what_it_had_not_synced(self):
        self.play("redis('SET', 'a', 1) sleep(1200) redis('SET', 'b', 1) sleep(20000) "
                  "assert(redis('DBSIZE') == (me == 'n1' and 1 or 2))",
                  "{at: 1500ms, for: 5s, store: crash}, {at: 3s, store: failover, stay: n1}",
                  "store: {replicas: 1, persistence: everysec}")

    def test_a_restarted_node_stays_with_the_old_master(self):
        self.play("sleep(9000) assert(redis('DBSIZE') == (me == 'n1' and 0 or 1))",
                  "{at: 2s, store: failover, stay: n1}, {at: 3s, store: set, key: k, value: v}, "
                  "{at: 4s, for: 1s, crash: n1}", "store: {replicas: 1}")

    def test_a_partition_delays_resynchronization(self):
        for restart in ("restart", "restart, replica: 1"):
            for lasts, keys in (("50s", 0), ("3s", 1)):
                self.play("sleep(2000) redis('SET', 'a', 1) sleep(40000) "
                          f"assert(redis('DBSIZE') == {keys})",
                          f"{{at: 1s, for: {lasts}, partition: [[store.0], [store.1]]}}, "
                          f"{{at: 3s, store: {restart}}}, {{at: 30s, store: failover}}",
                          "store: {replicas: 1, persistence: always}")

    def test_a_fault_that_stays_hidden_is_reported(self):
        for later, is_reported in (("for: 20s, error: BUSY", True), ("error: BUSY", True),
                                   ("for: 2s, error: BUSY", True), ("error: OOM", False),
                                   ("error: BUSY, on: n2", False)):
            output = self.play("for i = 1, 30 do redis('SET', 'k', 1) sleep(1000) end",
                               "{at: 1s, for: 9s, store: answer, error: OOM, on: n1}, "
                               f"{{at: 5s, store: answer, {later}}}")
            self.assertEqual("cut short" in output, is_reported, later)

    def test_a_change_that_no_node_observes_is_reported(self):
        self.assertIn("no node used Redis afterwards",
                      self.play("redis('SET', 'k', 1)", "{at: 1s, store: flushall}"))

    def test_a_failover_that_cannot_repeat_is_reported(self):
        self.assertIn("runs out of replicas",
                      self.play("redis('PING')", "{at: 1s, every: 1s, count: 2, store: failover}",
                                "store: {replicas: 1}"))
