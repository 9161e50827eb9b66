# SPDX-License-Identifier: Apache-2.0
"""The kit of wrap/wrap.h, through the library of puppet.c."""

import re

from wrap_case import Case

MS = 1_000_000
SLOW_SYNC = "disk: {sync: 500ms}"


def do(at, steps, to="n1"):
    return f'at: {at}, command: "{steps}", to: {to}'


def times(records):
    return [r["t"] // MS for r in records]


def integers(records, name="arg1"):
    return [r.get(name, 0) for r in records]


class Memory(Case):
    def test_blocks_keep_their_bytes_and_freed_ones_are_used_again(self):
        self.play(do("1s", "churn 5000"), config="memory_kib: 160")

    def test_a_crash_frees_everything(self):
        self.play(do("1s", "take 700000"), "at: 2s, for: 1s, crash: n1", do("4s", "take 700000"))

    def test_a_full_heap_names_the_key_that_helps(self):
        steps = do("1s", "take 700000; take 700000")
        self.assertRegex(self.play(steps, code=1), r"n1: no memory for 700000 more bytes, with "
                         r"68\d of 1024 KiB in use; if that is no leak, raise 'memory_kib'")
        self.play(steps, config="memory_kib: 2048")

    def test_misuse_is_named(self):
        for steps, said in (("take 8; free; free", "freed twice"),
                            ("malloc 8; free", "memory that is not this member's"),
                            ("send 2 1", "a message to member 2; the members are 0 to 1"),
                            ("sync 7", "there is no file 7"),
                            ("every 1 0", "needs a period above 0"),
                            ("colour", "'colour' is not among the settings of puppet")):
            self.assertIn(said, self.play(do("1s", steps), code=1))


class StateOutside(Case):
    def test_a_static_variable_is_named(self):
        said = self.play(do("1s", "count"))
        self.assertRegex(said, r"puppet changes static variables, [^;]*: 'puppet__counter'; ")
        self.call("run", "s.yaml", "--strict", code=2)
        self.assertIn("'puppet__counter'", self.call("fuzz", "s.yaml", "--runs", "1"))

    def test_memory_from_malloc_is_counted(self):
        for size in 24, 5000, 1000000:
            said = self.play(do("1s", f"malloc {size}"))
            if "keeps about" not in said and "asan" in self.execute(["ldd", self.program], 0):
                self.skipTest("not applicable: a sanitizer has replaced malloc")
            kept = int(re.search(r"puppet keeps about (\d+) bytes from malloc", said)[1])
            self.assertTrue(size <= kept <= size + 4200, said)

    def test_a_library_that_behaves_gets_no_warning(self):
        self.play(do("1s", "malloc 100; give_back; take 100; send 1 9; write 0 9; sync 0"))
        self.call("run", "s.yaml", "--strict")


class BlockingSync(Case):
    def test_effects_inputs_and_timers_wait(self):
        self.play(do("1s", "say 1; after 1 100; write 0 8; sync 0; send 1 4; say 2"),
                  do("1200ms", "say 3"), do("1300ms", "send 0 4", "n2"), more=SLOW_SYNC)
        said = self.records("said", "n1")
        self.assertEqual((integers(said), times(said)), ([1, 2, 3], [1000, 1500, 1500]))
        for kind in "out.send", "got", "called":
            self.assertEqual(times(self.records(kind, "n1")), [1500], kind)

    def test_two_syncs_take_twice_as_long(self):
        self.play(do("1s", "sync 0; say 1; sync 1; say 2"), more=SLOW_SYNC)
        self.assertEqual(times(self.records("said", "n1")), [1500, 2000])

    def test_a_crash_drops_what_waits(self):
        self.play(do("1s", "write 0 8; sync 0; send 1 4"), "at: 1200ms, for: 1s, crash: n1",
                  more=SLOW_SYNC)
        self.assertEqual(self.records("out.send", "n1"), [])
        self.assertEqual(integers(self.records("begun", "n1")), [0, 0])

    def test_a_sync_that_fails_ends_the_process_before_anybody_hears(self):
        self.play("at: 500ms, for: 1s, disk: error, on: n1",
                  do("1s", "write 0 8; sync 0; send 1 4"))
        self.assertEqual(self.records("out.send", "n1"), [])
        self.assertEqual(self.records("stopped", "n1")[0]["data"],
                         "cannot sync file 0: input/output error")
        self.assertEqual(len(self.records("begun", "n1")), 2)

    def test_so_does_a_write_to_a_full_disk(self):
        self.play("at: 500ms, for: 1s, disk: full, on: n1", do("1s", "write 3 8; sync 3; send 1 4"))
        self.assertEqual(self.records("out.send", "n1"), [])
        self.assertEqual(self.records("stopped", "n1")[0]["data"],
                         "cannot write file 3: the disk is full")

    def test_datagrams_beyond_a_quarter_of_the_heap_are_dropped(self):
        self.play(do("1s", "sync 0"), do("1100ms", "send 0 60000 7", "n2"),
                  do("2s", "send 0 60000", "n2"), more=SLOW_SYNC)
        self.assertEqual(len(self.records("got", "n1")), 5 + 1)

    def test_in_the_background_the_member_goes_on_and_calls_share_a_sync(self):
        self.play(do("1s", "write 0 8; sync_then 1; say 1"),
                  do("1100ms", "sync_then 2; sync_then 3"), more=SLOW_SYNC)
        self.assertEqual(times(self.records("said", "n1")), [1000])
        called = self.records("called", "n1")
        self.assertEqual((integers(called), times(called)), ([1, 2, 3], [1500, 2000, 2000]))


class Files(Case):
    def test_a_start_finds_all_that_was_synced(self):
        self.play(do("1s", "write 0 16384; write 6 5; sync 0; sync 6; write 6 9"),
                  "at: 2s, for: 1s, crash: n1")
        begun = self.records("begun", "n1")[1]
        self.assertEqual((begun["arg1"], begun["arg2"], begun["arg3"]), (16384, 1, 5))

    def test_the_size_of_a_file_is_told_and_can_be_raised(self):
        entries = do("1s", "write 0 200000; sync 0"), "at: 2s, for: 1s, crash: n1"
        self.assertIn("n1 writes more than 64 KiB to file 0; a simulated disk takes no more, "
                      "unless you raise 'disk: {file_kib: 64}'", self.play(*entries, code=2))
        self.play(*entries, more="disk: {file_kib: 196}")
        self.assertEqual(integers(self.records("begun", "n1")), [0, 200000])
        self.assertIn("more than 195 KiB",
                      self.play(*entries, more="disk: {file_kib: 195}", code=2))

    def test_the_fuzzer_keeps_that_size_when_it_draws_the_disk(self):
        self.play(do("1s", "write 0 200000"),
                  more="disk: {file_kib: 256}\nfuzz: {surroundings: true, faults: [pause]}")
        self.call("fuzz", "s.yaml", "--runs", "20")


class Exit(Case):
    def test_a_failure_restarts_with_the_page_cache(self):
        self.play(do("1s", "write 0 8; say 1; fail; say 2"), config="restart_after: 3s")
        self.assertEqual(integers(self.records("said", "n1")), [1])
        self.assertEqual(self.records("stopped", "n1")[0]["data"], "out of luck")
        begun = self.records("begun", "n1")
        self.assertEqual((times(begun), integers(begun)), ([0, 4000], [0, 8]))
        self.assertRegex(self.call("replay", "s-1.jsonl"), "^identical")
        self.assertIn("stopped: out of luck", self.call("run", "s.yaml", "-v"))

    def test_an_exit_waits_for_the_sync_before_it(self):
        self.play(do("1s", "sync 0; exit 3"), do("1200ms", "say 1"), more=SLOW_SYNC)
        self.assertEqual(times(self.records("stopped", "n1")), [1500])
        self.assertEqual(self.records("said", "n1"), [])

    def test_success_a_shutdown_and_never_stay_down(self):
        for entry, config in ((do("1s", "exit 0"), ""), ("at: 1s, stop: n1", ""),
                              (do("1s", "exit 1"), "restart_after: never")):
            self.play(entry, config=config)
            self.assertEqual(len(self.records("stopped", "n1")), 1)
            self.assertEqual(len(self.records("begun", "n1")), 1)

    def test_a_restart_by_the_timeline_comes_instead(self):
        self.play(do("1s", "fail"), "at: 1200ms, restart: n1", "at: 1400ms, crash: n1")
        self.assertEqual(times(self.records("begun", "n1")), [0, 1200])


class ManyEffects(Case):
    def test_a_thousand_messages_leave_at_once_and_in_order(self):
        self.play(do("1s", "send 1 200 999"))
        sent = self.records("out.send", "n1")
        self.assertEqual(integers(sent, "type"), list(range(1000)))
        self.assertEqual(set(times(sent)), {1000})
        self.assertEqual(integers(self.records("got", "n2"), "arg3"), [1] * 1000)
        self.assertRegex(self.call("replay", "s-1.jsonl"), "^identical")

    def test_large_messages_arrive_whole(self):
        for size in 65536, 65537, 300000:
            self.play(do("1s", f"send 1 {size} 1"), config="memory_kib: 4096")
            got = self.records("got", "n2")
            self.assertEqual(sorted((r.get("arg1", 0), r["arg2"], r["arg3"]) for r in got),
                             [(0, size, 1), (1, size, 1)])

    def test_a_message_that_lacks_a_piece_does_not_arrive(self):
        self.play(do("1s", "send 1 900000"), config="memory_kib: 4096",
                  more="network: {datagram: {loss: 50%}}")
        self.assertNotEqual(self.records("in.message", "n2"), [])
        self.assertEqual(self.records("got", "n2"), [])


class Timers(Case):
    def test_once_again_and_again_and_cancelled(self):
        self.play(do("1s", "every 1 400; after 2 400; after 3 0; after 4 5000"),
                  do("2s", "cancel 1; cancel 4"))
        called = self.records("called", "n1")
        self.assertEqual(list(zip(integers(called), times(called))),
                         [(3, 1000), (1, 1400), (2, 1400), (1, 1800)])


class DrawnConfig(Case):
    def scenario(self, drawn):
        self.write("s.yaml", "version: 2\nname: s\nduration: 10s\n"
                   "cluster: {process: puppet, nodes: 1, config: {memory_kib: 64, batch: 2}}\n"
                   f"fuzz:\n  faults: [pause]\n  config: {drawn}\n")

    def test_a_bug_behind_two_settings_is_found_and_the_finding_has_them(self):
        self.scenario("{batch: 1..64, eager: [false, true], patience: 1ms..1m}")
        self.call("run", "s.yaml")
        self.call("fuzz", "s.yaml", "--runs", "200", "--fail-fast", code=1)
        name, = self.files("findings/*.yaml")
        self.assertRegex(self.read(name), r"batch: [4-6]\d.*eager: true")
        self.call("run", name, code=1)

    def test_values_stay_in_their_ranges_and_a_corpus_is_read_back(self):
        self.scenario("{batch: 3..9, patience: 150ms..250ms}")
        self.call("fuzz", "s.yaml", "--runs", "300", "--corpus", "c")
        texts = [self.read(name) for name in self.files("c/*.yaml")]
        for text in texts:
            self.assertRegex(text, r"batch: [3-9]\b")
            self.assertRegex(text, r"patience: (1[5-9]0|2[0-5]0)ms")
        self.assertGreater(len(texts), 0)
        self.assertNotIn("left out", self.call("fuzz", "s.yaml", "--runs", "9", "--corpus", "c"))

    def test_what_the_process_would_refuse_is_told_with_its_place(self):
        for drawn, said in (("{batch: 1..65}", r"7:19: error: .*65"),
                            ("{eager: [true, 3, false]}", "7:26: error: "),
                            ("{bacth: 1..2}", "7:12: error: .*did you mean 'batch'"),
                            ("{batch: 9..2}", "ends before it begins"),
                            ("{batch: 4}", "expected a range such as"),
                            ("{batch: []}", "expected a range such as"),
                            ("[batch]", "expected a mapping such as")):
            self.scenario(drawn)
            self.assertRegex(self.call("lint", "s.yaml", code=65), said)
