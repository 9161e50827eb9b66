# SPDX-License-Identifier: Apache-2.0
"""muster-fence as the executor and a person meet it: at most once, never late, never stale."""

import ctypes
import fcntl
import os
import random
import re
import resource
import shlex
import shutil
import signal
import subprocess
import tempfile
import threading
import time
import unittest

import pytest

from build_directory import built

pytestmark = pytest.mark.realtime

FENCE = built("tools/muster-fence")
FOREVER = 2**64 - 1
CLOCK = time.CLOCK_BOOTTIME
SYSTEM_CALLS = "openat,write,fsync,rename"


def now():
    return time.clock_gettime_ns(CLOCK)


def ignore_sigterm():
    signal.signal(signal.SIGTERM, signal.SIG_IGN)


def ignore_file_size():
    """Python ignores SIGXFSZ and gives it back its default in a child; here it stays ignored."""
    signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
    resource.setrlimit(resource.RLIMIT_FSIZE, (0, 0))


class Case(unittest.TestCase):
    """Each test has a folder of its own, with a state in it."""

    def setUp(self):
        self.folder = tempfile.TemporaryDirectory()
        self.dir = self.folder.name
        self.state = self.path("state")

    def tearDown(self):
        self.folder.cleanup()

    def path(self, name):
        return os.path.join(self.dir, name)

    def read(self, name):
        try:
            with open(self.path(name), encoding="utf-8") as file:
                return file.read()
        except FileNotFoundError:
            return ""

    def write(self, name, text):
        with open(self.path(name), "w", encoding="utf-8") as file:
            file.write(text)

    def start(self, *command, epoch=5, intent=1, attempt=1, not_after=FOREVER, options=(),
              before=(), state=None, **more):
        """Begin a run as the executor does; what it tells goes to the pipe `told`."""
        told, result = os.pipe()
        env = {**os.environ, "MUSTER_EPOCH": str(epoch), "MUSTER_INTENT": str(intent),
               "MUSTER_ATTEMPT": str(attempt), "MUSTER_NOT_AFTER": str(not_after),
               "MUSTER_RESULT_FD": str(result), "LOG": self.path("log"),
               "ASAN_OPTIONS": "detect_leaks=0"}
        run = subprocess.Popen([*before, FENCE, "--state", state or self.state, *options, "--",
                                *command], cwd=self.dir, text=True, env=env, pass_fds=[result],
                               stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                               stderr=subprocess.PIPE, **more)
        os.close(result)
        run.told = told
        return run

    def finish(self, run):
        """(exit code, lines told, standard error)"""
        run.out, err = run.communicate(timeout=60)
        os.set_blocking(run.told, False)
        try:
            told = os.read(run.told, 65536).decode().split("\n")[:-1]
        except BlockingIOError:  # something that was left behind holds the other end
            told = []
        os.close(run.told)
        return run.returncode, told, err

    def run_fence(self, *command, **more):
        return self.finish(self.start(*command, **more))

    def shell(self, text, **more):
        return self.run_fence("sh", "-c", text, **more)

    def call(self, *words, fds=(), **env):
        """As a person does, with nothing in the environment but what is given."""
        usual = {name: text for name, text in os.environ.items() if not name.startswith("MUSTER_")}
        return subprocess.run([FENCE, *words], cwd=self.dir, text=True, capture_output=True,
                              env={**usual, **env}, pass_fds=fds, timeout=60, check=False)

    def once(self, intent):
        """The log has an intent at most once."""
        self.assertLessEqual(self.read("log").split().count(str(intent)), 1)

    def await_file(self, name):
        for _ in range(2000):
            if self.read(name):
                return self.read(name)
            time.sleep(0.005)
        return self.fail(f"{name} was not written")


class Running(Case):
    def test_command_has_our_surroundings_and_gives_its_code(self):
        code, told, err = self.shell('echo "$1" $MUSTER_INTENT; echo err >&2; exit 3')
        self.assertEqual((code, told, err), (3, ["epoch=5"], "err\n"))
        run = self.start("printf", "%s|", "a b", "--", "$x", attempt=2)
        self.assertEqual(self.finish(run)[0], 0)
        self.assertEqual(run.out, "a b|--|$x|")

    def test_input_is_passed_through(self):
        env = {**os.environ, "MUSTER_EPOCH": "1", "MUSTER_INTENT": "1", "MUSTER_ATTEMPT": "1",
               "MUSTER_NOT_AFTER": str(FOREVER), "MUSTER_RESULT_FD": "2"}
        run = subprocess.run([FENCE, "--state", self.state, "cat"], env=env, input="words\n",
                             text=True, capture_output=True, check=True)
        self.assertEqual((run.stdout, run.stderr), ("words\n", "epoch=1\n"))

    def test_command_that_cannot_be_run_gives_a_shells_code(self):
        code, _, err = self.run_fence("/nonexistent")
        self.assertEqual(code, 127)
        self.assertIn("cannot run '/nonexistent': No such file or directory", err)
        self.write("plain", "")
        self.assertEqual(self.run_fence(self.path("plain"), intent=2)[0], 126)
        self.assertEqual(self.run_fence("true", intent=2)[0], 126)

    def test_signal_gives_128_and_its_number(self):
        self.assertEqual(self.shell("kill -9 $$")[0], 137)
        self.assertEqual(self.shell("exit 0")[0], 137)

    def test_sigterm_and_sigint_reach_the_command(self):
        for intent, number in ((1, signal.SIGTERM), (2, signal.SIGINT)):
            run = self.start("sh", "-c", f"trap 'echo caught >caught{intent}; exit 7' TERM INT; "
                             f"echo up >up{intent}; while :; do sleep 0.02; done", intent=intent)
            self.await_file(f"up{intent}")
            run.send_signal(number)
            self.assertEqual(self.finish(run)[0], 7)
            self.assertEqual(self.read(f"caught{intent}"), "caught\n")

    def test_command_begins_with_plain_signals(self):
        code, _, _ = self.shell("grep -E 'Sig(Blk|Ign)' /proc/self/status >signals")
        self.assertEqual(code, 0)
        for mask in re.findall(r"\t([0-9a-f]{16})\n", self.read("signals")):
            for number in (signal.SIGPIPE, signal.SIGCHLD, signal.SIGTERM):
                self.assertFalse(int(mask, 16) >> number - 1 & 1, number)

    def test_result_pipe_that_nobody_reads_stops_nothing(self):
        told, result = os.pipe()
        os.close(told)
        env = {**os.environ, "MUSTER_EPOCH": "1", "MUSTER_INTENT": "1", "MUSTER_ATTEMPT": "1",
               "MUSTER_NOT_AFTER": str(FOREVER), "MUSTER_RESULT_FD": str(result)}
        run = subprocess.run([FENCE, "--state", self.state, "sh", "-c", "exit 4"], env=env,
                             pass_fds=[result], text=True, capture_output=True, check=False)
        os.close(result)
        self.assertEqual(run.returncode, 4)


class Refusing(Case):
    def test_lower_epoch_is_fenced_and_told_the_highest(self):
        self.assertEqual(self.run_fence("true", epoch=9)[0], 0)
        code, told, err = self.shell("echo ran >>$LOG", epoch=8, intent=2)
        self.assertEqual((code, told), (76, ["epoch=9"]))
        self.assertIn("epoch 8 is below 9", err)
        self.assertEqual(self.read("log"), "")

    def test_late_effect_is_fenced_and_a_late_local_one_is_not(self):
        late = now() - 1
        self.assertEqual(self.shell("echo ran >>$LOG", not_after=late)[0], 76)
        self.assertEqual(self.read("log"), "")
        self.assertEqual(self.shell("echo ran >>$LOG", epoch=0, not_after=late)[0], 0)
        self.assertEqual(self.read("log"), "ran\n")

    def test_repetition_runs_nothing_and_gives_the_code_of_then(self):
        for epoch in (5, 0):
            intent = epoch + 1
            for _ in range(3):
                code, told, _ = self.shell("echo ran >>$LOG; exit 9", epoch=epoch, intent=intent)
                self.assertEqual((code, told), (9, ["epoch=5"]))
        self.assertEqual(self.read("log"), "ran\nran\n")

    def test_repetition_with_a_higher_epoch_fences_lower_ones(self):
        self.assertEqual(self.run_fence("true", epoch=5)[0], 0)
        self.assertEqual(self.run_fence("true", epoch=6)[:2], (0, ["epoch=6"]))
        self.assertEqual(self.run_fence("true", epoch=5, intent=2)[:2], (76, ["epoch=6"]))

    def test_seal_fences_lower_epochs_and_is_refused_when_lower(self):
        self.assertEqual(self.call("--state", self.state, "--seal", "7").returncode, 0)
        self.assertEqual(self.run_fence("true", epoch=6)[0], 76)
        self.assertEqual(self.run_fence("true", epoch=7)[0], 0)
        refused = self.call("--state", self.state, "--seal", "6", MUSTER_RESULT_FD="2")
        self.assertEqual(refused.returncode, 76)
        self.assertIn("epoch=7\n", refused.stderr)
        self.assertIn("epoch 6 is below 7", refused.stderr)
        self.assertEqual(self.call("--state", self.state, "--seal", "7").returncode, 0)

    def test_held_lock_is_waited_for_until_not_after(self):
        with open(self.state + ".lock", "w", encoding="utf-8") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            for epoch, expected in ((5, 76), (0, 75)):
                start = now()
                code, told, err = self.shell("echo ran >>$LOG", epoch=epoch,
                                             not_after=start + 200_000_000)
                self.assertEqual((code, told), (expected, []))
                self.assertIn("state.lock' is locked by", err)
                self.assertGreaterEqual(now() - start, 200_000_000)
            threading.Timer(0.2, fcntl.flock, (lock, fcntl.LOCK_UN)).start()
            self.assertEqual(self.shell("echo ran >>$LOG")[0], 0)
        self.assertEqual(self.read("log"), "ran\n")

    def test_sigterm_while_waiting_runs_nothing(self):
        with open(self.state + ".lock", "w", encoding="utf-8") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            run = self.start("sh", "-c", "echo ran >>$LOG")
            time.sleep(0.1)
            run.terminate()
            self.assertEqual(self.finish(run)[0], -signal.SIGTERM)
        self.assertEqual(self.shell("echo again >>$LOG")[0], 0)
        self.assertEqual(self.read("log"), "again\n")

    def test_lock_is_kept_by_what_the_command_left_behind_unless_released(self):
        daemon = "setsid sleep 30 >/dev/null 2>&1 3>&- & echo $! >>pids"
        soon = {"epoch": 0, "not_after": 1}
        try:
            self.assertEqual(self.shell(daemon, intent=1, options=["--release"])[0], 0)
            self.assertEqual(self.shell(daemon, intent=2, **soon)[0], 0)
            self.assertEqual(self.shell("echo ran >>$LOG", intent=3, **soon)[0], 75)
            # One that was stopped has not ended by itself: its remains may still be at work.
            os.kill(int(self.read("pids").split()[1]), signal.SIGKILL)
            run = self.start("sh", "-c", daemon + "; echo up >up; exec sleep 30", intent=4,
                             options=["--release"])
            self.await_file("up")
            run.terminate()
            self.assertEqual(self.finish(run)[0], 143)
            self.assertEqual(self.shell("echo ran >>$LOG", intent=5, **soon)[0], 75)
            self.assertEqual(self.read("log"), "")
        finally:
            for pid in self.read("pids").split():
                try:
                    os.kill(int(pid), signal.SIGKILL)
                except ProcessLookupError:
                    pass

    def test_wrong_environment_is_named(self):
        good = {"MUSTER_EPOCH": "1", "MUSTER_INTENT": "1", "MUSTER_ATTEMPT": "1",
                "MUSTER_NOT_AFTER": str(FOREVER), "MUSTER_RESULT_FD": "2"}
        for name in good:
            for value in (None, "", "x", "-1", "99999999999999999999"):
                env = {**good, name: value}
                if value is None:
                    del env[name]
                run = self.call("--state", self.state, "touch", "ran", **env)
                self.assertEqual(run.returncode, 64, (name, value))
                self.assertIn(name, run.stderr)
        with open(os.devnull, "rb") as reader:
            for fd in (reader.fileno(), 77):  # open, but not for writing; not open
                env = {**good, "MUSTER_RESULT_FD": str(fd)}
                run = self.call("--state", self.state, "touch", "ran", fds=[reader.fileno()],
                                **env)
                self.assertEqual(run.returncode, 64)
                self.assertIn("open for writing", run.stderr)
        self.assertEqual(os.listdir(self.dir), [])

    def test_wrong_words_are_usage_errors(self):
        for words in ([], ["true"], ["--state"], ["--state", "", "true"], ["--state", "s"],
                      ["--state", "s", "--seal", "x"], ["--state", "s", "--seal", "0"],
                      ["--state", "s", "--seal", "9007199254740992"],
                      ["--state", "s", "--seal", "1", "true"], ["--state", "s", "--show", "true"],
                      ["--state", "s", "--nonsense", "true"]):
            run = self.call(*words)
            self.assertEqual(run.returncode, 64, words)
            self.assertIn("muster-fence", run.stderr)
        self.assertEqual(os.listdir(self.dir), [])

    def test_help_version_and_show(self):
        self.assertTrue(self.call("--help").stdout.startswith("usage: muster-fence"))
        self.assertRegex(self.call("--version").stdout, r"^muster-fence \d+\.\d+\.\d+\n$")
        self.assertIn("does not exist", self.call("--state", self.state, "--show").stdout)
        self.shell("exit 3")
        run = self.start("sh", "-c", "echo up >up; exec sleep 30", intent=2)
        self.await_file("up")
        shown = self.call("--state", self.state, "--show")
        run.terminate()
        self.finish(run)
        self.assertEqual((shown.returncode, shown.stdout),
                         (0, "highest epoch 5\nintent 1 attempt 1: exit code 3\n"
                          "intent 2 attempt 1: begun, no end recorded\n"))


@pytest.mark.ci
class Breaking(Case):
    """What a crash, a full disk and a bad one leave behind."""

    def test_twenty_at_once_keep_the_order_of_epochs_and_run_once(self):
        script = ("echo begin $MUSTER_EPOCH $MUSTER_INTENT >>$LOG; sleep 0.01; "
                  "echo end $MUSTER_EPOCH $MUSTER_INTENT >>$LOG")
        dice = random.Random(20)
        wanted = [(dice.randrange(1, 8), intent % 14) for intent in range(20)]
        runs = [self.start("sh", "-c", script, epoch=epoch, intent=intent)
                for epoch, intent in wanted]
        ends = [self.finish(run) for run in runs]
        lines = self.read("log").split("\n")[:-1]
        begins = [line.split()[1:] for line in lines[0::2]]
        self.assertEqual([["begin", *words] for words in begins],
                         [line.split() for line in lines[0::2]])
        self.assertEqual([["end", *words] for words in begins],
                         [line.split() for line in lines[1::2]], "two ran at once")
        epochs = [int(epoch) for epoch, _ in begins]
        self.assertEqual(epochs, sorted(epochs))
        self.assertEqual(len({intent for _, intent in begins}), len(begins))
        for (epoch, _), (code, told, _) in zip(wanted, ends):
            self.assertIn(code, (0, 76))
            self.assertGreaterEqual(int(told[0].removeprefix("epoch=")), epoch)
        self.assertIn(76, [code for code, _, _ in ends])

    def test_killed_at_any_moment_it_runs_at_most_once(self):
        dice = random.Random(9)
        seen = set()
        self.shell("echo 1000 >>$LOG", intent=1000)
        delay = 0.005  # follows the moment at which the command starts, whatever the load
        for intent in range(60):
            run = self.start("sh", "-c", "echo $MUSTER_INTENT >>$LOG; sleep 0.003", intent=intent)
            time.sleep(dice.uniform(0, 2 * delay))
            run.kill()
            delay *= 0.8 if str(intent) in self.read("log").split() else 1.25
            self.finish(run)
            code, told, err = self.shell("echo $MUSTER_INTENT >>$LOG", intent=intent)
            self.assertIn(code, (0, 75), err)
            self.assertEqual("result=unknown" in told, code == 75)
            self.once(intent)
            if code == 0:
                self.assertIn(str(intent), self.read("log").split())
            seen.add(code)
        self.assertEqual(seen, {0, 75})

    def test_command_that_outlives_its_wrapper_keeps_the_lock(self):
        run = self.start("sh", "-c", "echo up >up; sleep 0.4; echo 1 >>$LOG")
        self.await_file("up")
        run.kill()
        code, _, _ = self.shell("echo 2 >>$LOG", intent=2)
        self.finish(run)
        self.assertEqual((code, self.read("log")), (0, "1\n2\n"))
        self.assertEqual(self.shell("echo 1 >>$LOG")[0], 75)

    def test_damaged_state_runs_nothing_until_it_is_mended_as_the_text_says(self):
        self.shell("exit 0")
        good = self.read("state")
        for bad in ("", good[:-1], good.replace("highest 5", "highest 4"), good + "\n", "\0" * 99):
            self.write("state", bad)
            code, told, err = self.shell("echo ran >>$LOG", intent=2)
            self.assertEqual((code, told), (70, []))
            self.assertIn("'" + self.state + "' is damaged", err)
            self.assertEqual(self.call("--state", self.state, "--show").returncode, 70)
            self.assertEqual(self.call("--state", self.state, "--seal", "9").returncode, 70)
            self.assertEqual(self.read("state"), bad)
        self.assertEqual(self.read("log"), "")
        remedy = re.search(r"muster-fence (--state .*)\n", err).group(1).replace("EPOCH", "6")
        subprocess.run(f"{shlex.quote(FENCE)} {remedy}", shell=True, check=True, cwd=self.dir)
        self.assertEqual(self.run_fence("true", intent=2)[0], 76)
        self.assertEqual(self.run_fence("true", epoch=6, intent=2)[0], 0)

    def test_what_cannot_be_written_runs_nothing(self):
        code, told, err = self.shell("echo ran >>$LOG", preexec_fn=ignore_file_size,
                                     restore_signals=False)
        self.assertEqual((code, told), (74, []))
        self.assertIn("cannot write '" + self.state + ".tmp': File too large", err)
        code, _, err = self.shell("echo ran >>$LOG", state=self.path("no/state"))
        self.assertEqual(code, 74)
        self.assertIn("cannot open '" + self.path("no/state.lock"), err)
        self.assertEqual(self.read("log"), "")
        self.assertEqual(self.shell("echo ran >>$LOG")[0], 0)

    def test_code_stands_when_its_record_cannot_be_written(self):
        os.mkdir(self.path("below"))
        code, _, err = self.shell("mv below away; exit 6", state=self.path("below/state"))
        self.assertEqual(code, 6)
        self.assertIn("could not be recorded; the exit code is valid", err)
        code, told, _ = self.shell("exit 0", state=self.path("away/state"))
        self.assertEqual((code, told), (75, ["epoch=5", "result=unknown"]))

    def test_full_disk_runs_nothing(self):
        full = self.path("full")
        os.mkdir(full)
        libc = ctypes.CDLL(None, use_errno=True)
        if libc.mount(b"none", full.encode(), b"tmpfs", 0, b"size=64k") != 0:
            self.skipTest("not applicable: no tmpfs: " + os.strerror(ctypes.get_errno()))
        try:
            state = os.path.join(full, "state")
            self.assertEqual(self.run_fence("true", state=state)[0], 0)
            try:
                with open(os.path.join(full, "filler"), "wb", buffering=0) as filler:
                    while True:
                        filler.write(b"x" * 4096)
            except OSError:
                pass
            code, told, err = self.shell("echo ran >>$LOG", state=state, intent=2)
            self.assertEqual((code, told), (74, []))
            self.assertIn("No space left on device", err)
            self.assertEqual(self.read("log"), "")
            os.unlink(os.path.join(full, "filler"))
            self.assertEqual(self.shell("echo ran >>$LOG", state=state, intent=2)[0], 0)
            code, _, err = self.shell("cat /dev/zero >full/filler 2>/dev/null; exit 5",
                                      state=state, intent=3)
            self.assertEqual(code, 5)
            self.assertIn("could not be recorded", err)
        finally:
            libc.umount2(full.encode(), 2)


@pytest.mark.ci
class Injecting(Case):
    """Faults at chosen system calls, by strace; skipped where that is not to be had."""

    def setUp(self):
        super().setUp()
        self.tried = 1000
        probe = ["strace", "-o", os.devnull, "true"]
        if not shutil.which("strace") or subprocess.run(probe, check=False).returncode != 0:
            self.folder.cleanup()
            self.skipTest("no strace")

    def inject(self, what, text, **more):
        before = ["strace", "-o", self.path("trace"), "-e", "trace=" + SYSTEM_CALLS, "-e",
                  "inject=" + what]
        return self.shell(text, before=before, **more)

    def calls(self, name):
        """How often a run makes a system call."""
        self.tried += 1
        self.inject("getppid:delay_enter=1", "exit 0", intent=self.tried)
        count = sum(line.startswith(name) for line in self.read("trace").split("\n"))
        self.assertGreater(count, 0)
        return count

    def test_killed_at_every_system_call_it_runs_at_most_once(self):
        intent = 0
        for name in SYSTEM_CALLS.split(","):
            for when in range(1, self.calls(name) + 1):
                intent += 1
                self.inject(f"{name}:signal=KILL:when={when}", "echo $MUSTER_INTENT >>$LOG",
                            intent=intent)
                code, _, err = self.shell("echo $MUSTER_INTENT >>$LOG", intent=intent)
                self.assertIn(code, (0, 75), err)
                self.once(intent)

    def test_every_failing_system_call_is_said_and_never_runs_twice(self):
        intent = 0
        # Twice the state, before and after the command: the file, its name, the folder.
        for name, count in (("fsync", 4), ("rename", 2)):
            self.assertEqual(self.calls(name), count)
            for when in range(1, count + 1):
                intent += 1
                code, _, err = self.inject(f"{name}:error=EIO:when={when}",
                                           "echo $MUSTER_INTENT >>$LOG; exit 3", intent=intent)
                ran = str(intent) in self.read("log").split()
                self.assertEqual(code, 3 if ran else 74)
                self.assertIn("Input/output error", err)
                self.assertIn("the exit code is valid" if ran else "the command is not run", err)
                self.shell("echo $MUSTER_INTENT >>$LOG", intent=intent)
                self.once(intent)

    def test_what_becomes_late_while_the_state_is_written_is_not_run(self):
        code, _, err = self.inject("fsync:delay_enter=3100000:when=1", "echo ran >>$LOG",
                                   not_after=now() + 3_000_000_000)
        self.assertEqual(code, 76)
        self.assertIn("became too late while the state was written", err)
        self.assertEqual(self.read("log"), "")
        self.assertEqual(self.shell("echo ran >>$LOG")[0], 76)

    def test_what_is_cancelled_while_the_state_is_written_is_not_run(self):
        # The command itself would ignore it: nothing but our own look can stop it.
        code, _, _ = self.inject("fsync:signal=TERM:when=1", "echo ran >>$LOG",
                                 preexec_fn=ignore_sigterm)
        self.assertEqual((code, self.read("log")), (143, ""))
