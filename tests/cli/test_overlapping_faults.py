# SPDX-License-Identifier: Apache-2.0
"""The end of a fault undoes that fault, and no later one that still lasts."""

from common import Case, call

SCENARIO = """version: 2
duration: 60s
seeds: 1..2
cluster: {{process: check.lua, nodes: 2}}
targets: {{valve: {{runs: open}}}}
timeline:
  - {0}
"""

START = "local start = 1767225600000\nif me ~= 'n1' then return end\n"

# name: the entries of the timeline, and what n1 sees of them
OVERLAPS = {
    "partition": ("{at: 1s, for: 9s, partition: [[n1], [store]]}; {at: 2s, heal: true}; "
                  "{at: 5s, for: 20s, partition: [[n1], [store]]}",
                  "sleep(12000) assert(not redis('PING')) sleep(20000) assert(redis('PING'))"),
    "link": ("{at: 1s, for: 9s, link: n1-store, latency: 100ms}; "
             "{at: 5s, for: 20s, link: n1-store, latency: 300ms}",
             "sleep(12000) local t = now() redis('PING') assert(now() - t >= 600) "
             "sleep(20000) t = now() redis('PING') assert(now() - t < 50)"),
    "link-role": ("{at: 1s, for: 9s, link: all-store, latency: 100ms}; "
                  "{at: 5s, for: 20s, link: n1-store, latency: 300ms}",
                  "sleep(12000) local t = now() redis('PING') assert(now() - t >= 600)"),
    "slow": ("{at: 1s, for: 9s, slow: n1, by: 100ms}; {at: 5s, for: 20s, slow: n1, by: 500ms}",
             "sleep(12000) local t = now() sleep(10) assert(now() - t >= 500) "
             "sleep(20000) t = now() sleep(10) assert(now() - t < 20)"),
    "pause": ("{at: 1s, for: 9s, pause: n1}; {at: 2s, resume: n1}; {at: 5s, for: 20s, pause: n1}",
              "sleep(4500) sleep(1000) assert(wall() - start >= 25000)"),
    "crash": ("{at: 1s, for: 9s, crash: n1}; {at: 2s, restart: n1}; {at: 5s, for: 20s, stop: n1}",
              "local t = wall() - start assert(t < 3000 or t >= 25000, t)"),
    "disk": ("{at: 1s, for: 9s, disk: full, of: n1}; {at: 5s, for: 20s, disk: full, of: n1}",
             "sleep(12000) assert(not disk.write('x')) sleep(20000) assert(disk.write('x'))"),
    "target": ("{at: 1s, for: 9s, target: valve, result: fail}; "
               "{at: 5s, for: 20s, target: valve, result: fail}",
               "sleep(12000) assert(not act('open')) sleep(20000) assert(act('open'))"),
    "store-slow": ("{at: 1s, for: 9s, store: slow, latency: 100ms}; "
                   "{at: 5s, for: 20s, store: slow, latency: 300ms}",
                   "sleep(12000) local t = now() redis('PING') assert(now() - t >= 300)"),
    "store-answer": ("{at: 1s, for: 9s, store: answer, error: OOM}; "
                     "{at: 5s, for: 20s, store: answer, error: OOM}",
                     "sleep(12000) assert(not redis('SET', 'a', 1)) "
                     "sleep(20000) assert(redis('SET', 'a', 1))"),
    "lease-clock": ("{at: 1s, for: 9s, clock: n1, drift: 100000ppm}; "
                    "{at: 5s, for: 20s, clock: n1, drift: 500000ppm}",
                    "while wall() < start + 12000 do sleep(10) end "
                    "local t, w = now(), wall() sleep(3000) assert(wall() - w < 2100)"),
}

# name: one entry, and what n1 sees while it lasts and afterwards
ENDS = {
    "wall-clock": ("{at: 1s, for: 9s, clock: n1, which: wall, drift: 100000ppm}",
                   "sleep(2000) local t, w = now(), wall() sleep(5000) "
                   "assert(wall() - w >= 5400 and now() - t <= 5001) "
                   "sleep(5000) t, w = now(), wall() sleep(5000) assert(wall() - w <= 5001)"),
    "wall-clock-alone": ("{at: 1s, clock: n1, drift: 500000ppm}; "
                         "{at: 2s, for: 3s, clock: n1, which: wall, drift: 1000ppm}",
                         "sleep(12000) local w = wall() sleep(3000) assert(wall() - w <= 2001)"),
    "store-clock": ("{at: 1s, for: 9s, clock: store, drift: 500000ppm}",
                    "local function time() return tonumber(redis('TIME')[1]) end "
                    "sleep(2000) local t = time() sleep(6000) assert(time() - t >= 8) "
                    "sleep(4000) t = time() sleep(6000) assert(time() - t <= 7)"),
}


class Ends(Case):
    def check(self, rows):
        for name, (entries, script) in rows.items():
            with self.subTest(name):
                self.write("check.lua", START + script + "\n")
                self.write("x.yaml", SCENARIO.format("\n  - ".join(entries.split("; "))))
                self.run_("run", "x.yaml", program="muster")

    def test_the_end_of_an_earlier_fault_leaves_a_later_one(self):
        self.check(OVERLAPS)

    def test_a_clock_goes_as_before_when_its_drift_ends(self):
        self.check(ENDS)


TICKS = "while sleep(500) do ok() end"
# name: script, timeline, and expectations that must hold under --strict
RESULTS = {
    "slow shutdown": ("function shutdown() sleep(2000) end " + TICKS,
                      "{at: 1s, for: 1s, stop: n1}",
                      "{during: [2s, 4s], event: restart, count: 1}"),
    "twins": (TICKS, "{at: 1s, for: 2s, twin: all}",
              "{event: restart, count: 2}, {event: crash, count: 2}"),
    "twin receives": ("if me == 'n1' then sleep(3000) send('n2', 'x') end receive() ok()",
                      "{at: 1s, twin: n2}, {at: 2s, crash: n2}", "{event: ok, count: 1}"),
    "disk of a dead node": ("if not disk.read() then ok() end disk.write('x') disk.sync()",
                            "{at: 1s, for: 5s, crash: n1}, "
                            "{at: 2s, for: 1s, crash: all, disk: lost}",
                            "{after: 5s, event: ok, of: n1, count: 1}"),
    "alias": (TICKS, "{at: 1s, crash: any, as: old}", "{event: crash, of: old, count: 1}"),
    "sides": ("while sleep(100) do redis('PING') end",
              "{at: 1s, for: 1s, partition: [[n1], [n2, store]]}, "
              "{at: 3s, partition: [[minority], [majority, store]]}, {at: 8s, crash: minority}",
              "{event: crash, of: n1, count: 1}"),
    "bandwidth": ("for i = 1, 5 do send('n2', me == 'n1' and ('x'):rep(100) or '') end "
                  "while true do if receive() ~= '' then ok() end end",
                  "{at: 0s, link: n1-n2, bandwidth: 100}",
                  "{during: [0s, 2500ms], event: ok, count: 2}"),
}
# timeline: what --strict fails with
SHORTFALLS = {
    "{at: 1s, for: 2s, crash: n1}, {at: 2s, pause: all}": "cut short",
    "{at: 1s, command: x}": "never calls receive()",
    "{at: 1s, slow: n1, by: 1ms}, {at: 3s, for: 1s, slow: n1, by: 2ms}": "cut short",
    "{at: 1s, for: 5s, slow: n1, by: 1ms}, {at: 3s, slow: n1, by: 2ms}": "cut short",
    "{at: 1s, for: 5s, pause: n1}, {at: 2s, for: 1s, crash: n1}": "cut short",
    "{whenever: ok, for: 2s, pause: n1}": "events were skipped",
    "{when: ok, every: 4s, count: 9, for: 1s, pause: n1}": "fired 'count' times",
    "{at: 1s, crash: [leader, n2]}": "nobody leads",
    "{at: 1s, crash: n1}, {at: 2s, restart: [n1, n2]}": "n2 is running",
    "{at: 1s, every: 1s, count: 9, twin: n1}": "at most 8 twins",
    "{at: 1s, for: 1s, clock: n1, step: +1s}": "never steps back",
    "{at: 1s, disk: rot}": "not read afterwards",
    "{at: 1s, isolate: n1}": "did you mean 'partition'",
    "{at: 1s, crash: n1, duration: 1s}": "did you mean 'for'",
    "{at: 1s, kill: n1}": "did you mean 'crash'",
}


class Results(Case):
    def play(self, script, timeline, more="", start="0s"):
        self.write("x.lua", "local ok = event 'ok' " + script)
        self.write("x.yaml", "version: 2\nseeds: 1\nduration: 10s\n"
                   "assumptions: {unique_ids: false, durable_voters: false, drift: false}\n"
                   f"cluster: {{process: x.lua, nodes: 2, start: {start}}}\n"
                   f"timeline: [{timeline}]\n{more}\n")
        done = call("run", "--strict", "x.yaml", cwd=self.dir, program="muster")
        return done.returncode, done.stdout + done.stderr

    def test_a_fault_does_what_it_says(self):
        for name, (script, timeline, expect) in RESULTS.items():
            with self.subTest(name):
                self.assertEqual(0, *self.play(script, timeline, f"expect: [{expect}]"))

    def test_a_crash_delays_a_late_start_and_never_advances_it(self):
        self.assertEqual(0, *self.play(
            TICKS, "{at: 1s, for: 6s, crash: n1}, {at: 1s, for: 1s, crash: n2}",
            "expect: [{during: [6s, 8s], event: restart, of: n1, count: 1}, "
            "{during: [3s, 5s], event: restart, of: n2, count: 1}]", start="4s"))

    def test_a_fault_that_does_less_is_reported(self):
        for timeline, text in SHORTFALLS.items():
            with self.subTest(timeline):
                code, output = self.play("disk.write('x') disk.sync() " + TICKS, timeline)
                self.assertNotEqual(code, 0)
                self.assertIn(text, output)

    def test_loss_without_datagrams_is_reported(self):
        self.assertIn("send no datagrams", self.play(TICKS, "", "network: {loss: 1%}")[1])
