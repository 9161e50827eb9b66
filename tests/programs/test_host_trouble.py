# SPDX-License-Identifier: Apache-2.0
"""What the host lacks is never blamed on the program, by any command."""

import contextlib
import os
import pathlib
import shutil
import signal
import subprocess

import pytest

from real_case import RealCase, wait_for

COMMANDS = [["run"], ["fuzz", "--runs", "9"], ["explore"], ["shrink"]]
FILL = "head -c 3000000 /dev/zero >/data || { rm /data; exit 1; }"
RESTART = [{"at": "1s", "crash": "n1", "for": "1s"}]


class HostTrouble(RealCase):
    prefix = []

    def start(self, *words):
        return subprocess.Popen([*self.prefix, self.program, *words], cwd=self.folder, text=True,
                                env=self.environment, stdout=subprocess.PIPE,
                                stderr=subprocess.STDOUT)

    def script(self, text, config=None, **keys):
        self.write(f"{text}\nexec sleep 999", config, version=2, duration="5s",
                   fuzz={"faults": ["crash"]}, **keys)

    def mount_tmpdir(self, options):
        self.prefix = ["unshare", "-rm", "sh", "-c",
                       f'mount -t tmpfs -o {options} none "$TMPDIR" && exec "$@"', "-"]
        if subprocess.call([*self.prefix, "true"], env=self.environment) != 0:
            self.skipTest("not applicable: no user namespaces")

    def blames_the_host(self, remedy, commands=COMMANDS):
        for words in commands:
            self.check_output(self.muster(70, *words, "x.yaml", "-j1"), remedy)

    def check_output(self, output, remedy):
        self.assertIn(remedy, output)
        self.assertNotRegex(output, "service_runs|determinism|no failure")
        self.assertEqual([path.name for path in self.folder.rglob("*.yaml")], ["x.yaml"])

    def test_a_full_or_unwritable_tmpdir(self):
        self.script(FILL)
        for options in "size=1m", "ro":
            self.mount_tmpdir(options)
            self.blames_the_host("$TMPDIR")

    @pytest.mark.ci
    def test_a_noexec_tmpdir(self):
        self.mount_tmpdir("noexec")
        for root in "private", "shared":
            self.script("cd $MUSTER_STATE; cp /bin/true .; ./true || exit", {"root": root})
            self.blames_the_host("mounted noexec; set TMPDIR")
        self.script(": >/data; /data; : >/libx.so.1")  # no host would execute the first
        self.muster(0, "run", "x.yaml")
        self.script(": >/libx.so.1; exit 1")
        self.assertIn("new libraries cannot be loaded", self.muster(1, "run", "x.yaml"))

    @pytest.mark.ci
    def test_a_tmpdir_that_fills_up_during_a_search(self):
        self.mount_tmpdir("size=1m")
        self.script(f"[ ! -e /ran ] || {FILL}; echo >/ran; sync")
        self.muster(0, "run", "x.yaml")
        self.blames_the_host("$TMPDIR", COMMANDS[1:3])
        self.script(f"[ ! -e /ran ] || exit 1; echo >/ran; sync; sleep 1.5; {FILL}",
                    timeline=RESTART)  # only runs without the crash fill it
        self.muster(1, "run", "x.yaml")
        self.blames_the_host("$TMPDIR", COMMANDS[3:])

    def test_inodes_templates_and_real_time(self):
        (self.folder / "large").write_text("line\n" * 300000)
        self.mount_tmpdir("size=1m,nr_inodes=60")
        for script, config in (("for i in $(seq 99); do : >/$i; done", {}),
                               ("", {"files": {"/large": "large"}}),
                               ('cp large "$TMPDIR" || exit 1',
                                {"time": "real", "root": "shared"})):
            self.script(script, config)
            self.blames_the_host("$TMPDIR", COMMANDS[:1])

    @pytest.mark.ci
    def test_descriptor_and_file_size_limits(self):
        self.script("""perl -e 'open $f[$_], "/dev/null" or die for 1..1100' || exit 1""")
        for limit in 100, 1024:
            self.prefix = ["prlimit", f"--nofile={limit}"]
            self.blames_the_host("ulimit -Hn", COMMANDS[:2])
        self.script(FILL)
        for limit in 500000, 2000000:  # the first is too low for the worker itself
            self.prefix = ["prlimit", f"--fsize={limit}"]
            self.blames_the_host("ulimit -f", COMMANDS[:1])

    @pytest.mark.ci
    def test_a_process_limit(self):
        self.script("for i in $(seq 40); do sleep 9 & done")
        self.prefix = ["unshare", "-r", "prlimit", "--nproc=20"]  # counted per user namespace
        if os.geteuid() == 0:  # root has no limit
            self.prefix[:0] = ["setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"]
            self.program = shutil.copy(self.program, self.folder)
            for path in self.folder, self.temporary:
                path.chmod(0o777)
        if subprocess.call([*self.prefix, "true"]) != 0:
            self.skipTest("not applicable: no user namespaces")
        self.blames_the_host("ulimit -u")

    @pytest.mark.ci
    def test_a_kill_from_outside(self):
        def programs(pid):
            task = pathlib.Path(f"/proc/{pid}/task/{pid}")
            try:
                if b"while 1" in (task / "cmdline").read_bytes():
                    return [pid]
                return [p for child in (task / "children").read_text().split()
                        for p in programs(int(child))]
            except OSError:
                return []

        def kill_a_program(muster):
            """A kill misses a process that has just ended, so the caller repeats it."""
            for pid in programs(muster.pid):
                with contextlib.suppress(ProcessLookupError):
                    os.kill(pid, signal.SIGKILL)

        self.write("exec perl -e 'select $a, $a, $a, 0.001 while 1'", version=2, duration="30m")
        for words in COMMANDS:
            muster = self.start(*words, "x.yaml", "-j1")
            self.addCleanup(muster.kill)
            wait_for(lambda: kill_a_program(muster) or muster.poll() is not None)
            self.check_output(self.finish(muster, 70), "memory ran out")

    def test_simulated_and_self_imposed_limits_are_the_programs(self):
        for script in "echo >/dev/full", "ulimit -n 3; cat member.sh", "kill -9 $$":
            self.script(f"{script} || exit 1")
            self.assertIn("service_runs", self.muster(1, "run", "x.yaml"))
        self.script("sleep 2; cp member.sh /", timeline=[{"at": "1s", "disk": "full", "of": "n1"}])
        self.play(0)
        self.assertIn("No space left on device", self.printed()[0])
