# SPDX-License-Identifier: Apache-2.0
"""A size in the simulator grows, or ends the run with its name."""

from test_script_properties import ScriptCase


class Capacity(ScriptCase):
    def completes(self, script, more="", nodes=1, **options):
        self.check(f'local done = event "done"\n{script}\ndone()', nodes=nodes,
                   more=f"expect: [{{event: done, count: {nodes}}}]\n{more}", **options)

    def test_100000_keys(self):
        self.completes("""redis("EVAL", "for i = 1, 1e5 do redis.call('SET', 'k' .. i, i) end", 0)
            assert(redis("DBSIZE") == 1e5 and redis("GET", "k77777") == "77777")""")

    def test_grown_data_survives_copies(self):
        script = """for i = 1, 400 do
              redis("SET", i, ("x"):rep(i)) redis("ZADD", "z", -i, i) redis("HSET", "h", i, i) end
            redis("COPY", "z", "y") sleep(30000) redis("PING")
            for i = 1, 400 do
              assert(#redis("GET", i) == i and redis("ZRANK", "y", i) == 400 - i)
              assert(redis("HINCRBY", "h", i, 1) == i + 1) end"""
        for store, faults in (("persistence: everysec", ["restart"]), ("replicas: 1", ["failover"]),
                              ("", ["dump", "flushall", "restore"])):
            entries = ", ".join(f"{{at: {i}s, store: {f}}}" for i, f in enumerate(faults, 20))
            self.completes(script, f"store: {{{store}}}\ntimeline: [{entries}]", strict=False)

    def test_other_redis_tables_grow(self):
        self.completes("""local sha = {}
            for i = 1, 300 do
              sha[i] = redis("SCRIPT", "LOAD", "return " .. i) assert(redis("WATCH", i)) end
            for i = 1, 300 do assert(redis("EVALSHA", sha[i], 0) == i) end
            redis("MULTI") for i = 1, 300 do redis("SET", i, ("x"):rep(200)) end
            assert(#redis("EXEC") == 300)
            assert(redis("EVAL", "return redis.call('XADD', 's', '*', 'f', ('x'):rep(1e6))", 0))""")

    def test_redis_limits_end_the_run(self):
        for script, said in (
                ("redis.pcall('SETRANGE', 'k', 4e8, 'x')", "filled the memory"),
                ("while true do end", "20 million instructions"),
                ("redis.call('SETRANGE', 'k', 1e5, 'x') redis.pcall('GET', 'k')", "64 KiB"),
                ("return ('x'):rep(1e6)", "64 KiB"),
                ("local s = 'x' while true do s = s .. s end", "32 MiB"),
                ("local s = ('x'):rep(1e5) for i = 1, 99 do redis.call('SET', 1, s) end", "8 MiB")):
            self.check(f'redis("EVAL", "{script}", 0)', 2, said, strict=False)

    def test_library_calls_do_not_crash(self):
        for call, said in (("unpack({}, 0, 2^31 - 1)", "too many results"),
                           ("('a'):rep(3e5):find(('a?'):rep(3e5))", "pattern too complex")):
            self.check(f'redis("EVAL", "return {call}", 0)', 0, said, strict=False)
            self.check(f"sleep(1) return {call}", 1, said, config="memory_kib: 8192")
        self.completes("""local n task(function(...) n = #{...} end, ("x"):rep(900):byte(1, -1))
            sleep(1) assert(n == 900 and redis("EVAL", "return math.pow(2, 3)", 0) == 8)""")

    def test_the_inbox_grows(self):
        self.completes("""for i = 1, 300 do send(me == "n1" and "n2" or "n1", i) sleep(20) end
            sleep(99) for i = 1, 300 do assert(receive() == tostring(i)) end""", nodes=2)

    def test_garbage_does_not_fill_the_heap(self):
        self.completes("""local keep = {} for i = 1, 900 do keep[i] = ("x"):rep(20) .. i end
            for i = 1, 9000 do local s = "k" .. i end""")

    def test_lua_limits_cannot_be_caught_but_raised(self):
        big = "sleep(1) pcall(string.rep, 'x', 3e5)"
        self.check(big, 2, "raise `memory_kib`")
        self.completes(big, config="memory_kib: 4096")
        self.check("pcall(function() for i = 1, 20 do task(sleep, 1) end end)", 2, "16 tasks")
        self.completes("for i = 1, 2e6 do end", config="lua_steps: 3000000")

    def test_tokens_zero_and_nil_are_fenced(self):
        self.completes("""assert(act("w", 0) and act("w", 5) and act("w"))
            assert(select(2, act("w", 0)) == "fenced" and select(2, act("w", nil)) == "fenced")""")
