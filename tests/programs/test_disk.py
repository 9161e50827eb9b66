# SPDX-License-Identifier: Apache-2.0
"""Crashes and disk faults of unmodified programs, rule by rule, and the searches that use them."""

import json
import re
import signal

import pytest

from real_case import wait_for
from test_power_loss import PYTHON, StoreCase

CRASH = {"at": "1s", "crash": "n1", "for": "1s"}
# `first` runs before 1.5 s only. `show` prints each file's content, or "-".
SCRIPT = r'''cd "$MUSTER_STATE"
show() { for f; do [ -e $f ] && echo "[$(tr '\0' 0 <$f)]" || echo -; done; }
if (( EPOCHSECONDS %% 3600 < 2 )); then %s
else %s; fi'''


class DiskCase(StoreCase):
    def after(self, first, then, *timeline, model="xfs", **keys):
        keys = {"version": 2, "disk": {"model": model}, **keys}
        return [s for _, s in self.lines(SCRIPT % (first, then), *timeline or [CRASH], **keys)]

    def python(self, code):
        (self.folder / "p.py").write_text("import mmap, os, time\n" + code)
        return " ".join(PYTHON) + " $OLDPWD/p.py"

    def damage(self):
        return "\n".join(r["data"] for r in self.records("disk.damaged"))


class Resizes(DiskCase):
    """A synced file of `size` bytes begins with "a". It is resized, and then begins with "b"."""

    def states(self, size, steps, seeds, model):
        """The first byte and the size that each seed leaves."""
        script = SCRIPT % (f"printf %-{size}s a >f; sync; {steps}; printf b 1<>f",
                           "echo left $(head -c1 f) $(wc -c <f)")
        self.write(script + "\nidle", version=2, disk={"model": model}, duration="3s",
                   timeline=[{**CRASH, "disk": "torn"}])
        return [re.search(r"left (.*)", self.muster(0, "logs", "x.yaml", "--seed", seed))[1]
                for seed in range(1, seeds + 1)]

    @pytest.mark.ci
    def test_an_overwrite_outlives_an_earlier_resize_with_one_of_three_seeds(self):
        allocate = self.python('os.posix_fallocate(os.open("f", os.O_RDWR), 0, 16384)')
        for model in "ext4", "xfs", "posix":
            for size, steps in ((8192, "truncate -s 16384 f"), (8192, allocate),
                                (100, "truncate -s 200 f"), (8192, "truncate -s 4096 f")):
                self.assertIn(f"b {size}", self.states(size, steps, 3, model), (model, steps))

    @pytest.mark.ci
    def test_the_other_states_remain(self):
        self.assertEqual(set(self.states(8192, "truncate -s 16384 f", 24, "linux")),
                         {"a 8192", "a 16384", "b 8192", "b 16384"})

    @pytest.mark.ci
    def test_it_outlives_no_resize_that_is_synced_or_has_cut_its_page(self):
        for model in "linux", "posix":
            for steps in "truncate -s 16384 f; sync f", "truncate -s 0 f", "truncate -s 100 f":
                self.assertNotIn("b 8192", self.states(8192, steps, 6, model), (model, steps))


class Crashes(DiskCase):
    def test_each_mode(self):
        for mode, left in ("kept", "[a] -"), ("cached", "[ab] [c]"), ("lost", "- -"):
            self.assertEqual(self.after("printf a >f; sync f; printf b >>f; echo c >g", "show f g",
                                        {**CRASH, "disk": mode}), left.split())

    def test_a_node_that_is_down_still_has_a_cache(self):
        self.assertEqual(self.after("echo a >f", "show f", CRASH,
                                    {**CRASH, "at": "500ms", "disk": "cached"}), ["-"])

    def test_the_models_differ(self):
        script = """printf a >log; echo old >f; sync; printf b >>log; echo new >t; mv t f; sync .
            echo c >g; sync g"""
        for model, left in ("ext4", "[a0] [new] [c]"), ("posix", "[a] [] -"), ("xfs", "[a] [] [c]"):
            self.assertEqual(self.after(script, "show log f g", model=model), left.split())
        self.assertRegex(self.damage(), r"`f` was renamed at 0.\d+ s, but its 4 bytes were never")

    def test_fdatasync_of_a_clean_file_does_not_save_its_rename_on_ext4(self):
        script = "echo old >a; echo new >b; sync; mv b a; sync %s a"
        for model, option, left in ("ext4", "-d", "old"), ("ext4", "", "new"), ("xfs", "-d", "new"):
            self.assertEqual(self.after(script % option, "cat a", model=model), [left])

    def test_version_1_opts_in(self):
        self.assertEqual(self.after("echo a >f", "show f", version=1, disk={}), ["[a]"])
        self.assertEqual(self.after("echo a >f", "show f", version=1), ["-"])
        self.write("idle", timeline=[{**CRASH, "disk": "kept"}])
        self.assertIn("loses no unsynced data", self.play(0))
        self.write("idle", timeline=[{**CRASH, "disk": "torn"}])
        self.assertIn("disk: {model: linux}", self.play(65))

    def test_setup_and_old_data_are_durable(self):
        setup = {"setup": ["sh", "-c", "echo a >$MUSTER_STATE/f"]}
        self.assertEqual(self.after("rm f", "show f", config=setup), ["[a]"])
        self.assertEqual(self.after("echo a >f", "show f", {**CRASH, "at": "36s"}, duration="40s"),
                         ["[a]"])

    def test_changes_to_the_lower_layer_are_undone(self):
        (self.folder / "d").mkdir()
        for name in "d/a", "d/b", "c":
            (self.folder / name).write_text(name)
        self.assertEqual(self.after("cd $OLDPWD; rm d/a; mv d e; echo x >c; rm -r e",
                                    "cd $OLDPWD; show d/a d/b c e"), ["[d/a]", "[d/b]", "[c]", "-"])

    def test_a_directory_can_be_opened_before_its_first_change(self):
        script = self.python('d = os.open("/var", 0); os.mkdir("/var/x"); os.fsync(d)')
        self.assertEqual(self.after(script, "ls -d /var/x"), ["/var/x"])

    def test_a_file_comes_back_with_its_metadata(self):
        stat = "stat -c '%i %a %y %h' d d/f"
        lines = self.after(f"mkdir d; echo a >d/f; chmod 400 d/f; sync; {stat}; rm -rf d", stat)
        self.assertEqual(lines[1], lines[3])

    def test_only_unshared_volumes_lose_data(self):
        (self.folder / "out").mkdir()
        mounts = {"/v": {"volume": "v"}, "/h": {"host": "out", "writable": True}}
        script = SCRIPT % ("echo a | tee /v/f >/h/f", "show /v/f /h/f")
        for nodes, left in (1, "-"), (2, "[a]"):
            self.write(script + "\nidle", {"mounts": mounts}, nodes, timeline=[CRASH], version=2)
            output = self.play(0)
            self.assertEqual(self.printed(), [left, "[a]"])
            for text in "nodes share the volume 'v'", "a crash spared the volume 'v'":
                self.assertEqual(output.count(text), nodes - 1)

    def test_direct_writes_wait_for_any_sync(self):
        script = ": >f >g; sync; dd if=/dev/urandom of=f bs=4k count=1 oflag=direct status=none;"
        self.assertEqual(self.after(script, "wc -c <f"), ["0"])
        self.assertEqual(self.after(script + "sync g", "wc -c <f"), ["4096"])

    def test_an_unnamed_file_needs_a_sync_too(self):
        script = self.python('''f = os.open(".", os.O_TMPFILE | os.O_RDWR); os.write(f, b"a")
d = os.open(".", 0); os.link(f"/proc/self/fd/{f}", "f", dst_dir_fd=d); os.fsync(d)''')
        self.assertEqual(self.after(script, "show f"), ["[]"])

    @pytest.mark.ci
    def test_a_limit_is_reported_and_keeps_the_oldest_data(self):
        self.write(SCRIPT % ("for i in {1..600}; do echo a >$i; done", "show 1 600") + "\nidle",
                   version=2, timeline=[CRASH])
        self.assertIn("undo log is full", self.play(0))
        self.assertEqual(self.printed(), ["[a]", "-"])


class Faults(DiskCase):
    def during(self, before, script, **fault):
        return self.after(f"{before}; sleep 1; {script}", ":", {"at": "500ms", **fault})

    def test_a_full_disk_takes_what_needs_no_space(self):
        self.assertEqual(self.during(
            ": >g; echo a >f; fallocate -nl 9000 g",
            "head -c 5000 /dev/zero | tee -a f >>g; stat -c %s f g; stat -fc %a .", disk="full"),
            ["No space left on device", "4096", "5000", "0"])

    def test_a_full_disk_can_cut_the_first_write_to_a_file_short(self):
        script = self.python('''for i in range(20):
    try: print(os.write(os.open(str(i), os.O_CREAT | os.O_WRONLY), bytes(8192)))
    except OSError as e: print(e.strerror)''')
        self.assertEqual(set(self.during(":", script, disk="full")),
                         {"4096", "No space left on device"})

    def test_deleting_frees_space_once_the_file_is_closed(self):
        self.assertEqual(self.during(
            "head -c 8000 /dev/zero | tee early >f; ln f link; rm early",
            "free() { stat -fc %a .; }; rm link; free; exec 7<f; rm f; free; exec 7<&-; free; "
            "echo a >g; mkdir d; free; mkdir e; show g", disk="full"),
            ["0", "0", "2", "0", "No space left on device", "[a]"])

    def test_a_pattern_limits_a_fault(self):
        self.assertEqual(self.during("mkdir wal; echo a >wal/f", "rm wal/f; : >>wal/f; echo b >g; "
                                     "show wal/f g", disk="read_only", path="wal/*"),
                         ["Read-only file system"] * 2 + ["[a]", "[b]"])

    def test_reads_fail(self):
        script = self.python('try: os.pread(os.open("f", 0), 1, 0)\nexcept OSError as e: print(e)')
        self.assertEqual(self.during("echo a >f", f"cat f; {script}; sync f", disk="error",
                                     fails="reads"),
                         ["Input/output error", "[Errno 5] Input/output error"])
        self.assertIn("the disk of n1 fails to read\n", self.muster(0, "logs", "x.yaml"))

    def test_a_second_sync_does_not_repeat_a_failed_one(self):
        count = "tr -d '\\0' <f | wc -c"
        error, cached, durable = self.after(
            f"yes | head -c 40960 >f; sync f; sleep .6; sync f && {count}", count, CRASH,
            {"at": "0s", "disk": "error", "fails": "syncs", "for": "500ms"})
        self.assertEqual([error, cached], ["Input/output error", "40960"])
        self.assertLess(int(durable), 40960)
        self.assertIn("no later sync repeats a failed one", self.damage())

    def test_syncs_take_the_scenario_s_time(self):
        self.assertEqual(self.lines("cd /tmp; : >f >g; sync f; echo; sync g; echo",
                                    {"at": "0s", "disk": "slow", "latency": "5s", "files": "g"},
                                    version=2, disk={"sync": "2s"}), [(2, ""), (9, "")])

    def test_rot_flips_one_bit(self):
        f, g = self.during("printf a | tee f >g", "od -An -tu1 f; show g", disk="rot", files="f")
        self.assertEqual([bin(int(f) ^ ord("a")).count("1"), g], [1, "[a]"])

    @pytest.mark.ci
    def test_a_backup_has_the_synced_data(self):
        script = """printf a | tee f >g; sync; printf b >>f; mv g h; sleep .6; show f h
            echo c | tee f g >i; sync"""
        for root in "private", "shared":
            for files, left in ({}, "[a] [a] - -"), ({"files": "g"}, "[c] [a] [a] [c]"):
                self.assertEqual(
                    self.after(script, "show f g h i", CRASH, {"at": "500ms", "disk": "dump"},
                               {"at": "1500ms", "disk": "restore", **files}, config={"root": root}),
                    ["[ab]", "[a]"] + left.split())

    def test_a_disk_is_replaced_when_its_node_is_down(self):
        for files, left in ({}, "-"), ({"files": "f"}, "[a]"):
            self.assertEqual(self.after("echo a | tee f >g; sync; sleep .6; show f", "show f g",
                                        CRASH, {"at": "500ms", "disk": "lost", **files}),
                             ["[a]", "-", left])

    def test_an_exit_on_an_error_is_followed_by_a_restart(self):
        fault = {"at": "500ms", "disk": "read_only", "for": "3s"}
        self.assertEqual(self.lines("echo up; sleep 1; echo >/tmp/f || exit 1", fault, version=2),
                         [(0, "up"), (1, "Read-only file system"), (3, "up")])
        for script in "sleep 1; exit 1", "sleep 1; echo >/tmp/f || kill -SEGV $$":
            self.write(script, version=2, timeline=[fault])
            self.assertIn("service_runs violated", self.play(1))

    def test_senseless_keys_are_errors(self):
        for entry, text in (({"disk": "good", "files": "f"}, "whole disk"),
                            ({"disk": "full", "files": []}, "needs one pattern"),
                            ({"crash": "n1", "disk": "torn", "path": "f"}, "needs 'when")):
            self.write("idle", version=2, timeline=[{"at": "1s", **entry}])
            self.assertIn(text, self.play(65))


class CrashPoints(DiskCase):
    def explore(self, code, *words):
        return self.muster(code, "explore", "x.yaml", "--jobs", 2, *words)

    @pytest.mark.ci
    def test_a_finding_is_an_ordinary_scenario(self):
        self.write("cd /tmp; [ -e f ] && ! [ -s f ] && exit 1; echo a >t; mv t f; idle", version=2)
        output = self.explore(1)
        self.assertIn("3 crash points, 1 fails", output)
        self.assertIn("`/tmp/f` was renamed", output)
        finding = re.search(r"\S+counterexample.yaml", output)[0]
        self.assertIn("service_runs violated", self.muster(1, "run", finding))
        self.assertIn("no file operation", self.explore(2, "--from", "1s"))
        self.assertIn("no node or group 'n9'", self.explore(64, "--node", "n9"))
        self.assertIn("'--faults' applies only to models", self.explore(64, "--faults", 1))

    def test_a_recovery_that_hangs_fails(self):
        self.write(r"""[ -e /tmp/lock ] && idle; : >/tmp/lock
            while read -r op; do op=${op/null/[1]}; echo "${op%\}},\"type\":\"ok\"}"; done""",
                   version=2, timeline=[{"at": "10ms", "pause": "n1", "for": "1ms"}],
                   workload={"model": "set", "clients": "n1", "operations": {"add": 1},
                             "every": "1s", "until": "1500ms"})
        self.assertIn("1 crash point, 1 fails", self.explore(2))

    @pytest.mark.ci
    def test_the_state_after_a_kill_is_tried_with_every_seed(self):
        self.write("""cd /tmp; exec 3>>f; sync; read -r text <f; [ "$text" = head ] && exit 1
            printf head >&3; printf body >&3; sync; idle""", version=2)
        for seed in 1, 2, 3:
            self.explore(1, "--seed", seed, "-o", "found.yaml")
            self.assertIn("disk: cached", (self.folder / "found.yaml").read_text())

    @pytest.mark.ci
    def test_the_last_instant_before_the_next_operation_is_tried(self):
        for steps, code in (("put(); nap(); ack(); F->sync", 1), ("put(); nap(); ack()", 1),
                            ("nap(); ack(); put(); F->sync", 1),
                            ("put(); nap(); F->sync; ack()", 0)):
            (self.folder / "store.pl").write_text(r"""use IO::Handle; use Fcntl; $| = 1;
                sub put { syswrite F, $item = 1 } sub nap { select undef, undef, undef, 0.6 }
                sub ack { print qq({"id":$id,"type":"ok","value":[$item]}\n) }
                sysopen F, "/tmp/f", O_RDWR | O_CREAT | %s; F->sync; $item = <F>;
                while (<STDIN>) { ($id) = /(\d+)/; if (/add/) { %s } else { ack() } }"""
                                                  % ("O_SYNC" if steps[0] == "n" else 0, steps))
            self.write("exec perl store.pl", version=2, duration="20s",
                       workload={"model": "set", "clients": "n1", "operations": {"add": 1},
                                 "every": "1s", "until": "1500ms"})
            output = self.explore(code)
            if steps[0] == "n":  # one system call lies between the reply and the write
                self.assertIn("file.synced /tmp/f: no_lost_items", output)

    @pytest.mark.ci
    def test_warnings_reach_the_reports_and_fail_strict(self):
        self.write("echo up; [ -e /tmp/f ] && echo down up; : >/tmp/f; idle",
                   {"leads": {"output": "up", "until": "down"}}, version=2)
        reports = "--json", "r.json", "--junit", "r.xml"
        self.assertRegex(self.explore(0, *reports), r"exercised each check:.* recovery [1-9]")
        self.assertIn("matches both", (self.folder / "r.xml").read_text())
        report = json.loads((self.folder / "r.json").read_text())
        self.assertIn("matches both", report["warnings"][0]["text"])
        self.explore(2, "--strict", "-o", "found.yaml", *reports)
        self.assertIn("<failure", (self.folder / "r.xml").read_text())
        self.assertIn("matches both", self.muster(2, "run", "found.yaml"))
        self.assertIn("is a scenario", self.explore(64, "--json", "x.yaml"))

    @pytest.mark.ci
    def test_a_failure_outranks_an_interruption(self):
        failures = self.folder / "failures"
        failures.touch()
        self.write(f"cd $MUSTER_STATE; [ -e 1 ] && printf x >>{failures} && exit 1\n"
                   ": >1; sync; for i in {2..1000}; do : >$i; done; idle", disk={"model": "linux"})
        search = self.start("explore", "x.yaml", "--jobs", 1)
        wait_for(lambda: len(failures.read_text()) > 10)
        search.send_signal(signal.SIGINT)
        self.assertIn("were not tried", self.finish(search, 1))

    def test_a_scenario_must_pass_without_a_crash(self):
        self.write("echo >/tmp/f; exit 1", version=2)
        self.assertIn("fails without", self.explore(1))


@pytest.mark.slow
class Searches(DiskCase):
    def test_every_missing_sync_of_write_and_rename_is_found(self):
        for model in "linux", "posix":
            for steps in ("file rename directory", "file rename", "rename directory", "rename",
                          "rename file directory", "file directory rename"):
                self.store("file write " + steps, 1, every="400ms", disk={"model": model})
                self.muster(int(steps != "file rename directory"), "explore", "x.yaml", "-j", 1)

    def test_the_fuzzer_finds_a_file_that_is_rewritten_in_place(self):
        self.store("file truncate file", 6, every="200ms..400ms")
        self.assertIn("service_runs", self.muster(1, "fuzz", "x.yaml", "--fail-fast", "--runs", 200,
                                                  "--shrink-time", 0, "--jobs", 1))

    def test_the_fuzzer_cuts_all_power_and_interrupts_recovery(self):
        script = """cd /tmp; [ -e busy ] && exit 1
            [ -e f ] && { : >busy; sync; sleep .01; rm busy; sync; }
            while echo >f; sync; do sleep 1; done"""
        both = """always("p", function(e) return not (e.event == "fired"
            and e.data:find("when: file.*crash: all")), "all at once" end)\n"""
        for text, keys in (("exited with status 1", {}),
                           ("all at once", {"nodes": 3, "cluster": {"script": both}})):
            self.write(script.split("\n")[-1] if keys else script, version=2, duration="6s", **keys)
            self.assertIn(text, self.muster(1, "fuzz", "x.yaml", "--fail-fast", "--runs", 300,
                                            "--shrink-time", 0, "--jobs", 1))

    def test_io_errors_do_no_harm_to_a_correct_program(self):
        self.store("file write file rename directory", 4, every="200ms..400ms",
                   fuzz={"faults": ["disk_full", "disk_error", "disk_read_only", "crash_torn"]})
        self.muster(0, "fuzz", "x.yaml", "--runs", 40, "--shrink-time", 0, "--jobs", 1)
