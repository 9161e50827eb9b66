# SPDX-License-Identifier: Apache-2.0
"""Properties that Lua scripts declare: their results, their events and their mistakes."""

from common import Case


class ScriptCase(Case):
    def check(self, script, code=0, said="", more="", nodes=1, config="", strict=True):
        self.write("s.lua", script)
        self.write("s.yaml", "version: 2\nseeds: 1..1\nduration: 60s\n"
                   f"cluster: {{process: s.lua, nodes: {nodes}, config: {{{config}}}}}\n{more}\n")
        done = self.run_("run", "s.yaml", *["--strict"] * strict, code=code)
        self.assertIn(said, " ".join((done.stdout + done.stderr).split()))


def on_event(body, arguments=""):
    return ('local d, c = event "d", counter "c"\n'
            f'always("p", function(e) if e.event == "d" then {body} end end)\n'
            f"sleep(70) d({arguments})")


class Results(ScriptCase):
    def test_violations(self):
        for result in ('"bad"', 'nil, "bad"', 'false, "bad"', '""', "false, {}", "nil, 7"):
            self.check(on_event("return " + result), 1, "p violated")
        self.check(on_event('return true, "bad"'))

    def test_doubtful_results_warn(self):
        for result, said in (("false", "NOT a violation"), ("{}", "counts as true"),
                             ("0", "counts as true"), ("nil", "never exercised"),
                             ("e.member == me", "reads `me`")):
            self.check(on_event("return " + result), 0, said, "lenient: true", strict=False)
        self.check(on_event("return false"), 2, "s.lua:2")

    def test_an_error_is_not_the_expected_violation(self):
        self.check(on_event("return e.path.y"), 1, "s.lua:2: attempt", "expect_failure: p")
        self.check(on_event("return e.path.y"), more="expect_failure: script_runs")

    def test_calls_work_or_raise(self):
        self.check(on_event('return now() == 70, "wrong time"'))
        for call in ("sleep", "redis", "receive", "act", "task", "leading", "send", "wall",
                     "store(1)", "disk.write", "event", "counter", "always", "d", "c"):
            self.check(on_event(call + '("x", print) return true'), 1, "inside a property")

    def test_no_declaration_is_lost(self):
        declare = 'always("p", function() return true end)'
        for script in ("if me == 'n2' then %s end", "sleep(1) %s", "task(function() %s end)"):
            self.check(script % declare, 1, "must be declared on every node", nodes=2)
        self.check(f"{declare}\nsleep(1) {declare}", 1, "already declared in line 1")
        for name in ("one_leader", "limits"):
            self.check(declare.replace('"p"', f'"{name}"'), 0, "hides the built-in", strict=False)


class Events(ScriptCase):
    def test_arguments_keep_their_values(self):
        values = ["''", "'a b'", "false", "nil", "true", "1/3", "2^53 - 1", "'a\\0b'", "'nan'",
                  "'12345678901234567890'", "' 1'"]
        same = " and ".join(f"e[{i}] == {v}" for i, v in enumerate(values, 1))
        self.check(on_event(f'return {same}, "changed"', ", ".join(values)))
        self.check(on_event('return e[1] == 7 and e[2].a[2] == "8" and e[2][1] == false, "changed"',
                            '"007", {false, a = {1, "8"}}'))
        self.check(on_event("return true", "print"), 1, "cannot carry a function")
        self.check("t = {} t[1] = t " + on_event("return true", "t"), 1, "cyclic")

    def test_built_in_events_arrive(self):
        world = ("targets: {db: {runs: write, result: fail}}\n"
                 "timeline: [{at: 5s, for: 1s, partition: [[n1], [store]]}]")
        for name, condition in (("key_expired", 'e.data == "k"'), ("print", 'e.data == "hi"'),
                                ("partition", 'e.from == "n1"'), ("muster.heal", "e.at == 6000"),
                                ("out.request", 'e.data[1] == "GET"'), ("in.timer", "e.member"),
                                ("target_ended", 'e.result == "failed" and e.target_name == "db"')):
            self.check(f"""event "heal"
                always("p", function(e) if e.event == "{name}" and {condition} then
                  return "arrived" end end)
                print("hi") redis("SET", "k", 1, "PX", 9) act("write", 1) redis("GET", "k")
                sleep(9)""", 1, "p violated", world, strict=False)
