# SPDX-License-Identifier: Apache-2.0
"""WAIT, WAITAOF and the clocks of single masters, as Lua models see them."""

import json

from common import Case

PRELUDE = """local done, ask = event "done", store(1, 5000)
local function check(wanted, ms, ...)
  local began = now()
  local got, why = ask(...)
  got = type(got) == "table" and table.concat(got, " ") or tostring(got or why)
  local took = now() - began
  assert(got:find(wanted) and math.abs(took - ms) < 30, got .. " after " .. took)
end
sleep(1200) ask("SET", "k", 1)
"""
LOCK = """while true do
  if redis("SET", "k", me, "NX", "PX", 2000) and %s then
    leading(true)
    for _ = 1, 3 do
      sleep(900)
      if not redis("SET", "k", me, "IFEQ", me, "PX", 2000) then break end
    end
    leading(false) redis("DELEX", "k", "IFEQ", me)
  end
  sleep(100)
end"""


class Durability(Case):
    def model(self, script, store, timeline, nodes=1, **keys):
        self.write("m.lua", script)
        self.write("m.yaml", json.dumps({
            "version": 2, "duration": "10s", "seeds": "1..5", "store": store, "timeline": timeline,
            "cluster": {"process": "m.lua", "nodes": nodes}, **keys}))

    def probe(self, script, *timeline, **store):
        replicas = {} if store.get("replicas") == 0 else {"replicas": 2, "lag": "200ms"}
        self.model(f"{PRELUDE}{script} done()", {**replicas, **store}, timeline,
                   expect=[{"event": "done", "count": 1}])
        self.run_("run", "m.yaml", "--strict", program="muster")

    def test_wait_takes_the_lag_or_the_timeout(self):
        self.probe("check('^0', 50, 'WAIT', 1, 50) check('^2', 150, 'WAIT', 2, 0)"
                   "check('^2', 0, 'WAIT', 2, 0) check('^2', 300, 'WAIT', 3, 300)"
                   "ask('MULTI') ask('WAIT', 3, 0) check('^2', 0, 'EXEC')")

    def test_later_commands_stay_behind_in_order(self):
        self.probe("task(check, '^2', 200, 'WAIT', 2, 0) sleep(50)"
                   "task(check, '^2', 150, 'INCR', 'k') sleep(50)"
                   "task(check, '^2', 300, 'WAIT', 2, 0) sleep(50) check('^3', 250, 'INCR', 'k')")

    def test_a_new_connection_is_not_blocked(self):
        self.probe("store(1, 100)('WAIT', 3, 0) sleep(3000) check('PONG', 0, 'PING')")

    def test_a_crashed_replica_counts_after_its_restart(self):
        self.probe("check('slaves:1', 0, 'INFO') check('^2', 800, 'WAIT', 2, 0)"
                   "check('slaves:2', 0, 'INFO')",
                   {"at": "1s", "store": "crash", "replica": 1, "for": "1s"})

    def test_a_partition_stops_writes_or_acknowledgements(self):
        for sides in [["store.0"], ["store.1"]], [["store.1"], ["store.0"]]:
            self.probe("check('^1', 500, 'WAIT', 2, 500) assert(ask('WAIT', 2, 0) == 2)",
                       {"at": "1s", "partition": sides, "one_way": True, "for": "1s"})

    def test_a_former_primary_confirms_nothing(self):
        self.probe("check('^0', 500, 'WAIT', 1, 500)",
                   {"at": "1300ms", "store": "failover", "stay": "n1"})
        self.probe("check('^UNBLOCKED', 100, 'WAIT', 1, 500)", {"at": "1300ms", "store": "demote"})

    def test_waitaof_follows_the_persistence(self):
        self.probe("check('1 0', 0, 'WAITAOF', 1, 0, 0) check('1 2', 200, 'WAITAOF', 1, 2, 0)")
        self.probe("check('0 0', 300, 'WAITAOF', 0, 1, 300)", persistence="none")
        self.probe("check('1 0', 800, 'WAITAOF', 1, 0, 0) check('1 2', 1000, 'WAITAOF', 1, 2, 0)",
                   persistence="everysec", lag="900ms")
        self.probe("check('1 0', 800, 'WAITAOF', 1, 0, 0) ask('INCR', 'k') sleep(3000)"
                   "check('^1', 0, 'GET', 'k')", {"at": "2100ms", "store": "restart"},
                   persistence="everysec", replicas=0)

    def test_only_a_lock_that_waits_survives_a_failover(self):
        for condition, code in ("redis('WAIT', 1, 500) == 1", 0), ("true", 1):
            self.model(LOCK % condition, {"replicas": 1, "lag": "200ms"},
                       [{"when": "leader_elected", "then": "10ms", "store": "failover"}], 3,
                       always=["one_leader"])
            done = self.run_("run", "m.yaml", code=code, program="muster")
            self.assertEqual("one_leader violated" in done.stdout, code == 1)

    def test_each_master_has_a_clock(self):
        script = ("for m = 1, 3 do store(m)('SET', 'k', 1, 'EX', 4) end sleep(3500) local s = ''"
                  "for m = 1, 3 do s = s .. store(m)('EXISTS', 'k') end assert(s == '%s', s)")
        for left, keys in (("101", {"clock": "master.2", "step": "+5s"}),
                           ("011", {"clock": "store", "master": 1, "drift": "500000ppm"}),
                           ("111", {"clock": "master.3", "step": "+5s", "for": "1s"}),
                           ("000", {"clock": "store", "step": "+5s"})):
            self.probe(script % left, {"at": "2s", **keys}, masters=3, replicas=0)

    def test_a_failure_names_the_master(self):
        for keys in {"clock": "master.2"}, {"clock": "store", "master": 2}:
            self.model("repeat sleep(100) until store(2)('SET', 'k', 1, 'NX', 'EX', 60)"
                       "leading(true) sleep(50000)", {"masters": 3},
                       [{"at": "1s", **keys, "step": "+1m"}], 2, always=["one_leader"])
            self.assertIn("clock of master.2 jumps",
                          self.run_("run", "m.yaml", code=1, program="muster").stdout)

    def test_a_wrong_master_is_refused(self):
        for says, keys in (("master.1 to master.3", {"clock": "master.4"}),
                           ("1..3", {"clock": "store", "master": 4}),
                           ("only with clock: store", {"clock": "n1", "master": 1})):
            self.model("sleep(1)", {"masters": 3}, [{"at": "1s", "step": "+1s", **keys}])
            self.assertIn(says, self.run_("lint", "m.yaml", code=65, program="muster").stderr)
