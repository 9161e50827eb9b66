# SPDX-License-Identifier: Apache-2.0
"""Workloads, recorded histories, `muster check` and the EDN export."""

import json
import os
import random

import pytest

from common import Case

EXAMPLE = os.path.abspath(os.path.join(__file__, "../../../examples/register/abd.yaml"))

# A client of Redis for every model. config.bug plants a defect.
CLIENT = """
local bug, cache = config.bug, {}
local function numbers(list)
  for i, x in ipairs(list) do list[i] = tonumber(x) end
  return list
end
local function serve(op)
  local f, key, v = op.f, op.key or "k", op.value
  if bug == "rejects" and now() > 1000 or bug == "dead" or bug == f then return false end
  if me == "n2" and (bug == "mute" or bug == "tires" and now() > 2000) then sleep(1e6) end
  if f == "add" or f == "enqueue" then
    if not (bug == "loses" and v % 7 == 0) then redis("RPUSH", key, v) end
    if bug == "retries" then redis("RPUSH", key, v) end
    return not (bug == "denies" and v % 7 == 0)
  elseif f == "dequeue" then
    return true, tonumber(redis("LPOP", key) or "")
  elseif f == "drain" then
    return true, numbers(redis("LPOP", key, 9999) or {})
  elseif f == "read" and config.model == "set" then
    return true, numbers(redis("LRANGE", key, 0, -1))
  elseif f == "read" then
    cache[key] = bug == "caches" and cache[key] or redis("GET", key) or nil
    return true, tonumber(cache[key] or "") or cache[key]
  elseif f == "cas" then
    return 1 == redis("EVAL", [[if redis.call("GET", KEYS[1]) == ARGV[1] or ARGV[3] == "blind" then
      redis.call("SET", KEYS[1], ARGV[2]) return 1 end return 0]], 1, key, v[1], v[2], bug)
  elseif f == "acquire" then
    if redis("SET", key, v, "NX", "PX", bug == "expires" and 20 or 900) ~= "OK" then return end
    return true, redis("INCR", bug == "own_tokens" and me or "token")
  elseif f == "release" or f == "delete" then
    return (f == "delete" or redis("GET", key) == v) and redis("DEL", key)
  end
  return redis(({write = "SET", append = "APPEND", bump = "INCRBY"})[f], key, v)
end
while true do
  local op = workload.next()
  task(function()
    local done, value = serve(op)
    if done then workload.ok(op, value) else workload.fail(op) end
  end)
end
"""
COUNTER = """return {
  init = 0,
  step = function(n, op)
    if op.f == "bump" then return true, n + op.value end
    return (op.result or 0) == n
  end,
  generate = function() return math.random(2) == 1 and {f = "read"} or {f = "bump", value = 2} end,
  final = {{f = "read"}},
}"""
BUGS = [("register", "caches", "linearizable"), ("register", "blind", "linearizable"),
        ("kv", "caches", "linearizable"), ("counter.lua", "caches", "linearizable"),
        ("mutex", "expires", "linearizable"), ("mutex", "own_tokens", "linearizable")]
BUGS += [(model, bug, f"no_{word}_items") for model in ("set", "queue") for bug, word in
         (("loses", "lost"), ("retries", "duplicate"), ("denies", "unexpected"))]


class Workloads(Case):
    def play(self, model, bug="none", keys=", clients: all", more="", script=CLIENT, code=0):
        self.write("client.lua", script)
        self.write("counter.lua", COUNTER)
        config = f", config: {{bug: {bug}, model: {model}}}" if script == CLIENT else ""
        self.write("s.yaml", f"version: 2\nduration: 5s\ncluster: {{process: client.lua{config}}}\n"
                   + (f"workload: {{model: {model}{keys}}}\n" if model else "") + more)
        done = self.run_("run", "s.yaml", "--trace-dir", ".", "--check-determinism", code=code)
        return " ".join((done.stdout + done.stderr).split())

    def export(self):
        self.run_("export", "s-1.jsonl", "-o", "h.edn")
        return self.read("h.edn")

    def test_correct_clients_pass_despite_crashes_and_pauses(self):
        faults = ("timeline: [{after: 500ms, when: op_invoke, of: n1, then: 100us, crash: n1,"
                  " for: 1s}, {at: 1s, pause: n2, for: 300ms}]")
        for model in sorted({row[0] for row in BUGS}):
            with self.subTest(model):
                self.play(model, keys=", clients: all, concurrency: 2, timeout: 100ms", more=faults)
                self.assertRegex(self.export(), '(?s):info.*the node went down.*:info.*"timeout"')
                self.run_("check", "--model", model, "h.edn")
                self.assertIn("identical", self.run_("replay", "s-1.jsonl").stdout)

    def test_an_event_ends_the_pause_of_the_clients_on_its_node(self):
        script = """local woke, other = event "woke", event "other"
          task(function() sleep(1500) if me == "n2" then woke() else other() print(1) end end)
          while true do workload.ok(workload.next()) end"""
        self.write("m.lua", """return {step = function() return true end, generate =
          function(_, prompted) return {f = prompted and "prompted" or "usual"} end}""")
        keys = ", clients: all, concurrency: 2, every: 1s, when: woke"
        self.assertNotIn("warning", self.play("m.lua", keys=keys, script=script))
        records = [json.loads(line) for line in self.read("s-1.jsonl").splitlines()]
        woke, = (r["t"] for r in records if r.get("k") == "woke")
        self.assertEqual([(r["p"], r["t"]) for r in records
                          if r.get("k") == "op_invoke" and "prompted" in str(r)],
                         [("n2", woke)] * 2)
        self.play("m.lua", keys=keys.replace("1s", "2s"), script=script)  # in the first pause
        self.assertIn("prompted", self.read("s-1.jsonl"))
        self.assertIn("workload.when", self.play("m.lua", keys=keys + ", from: 2s", script=script))

    def test_that_event_often_prompts_a_transaction_of_a_single_read(self):
        script = """local woke = event "woke"
          task(function() sleep(1500) woke() end)
          while true do workload.fail(workload.next()) end"""
        keys = ", clients: all, concurrency: 16, every: 1s, when: woke"
        self.play("transactions", keys=keys, script=script, code=2)
        records = [json.loads(line) for line in self.read("s-1.jsonl").splitlines()]
        woke = {r["t"] for r in records if r.get("k") == "woke"}
        prompted = [str(r) for r in records if r.get("k") == "op_invoke" and r["t"] in woke]
        reads = [r for r in prompted if r.count("null") == 1 and "append" not in r]
        self.assertGreater(len(reads), len(prompted) / 3)  # otherwise one in eight
        self.assertLess(len(reads), len(prompted))

    def test_time_advances_if_each_operation_causes_that_event(self):
        script = """local served = event "served"
          while true do workload.ok(workload.next()) served() end"""
        self.write("m.lua", "return {step = function() return true end, "
                            "generate = function() return {f = 'x'} end}")
        self.play("m.lua", keys=", clients: all, concurrency: 2, when: served", script=script)

    def test_only_an_event_of_a_node_can_end_a_pause(self):
        for event, error in ("op_ok", "an event that a node reports"), ("electd", "unknown event"):
            self.assertIn(error, self.play("kv", keys=f", clients: all, when: {event}", code=65))
        self.assertIn("needs 'clients'", self.play("kv", keys=", when: leader_elected", code=65))

    def test_each_planted_bug_is_caught_in_the_run_and_in_its_export(self):
        for model, bug, name in BUGS:
            with self.subTest(model=model, bug=bug):
                self.assertIn(f"{name} violated", self.play(model, bug, code=1))
                self.assertIn("op_conflict", self.read("s-1.jsonl"))
                self.export()
                self.assertRegex(self.run_("check", "--model", model, "h.edn", code=1).stdout,
                                 f"(not|violates) {name}")

    def test_append_and_delete(self):
        keys = ", clients: all, operations: {read: 3, append: 3, write: 1, delete: 1}"
        self.play("kv", keys=keys)
        self.play("kv", "caches", keys=keys, code=1)

    def test_allow_turns_off_one_rule(self):
        self.play("queue", "retries", more="allow: [{reason: duplicate_items}]")
        self.play("queue", "loses", more="allow: [{reason: duplicate_items}]", code=1)

    def test_no_success_and_no_budget_are_no_pass(self):
        self.assertIn("still fails", self.play("register", "dead", code=2))
        self.assertIn("no operation succeeded",
                      self.play("register", "dead", more="recovery: false", code=2))
        self.assertIn("linearizability is unknown",
                      self.play("register", keys=", clients: all, steps: 5", code=2))

    def test_an_undecided_history_hides_no_other_failure(self):
        script = ('recovers_when("arrives", function() return false end)\n'
                  'config = {bug = "none"}' + CLIENT)
        fault = "recovery: true\ntimeline: [{at: 1s, pause: n2, for: 300ms}]"
        self.assertIn("recovery not met", self.play("register", keys=", clients: all, steps: 5",
                                                    more=fault, script=script, code=2))

    def test_what_was_never_checked_is_reported(self):
        keys = ", clients: all, operations: {read: 1, write: 1}"
        off = "recovery: false"  # or its failure would come first
        for f in "read", "write":
            self.assertIn(f"no {f} succeeded", self.play("register", f, keys, off, code=2))
        self.assertIn("no final read was answered by n2",
                      self.play("set", "tires", more=off, code=2))
        for bug, goal in ("cas", "a 'cas' operation succeeds"), ("mute", "n2 answers operations"):
            self.assertIn(goal, self.play("register", bug))
            self.run_("run", "s.yaml", "--strict", code=2)

    def test_final_reads_wait_for_the_last_fault(self):
        self.play("set", more="timeline: [{at: 3s, pause: n1, for: 800ms}]")
        self.assertEqual(self.export().count(":final? true"), 6)
        self.assertRegex(self.export(), r":time 4800000000, .*:invoke, :f :read")
        self.assertIn("no final read",
                      self.play("set", more="timeline: [{at: 3s, pause: n1}]", code=2))

    def test_progress(self):
        more = "timeline: [{at: 1s, pause: n1, for: 1s}]\neventually: [clients_progress]"
        self.play("register", more=more)
        self.assertIn("after the last fault", self.play("register", "rejects", more=more, code=2))
        self.play("register", "rejects", more="eventually: [clients_progress]", code=2)

    def test_a_script_records_its_own_operations(self):
        script = ('workload.invoke("write", {b = 2^53, a = "é"}) sleep(1)\n'
                  'workload.ok(workload.invoke("read"), {a = "é", b = %s})')
        self.play("register", keys="", script=script % "2^53")
        self.play("register", keys="", script=script % "2^53 - 1", code=1)
        self.assertIn("no `workload`", self.play(None, script=script % 1, code=2))

    def test_transactions_are_exported_for_elle(self):
        self.play("none", keys="", script='workload.invoke("txn", {{"r", "x", {nil, 1}}})')
        self.assertIn(':type :invoke, :f :txn, :value [[:r "x" [nil 1]]]}', self.export())

    def test_invalid_reports_fail_the_run(self):
        for script, text in (("workload.ok(op) workload.ok(op)", "already completed"),
                             ("workload.ok{id = 99}", "no operation with that 'id'"),
                             ('workload.invoke("raed")', "only read, write and cas")):
            self.assertIn(text, self.play("register", script="op = workload.next() " + script,
                                          code=2))

    def test_invalid_sections(self):
        for model, keys, text in (("regster", "", "did you mean 'register'"),
                                  ("kv", ", every: 1s", "needs 'clients'"),
                                  ("set", ", clients: all, keys: 2", "needs 'model: kv'"),
                                  ("set", ", clients: leader", "not a role"),
                                  ("set", ", clients: all, until: 4.5s", "final reads"),
                                  ("set", ", clients: all, operations: {cas: 1}", "'cas'"),
                                  ("client.lua", "", "client.lua:2:")):
            self.assertIn(text, self.play(model, keys=keys, code=65))
        self.assertIn("suitable model", self.play("set", more="always: [linearizable]", code=65))

    def test_a_shrunk_failure_keeps_its_workload_and_model(self):
        self.play("counter.lua", "caches", code=1)
        self.write("small.yaml", self.run_("shrink", "s.yaml", "-o", "-").stdout)
        os.remove(self.path("counter.lua"))
        self.assertIn("linearizable violated", self.run_("run", "small.yaml", code=1).stdout)
        self.run_("run", "small.yaml", "--with", "bug=none")

    def test_explore_checks_the_history_up_to_its_bound(self):
        self.play("register", "caches", code=1)
        self.assertIn("FAILED  linearizable",
                      self.run_("explore", "s.yaml", "--until", "2s", "--late", "0", code=1).stdout)
        self.run_("run", "s-counterexample.yaml", code=1)

    @pytest.mark.ci
    def test_the_example(self):
        self.run_("run", EXAMPLE, "--strict", "--seeds", "1..5")
        self.assertIn("linearizable violated",
                      self.run_("run", EXAMPLE, "--with", "write_back=false", code=1).stdout)


def log(*operations):
    """Sequential operations (f, value, type, result) in Jepsen's log format."""
    return "".join(f"{i} :invoke :{f} {value}\n{i} :{end} :{f} {result}\n"
                   for i, (f, value, end, result) in enumerate(operations))


class Check(Case):
    def check(self, model, text, *words, code=0):
        done = self.run_("check", "--model", model, "-", *words, input=text, code=code)
        return done.stdout + done.stderr

    def test_every_format_gives_the_same_verdict(self):
        forms = ('{"process" : 0, "type":"%s", "f":"%s", "value" :%s, "time": 1.5}\n',
                 '#jepsen.history.Op{:process 0, :type :%s, :f :%s, :value %s, :x #{"a" :b}} ;c\n',
                 "INFO  jepsen.util - 0\t:%s\t:%s\t%s\r\nINFO  jepsen.core - Worker 0 done\n",
                 "00:00:00,000{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 0 :%s :%s %s\n")
        for form in forms:
            for seen, code in (("1.0", 0), ('"1"', 1)):
                events = (("invoke", "write", 1), ("ok", "write", 1), ("invoke", "read", "null"),
                          ("ok", "read", seen))
                self.check("register", "".join(form % event for event in events), code=code)

    def test_no_event_is_dropped(self):
        stale = log(("write", 1, "ok", 1), ("read", "nil", "ok", 1), ("read", "nil", "ok", 7))
        for text in stale.replace("2 :", "c2 :"), stale.replace("2 :ok", "2 ok"):
            self.check("register", text, code=1)
        for end in "\r\n", "\r":
            with open(self.path("h.log"), "wb") as file:
                file.write(stale.replace("\n", end).encode("utf-8-sig"))
            self.assertIn("> line 5 to 6",
                          self.run_("check", "--model", "register", "h.log", code=1).stdout)
        with open(self.path("h.log"), "wb") as file:
            file.write(stale.encode("utf-16"))
        self.assertIn("save it as UTF-8",
                      self.run_("check", "--model", "register", "h.log", code=74).stderr)
        self.assertIn("report 'fail'",
                      self.check("register", log(("cas", [1, 2], "ok", "false")), code=65))

    def test_a_stale_read_is_explained_by_three_operations(self):
        writes = [("write", i, "ok", i) for i in range(50)]
        said = self.check("register", log(*writes, ("read", "nil", "ok", 7), *writes), code=1)
        self.assertEqual(said.splitlines()[1:], ["    line 15 to 16: process 7 write 7",
                                                 "    line 99 to 100: process 49 write 49",
                                                 "  > line 101 to 102: process 50 read -> 7"])

    def test_initial_values(self):
        self.check("register", log(("read", "nil", "ok", 0)), code=1)
        self.check("register", log(("read", "nil", "ok", 0)), "--initial", "0")
        self.check("kv", log(("get", "[1 nil]", "ok", '[1 ""]')))
        self.check("kv", log(("get", "[1 nil]", "ok", '[1 ""]')), "--initial", "null", code=1)

    def test_an_unknown_dequeue_excuses_one_item(self):
        end = (("enqueue", 1, "ok", 1), ("dequeue", "nil", "info", "nil"),
               ("drain", "nil", "ok", []))
        self.check("queue", log(*end))
        self.check("queue", log(("enqueue", 2, "ok", 2), *end), code=1)
        self.check("queue", log(("drain", "nil", "info", "nil"), *end), code=2)

    def test_budgets_give_unknown(self):
        hard = "".join(f"{i} :{end} :write {i}\n" for end in ("invoke", "ok") for i in range(40))
        hard += log(("read", "nil", "ok", 99))
        self.assertIn("unknown: the search needs more",
                      self.check("register", hard, "--steps", "999", code=2))
        self.assertIn("out of memory", self.check("register", hard, "--memory", "1", code=2))

    def test_many_timeouts_do_not_hide_a_violation(self):
        for model, rounds, end in (
                ("mutex", lambda i: [(f, f'"c{i % 9}"', "info", 0) for f in ("acquire", "release")]
                 + [("acquire", '"c0"', "ok", i), ("release", '"c0"', "ok", i)],
                 ("acquire", '"c0"', "ok", 1)),
                ("kv", lambda i: [("append", f'[1 "{i}"]', "info", 0), ("put", '[1 ""]', "ok", 0),
                                  ("append", '[1 "a"]', "ok", 0), ("delete", "[1 nil]", "info", 0)],
                 ("get", "[1 nil]", "ok", '[1 "aa"]')),
                ("register", lambda i: [("write", 1, "info", 0), ("write", 1, "info", 0),
                                        ("write", 2, "ok", 2), ("read", "nil", "ok", 1)],
                 ("read", "nil", "ok", 3))):
            with self.subTest(model):
                text = log(*(op for i in range(100) for op in rounds(i)), end)
                self.check(model, text, "--steps", "5000000", code=1)

    def test_errors_name_the_line(self):
        first = '{"process":0,"type":"invoke","f":"read"}\n'
        for second, text in ((first, "previous operation"), (first[:-2], "incomplete"),
                             ('{"process":1,"type":"ok"}', "no open operation"),
                             ('{"process":0,"type":"okay"}', "'type' must be"),
                             ('{"process":1,"type":"invoke","f":"write","val":1}', "needs 'value'"),
                             ('{"value":' + "[" * 999, "nested too deeply")):
            self.assertRegex(self.check("register", first + second, code=65), "-:2: error.*" + text)
        self.check("register", "hello", code=65)
        self.assertIn("not exercised", self.check("register", first, code=2))

    def test_errors_in_a_lua_model(self):
        for body, text in (("return nil", "true or false"), ("while true do end", "endless loop"),
                           ("return true, type", "plain data"), ("return x.y", "m.lua:1:")):
            self.write("m.lua", "return {step = function() %s end}" % body)
            self.assertIn(text, self.check("m.lua", log(("f", 1, "ok", 1)), code=65))

    @pytest.mark.slow
    def test_a_long_history_needs_few_steps_and_little_memory(self):
        budget = ("--steps", "5000000", "--memory", "32")
        text = long_history(100_000)
        self.check("register", text, *budget)
        stale = '{"process":9,"type":"invoke","f":"read"}{"process":9,"type":"ok"}'
        self.check("register", text + stale, *budget, code=1)


def long_history(count):
    """A valid history of five clients of one register. One operation in 1,000 times out."""
    rng, lines, pending, value = random.Random(1), [], {}, None
    while count or pending:
        client = rng.randrange(5)
        op = pending.get(client)
        if op is None and count:
            f, argument = rng.choice([("read", None), ("write", count), ("cas", [value, count])])
            pending[client] = {"process": client, "type": "invoke", "f": f, "value": argument}
            lines.append(json.dumps(pending[client]))
            count -= 1
        elif op and op["type"] == "invoke":
            op["type"] = "fail" if op["f"] == "cas" and op["value"][0] != value else "ok"
            if op["f"] == "read":
                op["value"] = value
            elif op["type"] == "ok":
                value = op["value"][1] if op["f"] == "cas" else op["value"]
        elif op:
            op["type"] = op["type"] if rng.randrange(1000) else "info"
            lines.append(json.dumps(pending.pop(client)))
    return "\n".join(lines) + "\n"
