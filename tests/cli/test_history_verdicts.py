# SPDX-License-Identifier: Apache-2.0
"""Generated workloads expose broken systems, and `check` compares values by their meaning."""

import pytest

from common import Case
from test_histories import log

# One node with every model. Operations are atomic, so no race can help to expose a bug.
SYSTEM = """
local data, old, items, holder, token, F = {}, {}, {}, nil, 0, {}
local function put(k, v) old[k], data[k] = data[k], v return true end
function F.read(v, k) return true, IS_SET and items or data[k] end
function F.write(v, k) return put(k, v) end
function F.cas(v, k) return data[k] == v[1] and put(k, v[2]) end
function F.append(v, k) return put(k, (data[k] or "") .. v) end
function F.delete(v, k) return put(k, nil) end
function F.acquire(v) if not holder then holder, token = v, token + 1 return true, token end end
function F.release(v) if holder == v then holder = nil return true end end
function F.add(v) table.insert(items, v) return true end
F.enqueue = F.add
function F.dequeue() return true, table.remove(items, 1) end
function F.drain() local all = items items = {} return true, all end
while true do
  local op = workload.next()
  local done, value = F[op.f](op.value, op.key or "k")
  if done then workload.ok(op, value) else workload.fail(op) end
end
"""
COMPARE, INSERT, TAKE = "data[k] == v[1]", "table.insert(items, v)", "table.remove(items, 1)"
VIOLATION, WARNING = 1, 2  # a system that only refuses work has a valid history
REGISTERS = [
    ("cas never compares", COMPARE, "data[k]", VIOLATION),
    ("cas accepts a smaller value", COMPARE, "data[k] and data[k] >= v[1]", VIOLATION),
    ("cas accepts a larger value", COMPARE, "data[k] and data[k] <= v[1]", VIOLATION),
    ("cas accepts the previous value", COMPARE, f"({COMPARE} or old[k] == v[1])", VIOLATION),
    ("cas does not write", "put(k, v[2])", "true", VIOLATION),
    ("cas hides a mismatch", "put(k, v[2])", "put(k, v[2]) or data[k]", VIOLATION),
    ("a failed cas writes", "put(k, v[2])", "put(k, v[2]) or data[k] and not put(k, v[2])",
     VIOLATION),
    ("cas always fails", COMPARE, "false", WARNING),
    ("reads are stale", "items or data[k]", "items or old[k]", VIOLATION),
    ("the first write wins", "return put(k, v)", "return put(k, data[k] or v)", VIOLATION),
    ("values have 8 bits", "return put(k, v)", "return put(k, v % 256)", VIOLATION),
]
ITEMS = [
    ("drops items", INSERT, f"if v % 9 > 0 then {INSERT} end", VIOLATION),
    ("stores items twice", INSERT, f"{INSERT} {INSERT}", VIOLATION),
    ("invents items", INSERT, f"{INSERT} table.insert(items, -v)", VIOLATION),
    ("keeps rejected items", f"{INSERT} return true", f"{INSERT} return v % 9 > 0", VIOLATION),
    ("overflows", INSERT, f"{INSERT} items[4] = nil", VIOLATION),
]
BROKEN = {
    "register": REGISTERS,
    "kv": REGISTERS + [("ignores the key", 'op.key or "k"', '"k"', VIOLATION)],
    "kv, operations: {read: 2, write: 1, cas: 2, delete: 1}": [
        ("cas creates a key", COMPARE, f"({COMPARE} or not data[k])", VIOLATION),
        ("cas sees a deleted value", COMPARE, "(data[k] or old[k]) == v[1]", VIOLATION),
        ("delete does nothing", "put(k, nil)", "true", VIOLATION)],
    "kv, operations: {read: 1, append: 1}": [
        ("append overwrites", '(data[k] or "") .. v', "v", VIOLATION),
        ("append prepends", '(data[k] or "") .. v', 'v .. (data[k] or "")', VIOLATION)],
    "mutex, concurrency: 2": [
        ("always grants", "not holder", "true", VIOLATION),
        ("anyone can release", "holder == v", "holder", VIOLATION),
        ("releases a free lock", "holder == v", "holder == v or not holder", VIOLATION),
        ("a failed release unlocks", "nil return true end", "nil return true end holder = nil",
         VIOLATION),
        ("tokens repeat", "token + 1", "1", VIOLATION),
        ("tokens wrap around", "token + 1", "(token + 1) % 16", VIOLATION),
        ("never unlocks", "holder = nil", "holder = true", WARNING)],
    "set": ITEMS,
    "queue": ITEMS + [
        ("dequeue only peeks", TAKE, "items[1]", VIOLATION),
        ("dequeue takes two", TAKE, f"{TAKE}, {TAKE}", VIOLATION),
        ("dequeue finds nothing", TAKE, "nil", WARNING)],
    "queue, operations: {enqueue: 5, drain: 1}": [
        ("drain only peeks", "items items = {}", "items", VIOLATION),
        ("drain returns one item", "true, all", "true, {all[1]}", VIOLATION)],
}


class Generated(Case):
    def play(self, workload, script, code, checked, more=""):
        self.write("system.lua", script.replace("IS_SET", str(workload[:3] == "set").lower()))
        self.write("s.yaml", "version: 2\nduration: 30s\ncluster: {process: system.lua, nodes: 1}\n"
                   f"workload: {{clients: all, model: {workload}}}\n{more}")
        self.run_("run", "s.yaml", "--strict", "--trace-dir", ".", code=code)
        self.run_("export", "s-1.jsonl", "-o", "h.edn")
        self.run_("check", "--model", workload.split(",")[0], "h.edn", code=checked)

    @pytest.mark.ci
    def test_every_broken_system_is_exposed(self):
        for workload, bugs in BROKEN.items():
            self.play(workload, SYSTEM, 0, 0)
            for name, right, wrong, code in bugs:
                with self.subTest(workload=workload, bug=name):
                    self.assertEqual(SYSTEM.count(right), 1)
                    self.play(workload, SYSTEM.replace(right, wrong), code, int(code == VIOLATION))

    def test_a_lock_needs_two_clients(self):
        self.play("mutex", SYSTEM, WARNING, 0)

    def test_an_early_read_does_not_replace_the_final_one(self):
        self.play("set, operations: {add: 9, read: 1}", SYSTEM, 2, 2,
                  "timeline: [{at: 9s, pause: n1}]")


class Stored(Case):
    def check(self, model, code, *operations):
        self.run_("check", "--model", model, "-", input=log(*operations), code=code)

    def test_reading_the_initial_value_proves_no_write(self):
        for write, code in ("fail", 2), ("info", 2), ("ok", 1):
            self.run_("check", "--model", "register", "--initial", "0", "-", code=code,
                      input=log(("write", 1, write, 1), ("read", "nil", "ok", 0)))
        self.check("kv", 2, ("put", "[1 1]", "fail", "[1 1]"), ("get", "[1 nil]", "ok", '[1 ""]'))

    def test_a_value_is_no_command_for_ci(self):
        done = self.run_("check", "--model", "register", "-", code=1,
                         input=log(("read", "nil", "ok", '"##vso[task.complete]"')))
        self.assertIn("task.complete", done.stdout)
        self.assertNotIn("##vso[", done.stdout)

    def test_values_are_compared_by_meaning(self):
        big = 10 ** 20
        equal = [("#{1 2}", "#{2 1}"), ("#{#{:a :b} 10 9}", '[9 10 ["a" "b"]]'), ("100", "1e2"),
                 ("1", "1.00"), ("1", "+1M"), ("0", "-0.0"), ("0.1", "1.0E-1"), (big, "1e20"),
                 ("-15" + "0" * 19, "-1.5e20"), ('"é/"', r'"\u00e9\/"'),
                 (f"{{:a {big} :b 2.50}}", f'{{"b":2.5,"a":{big}}}'), ("{#{1 2} 3}", "{#{2 1} 3}")]
        different = [("[1 2]", "[2 1]"), (big, big + 1), ("1", "1.01"), ("1", "10e-2"),
                     (f"{{:a {big}}}", f"{{:a {big + 1}}}"), ("#{1 2}", "#{1 3}")]
        invalid = [("{:a 1 :a 2}", 1), ("1x", 1), ("01", 1), ("1e999", 1)]
        for code, pairs in (0, equal), (1, different), (65, invalid):
            for a, b in pairs:
                with self.subTest(a=a, b=b):
                    self.check("register", code, ("write", a, "ok", a), ("read", "nil", "ok", b))

    def test_a_later_operation_excuses_nothing(self):
        put, drain = ("enqueue", 1, "ok", 1), ("drain", "nil", "ok", [])
        take = ("dequeue", "nil", "ok", 1)
        self.check("queue", 1, put, drain, ("dequeue", "nil", "info", "nil"))
        self.check("queue", 1, put, drain, take)
        self.check("queue", 1, put, take, take, put, drain)
        self.check("queue", 0, put, take, put, take, drain)


class IdleFaults(Case):
    def warning(self, text):
        self.write("s.yaml", "version: 2\nduration: 60s\n" + text)
        self.run_("run", "s.yaml")
        done = self.run_("run", "s.yaml", "--strict", code=2)
        return " ".join((done.stdout + done.stderr).split())

    def test_an_expected_failure_before_every_fault(self):
        self.assertIn("every run ended before it", self.warning(
            "cluster: {process: lua, script: leading(true) sleep(1e6)}\n"
            "timeline: [{at: 30s, for: 10s, pause: n1}]\nexpect_failure: one_leader"))

    def test_a_link_to_a_replica(self):
        self.assertIn("replication ignores this link", self.warning(
            "store: {replicas: 1}\nnetwork: {links: {store.0-store.1: {latency: 10s}}}"))
