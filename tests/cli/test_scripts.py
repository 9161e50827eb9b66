# SPDX-License-Identifier: Apache-2.0
"""Members that are Lua scripts: what is said when one fails, and that it travels."""

import glob
import os

import pytest

from common import Case

SCENARIO = """version: 2
seeds: 1..2
duration: 10s
cluster: {{process: {process}, nodes: 2, config: {{ttl: 20s}}}}
{more}"""
LOCK = """while true do
  if redis("SET", "leader", me, "NX", "PX", config.ttl) == "OK" then leading(true) end
  sleep(config.ttl / 20)
end
"""


class Scripts(Case):
    def script(self, text, name="s", more=""):
        self.write(name + ".lua", text)
        self.write(name + ".yaml", SCENARIO.format(process=name + ".lua", more=more))

    def fails(self, text, said):
        self.script("sleep(1000)\n" + text)
        done = self.run_("run", "s.yaml", "--seed", "1", code=1)
        self.assertIn("script_runs (script error)", done.stdout)
        self.assertIn("    s.lua:" + said + "\n", done.stdout)

    def is_limited(self, text, said):
        self.script("sleep(1000)\n" + text)
        self.assertIn("s.lua:" + said, self.run_("run", "s.yaml", "--seed", "1", code=2).stdout)

    def test_a_failure_names_file_and_line(self):
        self.fails("local t = {}\nlocal x = t.a.b", "3: attempt to index field 'a' (a nil value)")
        self.fails("error('no way')", "2: no way")
        self.fails("error({})", "2: an error that is no text")
        self.fails("redis('GET', nil)",
                   "2: argument 2 of redis() is a nil; it takes texts and numbers")
        self.fails("sleep('long')", "2: sleep() takes a length in milliseconds")
        self.fails("send('n9', 'x')", "2: send() to 'n9', who is no member")
        self.is_limited("for i = 1, 600 do print(i) end", "2: more than 511 calls without waiting")
        self.is_limited("for i = 1, 20 do task(function() sleep(1) end) end",
                        "2: more than 16 tasks")
        self.fails("local late = event 'late'",
                   '2: event "late" must be declared before the script first waits')

    def test_no_loop_and_no_appetite_is_endless(self):
        loop = ("a million steps without waiting: an endless loop? "
                "If not, raise `lua_steps` in `cluster.config`")
        self.fails("local n = 0\nwhile true do\n  n = n + 1\nend", "4: " + loop)
        self.fails("while true do\n  pcall(function() while true do end end)\nend", "3: " + loop)
        memory = "out of memory, of which it has 192 KiB; raise `memory_kib`"
        self.is_limited("local t = {}\nwhile true do t[#t + 1] = 'x' .. #t end", "3: " + memory)
        self.is_limited("local s = ('x'):rep(1e9)", "2: " + memory)
        self.is_limited("local function f(n) return 1 + f(n) end\nf(1)", "2: " + memory)

    def test_keys_without_an_order_are_refused(self):
        self.fails("for k in pairs({[{}] = 1}) do end",
                   "2: a table as key has no order that pairs() could go by")

    def test_keys_without_an_order_are_found_in_scripts_of_the_store(self):
        self.script('redis("EVAL", [[local t, s = {}, ""\nfor i = 1, 8 do t[{}] = i end\n'
                    'for _, i in pairs(t) do s = s .. i end\nreturn s]], 0)')
        text = self.run_("run", "s.yaml", "--seed", "2", "--check-determinism", code=3).stdout
        self.assertIn("two runs give two hashes", text)

    def test_lint_shows_the_line(self):
        self.script("sleep(1000)\n  while true dp\nend\n")
        said = self.run_("lint", "s.yaml", code=65).stderr
        self.assertIn("s.lua:2:3: error: 'do' expected near 'dp'\n  while true dp\n  ^\n", said)
        self.script("local x = nothing.here\n")
        self.assertIn("s.lua:1:1: error: attempt to index global 'nothing' (a nil value)",
                      self.run_("lint", "s.yaml", code=65).stderr)

    def test_a_script_can_stand_in_the_scenario(self):
        inside = "  script: |\n" + "".join("    " + line for line in LOCK.splitlines(True))
        head = "version: 2\nduration: 10s\ncluster:\n  process: lua\n  config: {ttl: 20s}\n"
        self.write("in.yaml", head + inside + "always: [one_leader]\n")
        self.run_("run", "in.yaml")
        self.write("in.yaml", head + inside.replace("me,", "you,"))
        self.assertIn("in.yaml:8: argument 3 of redis() is a nil",
                      self.run_("run", "in.yaml", code=1).stdout)
        self.write("in.yaml", head)
        self.assertIn("in.yaml:4:12: error: where is the script?",
                      self.run_("lint", "in.yaml", code=65).stderr)
        self.write("in.yaml", head.replace("lua", "none.lua"))
        self.assertIn("cannot read 'none.lua'", self.run_("lint", "in.yaml", code=74).stderr)
        self.write("in.yaml", head.replace("lua", "muster") + inside)
        self.assertIn("write 'process: lua'",
                      self.run_("lint", "in.yaml", code=65).stderr)

    def test_a_trace_has_the_script_in_it(self):
        self.script(LOCK, more="always: [one_leader]\n")
        self.run_("run", "s.yaml", "--trace-dir", "t")
        os.remove(self.path("s.lua"))
        self.assertIn("identical", self.run_("replay", "t/s-1.jsonl").stdout)
        self.assertRegex(self.run_("replay", "t/s-1.jsonl", "--at", "1s").stdout,
                         r"role=(leader|follower) line=3 ")

    def test_what_a_shard_finds_has_the_script_in_it(self):
        self.script(LOCK, more="always: [one_leader]\nfuzz: {faults: [pause]}\n")
        self.write("s.yaml", self.read("s.yaml").replace("duration: 10s", "duration: 30s"))
        self.run_("fuzz", "s.yaml", "--runs", "60", "-o", "found", "--shard", "1/1", code=1)
        found = glob.glob(self.path("found/one_leader-*.yaml"))[0]
        with open(found, encoding="utf-8") as file:
            text = file.read()
        self.assertIn("  script: |\n    while true do\n", text)
        os.remove(self.path("s.lua"))
        self.assertIn("one_leader violated", self.run_("run", found, code=1).stdout)

    def test_properties_are_judged_where_the_script_declares_them(self):
        self.script("""local took = event "took"
always("never_five", function(e)
  if e.event == "took" then return e[1] ~= 5 or e.member .. " took five" end
end)
for i = 1, 9 do took(i) sleep(100) end
""", more="always: [never_five]\n")
        text = self.run_("run", "s.yaml", "--seed", "1", code=1).stdout
        self.assertRegex(text, r"never_five violated at 0\.4.*\n    n1 took five\n")
        self.assertNotIn("was never", self.run_("fuzz", "s.yaml", "--runs", "5", "-o", "f",
                                                "--shrink-time", "0", code=1).stdout)
        self.assertIn("n1 took five", self.run_("shrink", "s.yaml", "--property=never_five").stdout)
        self.assertIn("did you mean 'never_five'?",
                      self.run_("shrink", "s.yaml", "--property=never_fiv", code=64).stderr)
        self.write("s.yaml", self.read("s.yaml").replace("[never_five]", "[never_six]"))
        self.assertIn("unknown property 'never_six', did you mean 'never_five'?",
                      self.run_("lint", "s.yaml", code=65).stderr)

    def test_another_script_runs_in_a_scenario(self):
        self.script(LOCK, more="always: [one_leader]\n")
        self.write("other/mine.lua", 'leading(true)\nsleep(1)\nerror("here I am")\n')
        text = self.run_("run", "s.yaml", "--process", "other/mine.lua", code=1).stdout
        self.assertRegex(text, r"one_leader violated|mine\.lua:3: here I am")
        self.assertIn("run s.yaml --seed 1 --process other/mine.lua\n", text)
        self.run_("run", "s.yaml", "--process", "other/mine.lua", "--trace-dir", "t", code=1)
        self.assertIn("identical", self.run_("replay", "t/s-1.jsonl").stdout)
        self.assertIn("cannot read 'none.lua', which '--process' names: No such file",
                      self.run_("run", "s.yaml", "--process", "none.lua", code=74).stderr)
        self.write("other/mine.lua", "sleep(1)\n  while true dp\n")
        self.assertIn("other/mine.lua:2:3: error: 'do' expected near 'dp'\n",
                      self.run_("run", "s.yaml", "--process", "other/mine.lua", code=65).stderr)
        self.write("plain.yaml", "version: 2\nduration: 1s\n")
        self.assertIn("plain.yaml: error: names no process that a script could replace",
                      self.run_("run", "plain.yaml", "--process", "s.lua", code=65).stderr)

    def test_another_script_replaces_one_in_the_scenario(self):
        self.write("mended.lua", 'leading(me == "n1")\n')
        self.write("same.lua", "leading(true)\n")
        self.write("c.inc.yaml", "cluster:\n  script: |\n    leading(true)\n")
        for cluster in ("cluster:\n  process: lua\n  script: |\n    leading(true)\n  nodes: 2\n",
                        "cluster: {script: 'leading(true)', process: lua, nodes: 2}\n",
                        "include: [c.inc.yaml]\ncluster: {process: lua, nodes: 2}\n"):
            self.write("s.yaml", "version: 2\nduration: 5s\nalways: [one_leader]\n" + cluster)
            self.assertEqual(self.hashes("s.yaml", "--process", "same.lua", code=1),
                             self.hashes("s.yaml", code=1))
            self.run_("run", "s.yaml", "--process", "mended.lua", "--trace-dir", "t")
            self.assertIn("identical", self.run_("replay", "t/s-1.jsonl").stdout)
        self.run_("run", "s.yaml", "--process", "same.lua", "--trace-dir", "t", code=1)
        self.run_("shrink", "t/s-1.jsonl", "-o", "small.yaml", "--jobs", "1")
        self.run_("run", "small.yaml", code=1)
        self.run_("run", "small.yaml", "--process", "mended.lua")
        self.assertEqual(self.run_("shrink", "t/s-1.jsonl", "-o", "-").stdout.count("script:"), 1)

    def test_a_story_ends_with_the_leader_that_wakes_up(self):
        for pause in ("timeline: [{at: 5s, for: 30s, pause: leader}]\n",
                      "schedule: [{at: 5s, until: 6s, order: [{at: 5s, fault: pause, of: n1, "
                      "for: 30s}]}]\n"):
            self.script('if me == "n2" then sleep(300) end\n' + LOCK,
                        more="always: [one_leader]\n" + pause)
            self.write("s.yaml", self.read("s.yaml").replace("duration: 10s", "duration: 60s"))
            self.assertRegex(self.run_("run", "s.yaml", "--seed", "1", code=1).stdout,
                             r" 5\.000 s  n1 is paused: for 30 s\n.* n2 leads, too: .*\n"
                             r" +35\.000 s  n1 wakes up from its pause: it goes on leading\n\n")

    def test_some_runs_may_fail_and_one_must(self):
        self.script('if math.random() < 0.5 then leading(true) end\nsleep(99)\n',
                    more="expect_failure: {one_leader: sometimes}\n")
        text = self.run_("run", "s.yaml", "--seeds", "1..40").stdout
        self.assertRegex(text, r"^passed .*  as expected, one_leader fails in \d+ of 40\n")
        self.script("sleep(99)\n", more="expect_failure: {one_leader: sometimes}\n")
        self.assertIn("one_leader was expected to fail in some runs, but no run violated it",
                      self.run_("run", "s.yaml", code=2).stdout)


class Hanging(Case):
    @pytest.mark.slow
    def test_code_that_does_not_come_back_ends_its_run(self):
        """In C, and inside of Lua's own functions, where no step is counted."""
        self.scenario("hang")
        self.write("s.lua", "sleep(1000)\nlocal s = ('a'):rep(30)\n"
                            "s:find(('a?'):rep(30) .. ('a'):rep(31))\n")
        self.write("s.yaml", SCENARIO.format(process="s.lua", more=""))
        text = self.run_("run", "hang.yaml", "s.yaml", "--seed", "1", "--jobs", "2", code=1).stdout
        death = "the code under test died of standing still for 10 s: "
        self.assertRegex(text, death + "n1 does not return from in.timer at 4000 ms\n")
        place = "s.lua:3: n1 does not return from in.timer at 1000 ms\n"
        self.assertIn(death + place, text)
        self.run_("run", "s.yaml", "--seed", "1", "--trace-dir", "t", code=1)
        done = self.run_("replay", "t/s-1.jsonl", code=3)
        self.assertEqual(done.stderr, place)
        self.assertIn("CRASHED    t/s-1.jsonl\n", done.stdout)
