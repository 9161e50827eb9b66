# SPDX-License-Identifier: Apache-2.0
"""What `fuzz` and `shrink` promise of their files, with the code of stranger.c."""

from wrap_case import Case

FAULTS = "fuzz: {faults: [crash, pause], count: 1..4, length: 10ms..2s, until: 10s}\n"


class Stranger(Case):
    target = "tests/wrap/stranger"

    def scenario(self, bug, more):
        self.write("s.yaml", "version: 2\nname: s\nduration: 20s\n"
                   f"cluster: {{process: stranger, nodes: 2, config: {{bug: {bug}}}}}\n{more}")


class TheCommandFails(Stranger):
    def test_a_search_that_runs_out_of_time_keeps_the_seed(self):
        self.scenario("unlucky", "seeds: 2..200\nlenient: true\nalways: [sane]\n"
                      "timeline: [{at: 1s, crash: leader}]\n")
        self.assertIn("not finished", self.call("shrink", "s.yaml", "--time", "1ns"))
        self.assertRegex(self.read("s-shrunk.yaml"), r"\nseeds: \d+\n")
        self.call("run", "s-shrunk.yaml", code=1)

    def test_so_does_a_finding(self):
        self.scenario("unlucky", "always: [sane]\ntimeline: [{at: 1s, crash: leader}]\n" + FAULTS)
        found = self.commands(self.call("fuzz", "s.yaml", "--seeds", "2..200", "--shrink-time",
                                        "1ns", code=1))
        self.assertGreater(len(found), 0)
        for name in self.files("findings/*.yaml"):
            self.assertRegex(self.read(name), r"\nseeds: \d+\n")
        for _, command in found:
            self.assertIn("sane violated", self.type_in(command, code=1))

    def test_a_folder_with_a_blank_is_quoted(self):
        self.scenario("hoards", "always: [sane]\n" + FAULTS)
        (_, command), = self.commands(self.call("fuzz", "s.yaml", "--runs", "1", "-o", "my finds",
                                                code=1))
        self.type_in(command, code=1)
        self.assertIn("run 'my finds/sane-1.yaml' --seed", self.read("my finds/sane-1.yaml"))

    def test_a_failure_that_needs_earlier_runs_gets_no_command(self):
        self.scenario("remembers", "always: [sane]\n" + FAULTS)
        said = self.call("fuzz", "s.yaml", "--seeds", "2..20", "-j", "1", code=1)
        self.assertEqual(self.commands(said), [])
        self.assertRegex(said, r"sane +\d+ times? +not repeatable: findings/sane-\d+\.yaml\n")
        self.assertIn("state outside of its block", said)
        self.assertIn("files of the host changed", said)


class TheProcessStays(Stranger):
    def test_although_the_default_process_would_fail_alike(self):
        self.scenario("sulks", "events_max: 10\n")
        self.assertIn("process: stranger", self.call("shrink", "s.yaml", "-o", "-"))


class TheMendedCodePasses(Stranger):
    def check(self, name, code):
        self.call("run", name, code=code)
        self.call("run", name, MENDED="1")

    def test_although_an_entry_and_a_property_then_find_nothing(self):
        self.scenario("usurps", "always: [sane]\ntimeline: [{at: 3s, for: 1s, crash: leader}]\n")
        self.call("shrink", "s.yaml")
        self.check("s-shrunk.yaml", 1)

    def test_although_liveness_would_fail_sooner_with_a_fault_that_never_ends(self):
        self.scenario("sulks", "eventually: [all_alive]\n" + FAULTS)
        self.call("fuzz", "s.yaml", "--runs", "20", MENDED="1")
        self.call("fuzz", "s.yaml", "--runs", "20", code=2)
        self.assertGreater(len(self.files("findings/*.yaml")), 0)
        for name in self.files("findings/*.yaml"):
            self.assertEqual(self.read(name).count("\n  - {"), 1, self.read(name))
            self.check(name, 2)

    def test_although_only_the_mended_code_needs_a_larger_file(self):
        self.scenario("hoards", "always: [sane]\ndisk: {sync: 2ms, file_kib: 128}\n")
        self.call("shrink", "s.yaml")
        self.assertNotIn("file_kib", self.read("s-shrunk.yaml"))
        self.check("s-shrunk.yaml", 1)


class BothSides(Stranger):
    def test_of_a_difference_that_only_the_first_run_has(self):
        self.scenario("warms_up", "")
        self.assertRegex(self.call("run", "s.yaml", "--seed", "1", code=3),
                         r'first:  \{.*"arg1":111\}\n +second: \{.*"arg1":222\}\n')

    def test_of_one_byte_in_a_long_message(self):
        self.scenario("leaks_address", "")
        said = self.call("run", "s.yaml", "--seed", "1", code=3)
        self.assertRegex(said, r"differ from byte 2900 on .*\n"
                               r" +first:  (\w\w) 00 .*\n +second: (?!\1)\w\w 00 ")

    def test_after_more_records_than_are_kept_at_once(self):
        self.scenario("leaks_late", "")
        self.write("s.yaml", self.read("s.yaml").replace("20s", "2h"))
        self.assertRegex(self.call("run", "s.yaml", "--seed", "1", code=3),
                         r'first:  \{"i":\d+,"t":6999000000000,(.*\n){2}.* from byte 2900 on')

    def test_in_what_the_fuzzer_prints_and_writes(self):
        self.scenario("warms_up", FAULTS)
        said = self.call("fuzz", "s.yaml", "--runs", "1", code=3)
        for text in said, self.read("findings/determinism-1.yaml"):
            self.assertRegex(text, r'first:  \{.*"arg1":111\}\n.*second: \{.*"arg1":222\}\n')
        (_, command), = self.commands(said)
        self.type_in(command, code=3)


class First(Stranger):
    def test_the_first_failure_ends_the_campaign_whatever_the_workers(self):
        self.scenario("unlucky", "always: [sane]\n" + FAULTS)
        for jobs in "1", "3":
            said = self.call("fuzz", "s.yaml", "--fail-fast", "--time", "1h", "-j", jobs,
                             "-o", jobs, "--corpus", "c" + jobs, code=1)
            name, = self.files(jobs + "/*.yaml")
            number = int(name[len("1/sane-"):-len(".yaml")])
            self.assertRegex(said, rf"\n{number} runs?, .*: 1 failed \(1 distinct failure\)\n")
            self.assertEqual(self.read(f"c{jobs}/next"), f"{number + 1}\n")
        self.assertEqual(self.files("3/*.yaml"), [f"3/sane-{number}.yaml"])
        self.assertEqual(self.files("1/*.yaml"), [f"1/sane-{number}.yaml"])
        said = self.call("fuzz", "s.yaml", "--fail-fast", "--runs", str(number - 1), code=2)
        self.assertRegex(said, r": no finding, but FAILED: .*sane was never exercised")
