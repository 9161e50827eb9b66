# SPDX-License-Identifier: Apache-2.0
"""Lua for message-passing protocols: tables, modules, node state, liveness and goals."""

import shutil

import pytest

from test_script_properties import ScriptCase, on_event

RUNS = "always: [script_runs]"

ROUND_TRIP = r"""
local scalars = {0, -1, 1/3, 2^53 - 1, 2^80, -1/0, 1/0, true, false, "", "end", "type", "type\0",
                 "1", "a b", "\0001\r\n\"\\\255", "null", 1, 2, 3, 1.5, cjson.null}
local function make(depth)
  local t = {}
  for i = 1, math.random(0, 6) do
    local value = scalars[math.random(#scalars)]
    if depth > 0 and math.random(3) == 1 then value = make(depth - 1) end
    t[math.random(2) == 1 and i or scalars[math.random(#scalars - 1)]] = value
  end
  return t
end
local function within(a, b)
  if type(a) ~= "table" or type(b) ~= "table" then return a == b end
  for k, v in pairs(a) do if not within(v, b[k]) then return false end end
  return true
end
local function check(sent)
  send(me, sent)
  if math.random(2) == 1 then sleep(50) end -- through the inbox
  local got = receive()
  assert(within(sent, got) and within(got, sent))
end
for _ = 1, 500 do check(make(4)) end
local deep = {}
for _ = 1, 31 do deep = {[50] = deep} for i = 1, 49 do deep[i] = _ > 20 and 1 or nil end end
check(deep)
check("{1}")
error("finished")
"""


class Messages(ScriptCase):
    def test_random_tables_arrive_unchanged(self):
        self.check(ROUND_TRIP, 1, "finished", config="memory_kib: 512")

    def test_what_cannot_be_sent(self):
        for value, code, said in (("{print}", 1, "a function"), ("t", 1, "cyclic"),
                                  ("{[t] = 1}", 1, "as a key"), ("{('x'):rep(9000)}", 2, "8 KiB")):
            self.check(f"t = {{}} t.t = t send(me, {value})", code, said)

    def test_properties_get_tables(self):
        self.check('always("p", function(e) if e.event == "in.message" then return e.data.a[1] end '
                   'end) send(me, {a = {"inner"}})', 1, "inner")

    def test_cjson(self):
        self.check('assert(require "cjson".decode(cjson.encode{a = {7}}).a[1] == 7)', more=RUNS)

    def test_print_shows_tables(self):
        self.check('print({1, type = "x"}, _G) sleep(1) error()', 1, 'print {1,type="x"} {')


class Modules(ScriptCase):
    def test_modules_load_once_and_can_wait(self):
        self.write("lib/a.lua", "send(me, 'x') sleep(config.wait) return {receive(1)}")
        self.check('-- require "absent"\nassert(require "lib.a" == require("lib.a"))\n'
                   'error("got " .. require "lib.a"[1])', 1, "got x", config="wait: 1s")

    def test_errors_name_the_module(self):
        for text, code, said in (("\nx = = 1", 65, "a.lua:2:"),
                                 ("sleep(1)\nsleep()", 1, "a.lua:2:"),
                                 ("require 'a'", 65, "requires itself"),
                                 ("require 'b.c'", 65, "b/c.lua")):
            self.write("a.lua", text)
            self.check('require "a"', code, said)

    def test_portable_findings_and_traces_embed_modules(self):
        self.write("src/s.lua", 'require "lib.a"')
        self.write("src/lib/a.lua", 'if disk.read() then require "b"() end\n'
                   'disk.write("x") disk.sync()')
        self.write("src/b.lua", 'return function() error("restarted ${x}") end')
        self.write("s.yaml", "version: 2\nseeds: 1..1\nduration: 60s\nfuzz: {faults: [crash]}\n"
                   "cluster: {process: src/s.lua}\ntimeline: [{at: 3s, for: 1s, crash: n1}]\n"
                   + RUNS)
        self.run_("run", "s.yaml", "--trace-dir", "t", code=1)
        self.write("small.yaml", self.run_("shrink", "s.yaml", "-o", "-").stdout)
        self.run_("fuzz", "s.yaml", "--shard", "1/1", "--runs", "10", "-o", "found", code=1)
        shutil.move(self.path("src"), self.path("fixed"))
        self.write("fixed/b.lua", "return function() end")
        self.run_("replay", "t/s-1.jsonl")
        for path in ("small.yaml", "found"):
            self.assertIn("b.lua:1: restarted ${x}", self.run_("run", path, code=1).stdout)
            self.run_("run", path, "--process", "fixed/s.lua")

    @pytest.mark.ci
    def test_code_does_not_count_against_the_heap(self):
        code = "".join(f"function f{i}(a, b) return a.x{i} + b * {i} end\n" for i in range(4000))
        code += "-- ${x}\n"
        self.check(code + on_event('return "got " .. f9({x9 = 1}, 2)'), 1, "got 19")
        self.run_("shrink", "s.yaml", "-o", "small.yaml")


class NodeState(ScriptCase):
    CHECK = ('always("p", function(e, nodes) for name, n in pairs(nodes) do\n'
             '  if n.account and n.account.sum < 0 then return name .. " is overdrawn" end\n'
             'end return true end)\n')
    SPEND = ' account = {sum = 1} account.own = account sleep(9) ' \
            'if me == "n2" then account.sum = -1 end '

    def test_every_kind_of_variable(self):
        for script in ("%s", "local %s", "local %s receive()",
                       "task(function() local %s receive() end)",
                       "local account local function f() %s receive() end return f()"):
            self.check(self.CHECK + script % self.SPEND, 1, "n2 is overdrawn", nodes=2)
            self.check(self.CHECK + script % self.SPEND)

    def test_a_crashed_node_is_absent(self):
        self.check('always("p", function(e, nodes) if e.at > 0 and not nodes.n1 then '
                   'return "down at " .. e.at end end) while sleep(700) do end', 1, "down at 2",
                   "timeline: [{at: 2s, crash: n1}]", nodes=2)

    def test_values_are_copies(self):
        self.check('t = {1} always("p", function(e, nodes) if nodes.n1 then nodes.n1.t[1] = 2 '
                   'return true end end) sleep(5) assert(t[1] == 1)')

    def test_doubtful_reads_warn(self):
        self.check(self.CHECK + "acount = {}", 2, "a node has the variable account")
        self.check("local sum = 0 " + on_event("return sum >= 0") + " sum = -1", 2,
                   "its own copy of `sum`")
        self.check("local sum = 0 " + on_event("sum = sum + 1 return true"))

    def test_a_growing_history_reaches_a_limit(self):
        script = ('local all = {} always("p", function(e) all[#all + 1] = e return true end)\n'
                  "while sleep(20) do end")
        self.check(script, 2, "s.lua: out of memory, of which it has 192 KiB; raise `memory_kib`")
        self.check(script, config="memory_kib: 4096")

    def test_print_in_a_property(self):
        self.check(on_event('print("saw", e[1]) return "bad"', "{5}"), 1, "p: saw {5}")
        self.check('always("p", function(e) print(e.event) return true end)\n'
                   'send(me, "a") send(me, "b") redis("GET", "k")')
        self.run_("run", "s.yaml", "--trace-dir", "t")
        self.run_("replay", "t/s-1.jsonl")


class Liveness(ScriptCase):
    PING = ('eventually("heard", function(e) return e.event == "in.message", "silence" end)\n'
            'repeat send(me == "n1" and "n2" or "n1", "x") sleep(500) until not receive(9) and %s')

    def test_eventually_needs_progress_after_the_faults(self):
        cut = "eventually: [heard]\ntimeline: [{at: 5s, %s partition: [[n1], [n2]]}]"
        self.check(self.PING % "false", more=cut % "for: 5s,", nodes=2)
        self.check(self.PING % "true", 2, "without faults: silence", cut % "for: 5s,", nodes=2)
        self.check(self.PING % "false", 2, "not exercised", cut % "", nodes=2)

    def test_sometimes_counts_all_runs(self):
        script = ('local roll = event "roll"\n'
                  'sometimes("six", function(e) return e[1] == 6 end)\n'
                  'sometimes("seven", function(e) return e[1] == 7 end)\nroll(math.random(6))')
        self.check(script, 2, "no run reached the goal 'seven'", RUNS)
        for words in (("run", "--seeds", "1..40"), ("fuzz", "--runs", "40")):
            done = self.run_(*words, "s.yaml", "--jobs", "2")
            self.assertIn("'seven'", done.stdout + done.stderr)
            self.assertNotIn("'six'", done.stdout + done.stderr)

    def test_a_hopeless_search_suggests_sampling(self):
        self.check("for _ = 1, 9 do for _, m in ipairs(members) do send(m, 'x') end sleep(9) end",
                   more=RUNS, nodes=3)
        words = ("explore", "s.yaml", "--until", "1s", "--faults", "0", "--late", "0")
        self.assertIn("--runs", self.run_(*words, "--states", "1500", code=2).stdout)
        self.assertNotIn("--runs", self.run_(*words, "--runs", "2", code=2).stdout)
