# SPDX-License-Identifier: Apache-2.0
"""The fuzzer finds planted bugs of real programs that need well-aimed faults."""

import json
import shutil

import pytest

from test_program_keys import IDLE, KeysCase, shell

pytestmark = pytest.mark.ci


def perl(script):
    return {"run": ["perl", "-e", "$| = 1; chdir $ENV{MUSTER_STATE}; "
                    "sub nap { select undef, undef, undef, shift } " + script]}


# Among 500 writes to a log, one update takes two steps.
RARE = perl("""die "half done" if -e "a" && !-e "b"; open L, ">log";
for (1..500) { nap 0.02; syswrite L, "x"; mkdir "a" and mkdir "b" if $_ == 200 } sleep 99""")
RECOVERY = perl("""die "half recovered" if -e "a"; mkdir "a" and rmdir "a" if -e "used";
mkdir "used"; sleep 99""")
# At different times, two processes increment a counter without a lock.
LOST_UPDATE = perl("""open F, ">n"; syswrite F, 0; $period = fork ? 0.2 : 0.33;
while (1) { nap $period; open F, "+<n"; sysread F, $n, 9; mkdir ++$n or kill 9, 0;
sysseek F, 0, 0; syswrite F, $n }""")


def versions(script):
    """A group whose nodes run the script with $V, which an upgrade changes from 1 to 2."""
    return {"groups": {"db": {"nodes": 2, "run": shell("cd $MUSTER_STATE; " + script),
                              "env": {"V": 1}, "configs": {"new": {"env": {"V": 2}}}}}}


class SearchCase(KeysCase):
    def fuzz(self, code, runs, *options, scenario="x.yaml"):
        output = self.muster(code, "fuzz", scenario, "--runs", runs, "-j1", "--json", "out.json",
                             *options)
        self.assertEqual(json.loads((self.folder / "out.json").read_text())["invalid"], 0, output)
        return output

    def finding(self, runs, shrink_time="0"):
        self.fuzz(1, runs, "--fail-fast", "--shrink-time", shrink_time)
        path, = self.folder.glob("findings/*.yaml")
        self.muster(1, "run", path, "--fail-fast", "-j1")
        return " ".join(path.read_text().partition("timeline:")[2].split())


class Aiming(SearchCase):
    def test_a_rare_operation_counts_as_much_as_a_frequent_one(self):
        self.write(RARE, disk={"model": "durable"}, fuzz={"faults": ["crash"]})
        self.assertIn("file.created", self.finding(32))

    def test_recovery_is_the_target_of_the_next_fault(self):
        self.write(RECOVERY, disk={"model": "durable"}, fuzz={"faults": ["crash"]})
        self.assertRegex(self.finding(48), r"file.created.*/a")

    def test_a_stall_exposes_a_race_and_shrinks(self):
        self.write(LOST_UPDATE, duration="3s", fuzz={"faults": ["stall"]})
        self.play(0)
        self.fuzz(1, 32, "--fail-fast", "--shrink-time", 0, "-o", "any-length")
        # Short stalls may all be needed, because they add up. One long stall is enough.
        self.write(LOST_UPDATE, duration="3s", fuzz={"faults": ["stall"], "length": "340ms..400ms"})
        self.assertEqual(self.finding(32, "60s").count("stall:"), 1)
        self.muster(None, "replay", next(self.folder.glob("findings/*.jsonl")))

    def test_a_program_without_traffic_gets_no_network_faults(self):
        script = """always("quiet", function(e)
          return e.event ~= "partition" and e.event ~= "link" and e.event ~= "store", "hit" end)"""
        self.write({}, cluster={"script": script})
        self.fuzz(0, 40)
        self.fuzz(1, 40, "--unguided", "--fail-fast", "--shrink-time", 0)


class EarlyInputs(SearchCase):
    def test_the_first_round_tries_every_kind_of_fault(self):
        self.write(perl("use Fcntl qw(O_CREAT O_WRONLY O_SYNC); sysopen F, 'f', "
                        "O_CREAT | O_WRONLY | O_SYNC; nap 0.1 while syswrite F, 1"), duration="6s")
        self.assertRegex(self.fuzz(0, 2, "-v"), r"(?s)never took effect.*stall")
        self.assertNotIn("never took effect", self.fuzz(0, 20, "-v"))  # with the matrix

    def test_the_sweep_reaches_each_kind_of_node_before_it_changes_the_fault(self):
        script = """always("spared", function(e)
          return e.event ~= "pause" or e.member ~= "c1" or e.at > 1000, "hit" end)"""
        self.write({}, duration="6s", fuzz={"faults": ["pause", "crash"]},
                   cluster={"nodes": ["a1", "a2", "b1", "b2", "c1", "c2"], "script": script})
        self.fuzz(1, 8, "--fail-fast", "--shrink-time", 0, "--skip-strategy", "matrix", *(
            f"--skip-strategy={name}" for name in ("tour", "transitions", "maintenance", "holds")))
        self.assertIn("pause: c1", next(self.folder.glob("findings/*.yaml")).read_text())


class Maintenance(SearchCase):
    def test_a_group_has_its_own_configs(self):
        (self.folder / "template").write_text("new on $(MUSTER_NODE)\n")
        cluster = versions("echo $V; cat /tmp/conf 2>/dev/null")
        cluster["groups"]["db"]["configs"]["new"]["files"] = {"/tmp/conf": "template"}
        self.assertEqual(self.lines({}, {"at": "1s", "stop": ["n1", "db2"]},
                                    {"at": "2s", "restart": "all", "config": "new"},
                                    cluster=cluster), ["1", "1", "2", "new on db2"])

    def test_a_reserved_group_name_gets_one_error(self):
        self.write({}, cluster={"groups": {"store": {"run": IDLE}}})
        output = self.muster(65, "lint", "x.yaml")
        self.assertIn("'store' already selects the simulated Redis", output)
        self.assertEqual(output.count("error:"), 1)

    def test_bad_configs_are_rejected(self):
        for configs, message in (({"a": {"nodes": 3}}, "cannot change 'nodes'"),
                                 ({"a": {"rnu": IDLE}}, "rnu"), ({"a": 1}, "keys such as"),
                                 (["a"], "named configs"),
                                 (dict.fromkeys("abcde", {}), "more than 4")):
            groups = {"db": {"run": IDLE, "configs": configs}}
            self.assertIn(message, self.error({}, cluster={"groups": groups}))

    def test_it_upgrades_and_rolls_back(self):
        cluster = versions("[ $V = 1 -a -e 2 ] && exit 1; : >$V")
        self.write({"time": "virtual"}, cluster=cluster, version=1)
        self.fuzz(0, 12)
        self.write({}, cluster=cluster, fuzz={"faults": ["stop", "restart"]})
        self.assertRegex(self.finding(16), "config: new.*config: first")

    def test_version_2_upgrades_by_default(self):
        self.write({}, cluster=versions("[ $V = 2 ] && exit 1"))
        self.assertIn("config: new", self.finding(16))

    def test_it_runs_the_commands_of_the_scenario(self):
        self.write(perl("sleep 1 until -e '/tmp/a'"),
                   cluster={"commands": {"a: b": ["mkdir", "/tmp/a"], "fails": ["false"]}})
        self.assertIn("a: b", self.finding(16))


class Shards(SearchCase):
    def test_shards_from_different_directories_merge(self):
        (self.folder / "app.pl").write_text(RECOVERY["run"][2])
        self.write({"run": ["perl", "app.pl"]},
                   fuzz={"faults": ["crash"]})
        top = self.folder
        for shard, name in enumerate(("one", "deeper/two"), 1):
            self.folder = top / name
            self.folder.mkdir(parents=True)
            for file in ("x.yaml", "app.pl"):
                shutil.copy(top / file, self.folder)
            self.fuzz(1, 48, "--shard", f"{shard}/2", "--corpus", "out/corpus", "-o", "out/found",
                      "--fail-fast", "--shrink-time", 0)
            shutil.copytree(self.folder / "out", top / "shards" / str(shard))
            shutil.rmtree(self.folder)
        self.folder = top
        self.fuzz(1, 0, "--merge", "shards", "--corpus", "corpus", "--shrink-time", 0)
        self.assertEqual(json.loads((top / "out.json").read_text())["failed"], 2)
        self.assertTrue(list(top.glob("corpus/*.yaml")))
        finding, = top.glob("findings/*.yaml")
        self.assertIn("half recovered", " ".join(self.muster(1, "run", finding).split()))
