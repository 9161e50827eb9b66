# SPDX-License-Identifier: Apache-2.0
"""What test_kernel_comparison.py cannot compare: mounts, routes, several processes, and probes."""

import os
import re
import shutil
import subprocess
import textwrap

import pytest

from real_case import ROOT
from test_machine import PYTHON, MachineCase

LIBC = "import ctypes\nlibc = ctypes.CDLL(None, use_errno=True)\n"
# usage: watch.pl MASK PATH... Prints the node, watch, mask and name of each event.
WATCH = r"""$| = 1; $fd = syscall 294, 0; open I, "<&=$fd"; $mask = hex shift;
syscall(254, $fd, $_, $mask) > 0 or die $! for @ARGV;
while (sysread I, $_, 4096) {
    @e = unpack "(l L x4 L/Z)*";
    printf "$ENV{MUSTER_NODE} %d %x:%s\n", splice @e, 0, 3 while @e;
}"""


class Inotify(MachineCase):
    def events(self, arguments, script, **keys):
        self.file("watch.pl", WATCH)
        self.write(f"perl watch.pl {arguments} & sleep 1; {script}", **keys)
        self.play(0, "--strict", "--check-determinism")
        return self.printed()

    def test_watches_follow_host_files_that_are_changed_or_replaced(self):
        for name in "conf/a", "conf/b":
            self.file(name)
        self.assertEqual(self.events("482 conf conf/a conf/b", ": >conf/a; : >t; mv t conf/b"),
                         ["n1 1 2:a", "n1 2 2:", "n1 1 80:b", "n1 3 400:", "n1 3 8000:"])

    def test_nodes_see_each_others_changes_only_in_volumes(self):
        self.assertCountEqual(self.events("100 . /v", "[ $MUSTER_NODE = n2 ] || touch own /v/both",
                                          nodes=2, mounts={"/v": {"volume": "v"}}),
                              ["n1 1 100:own", "n1 2 100:both", "n2 2 100:both"])

    def test_a_file_is_closed_with_its_last_descriptor(self):
        self.assertEqual(self.events("8 /tmp", """cd /tmp; exec 7>exit; sleep 2 & exec 7>&-
            echo >dup; perl -e 'open F, ">exec"; exec "sleep", 9'"""),
                         ["n1 1 8:dup", "n1 1 8:exec", "n1 1 8:exit"])

    def test_a_deleted_file_is_watched_until_it_is_closed(self):
        self.file("f")
        self.assertEqual(self.events("406 f", "exec 7>>f; rm f; echo >&7; exec 7>&-"),
                         ["n1 1 4:", "n1 1 2:", "n1 1 400:", "n1 1 8000:"])

    @pytest.mark.ci
    @pytest.mark.skipif(not shutil.which("node"), reason="needs Node.js")
    def test_node_and_tail_see_what_they_see_natively(self):
        self.file("d/log")
        script = """fs.watch('d', (...event) => {
            console.log(...event); if (event[1] == 'b') process.exit() });
            fs.writeFileSync('d/a', 'x'); fs.renameSync('d/a', 'd/b')"""
        lines = self.lines(f'node -e "{script}"; tail -s 999 -f d/log & sleep 1; echo new >>d/log')
        native = subprocess.check_output(["node", "-e", script], cwd=self.folder, text=True)
        self.assertEqual(lines, [*native.splitlines(), "new"])


class Machine(MachineCase):
    def with_libc(self, program, **keys):
        self.python(LIBC + textwrap.dedent(program), **keys)

    @pytest.mark.ci
    def test_a_full_inotify_queue_reports_one_overflow(self):
        self.with_libc("""
            fd, file = libc.inotify_init(), os.open("/run/f", os.O_CREAT | os.O_WRONLY)
            libc.inotify_add_watch(fd, b"/run", 2), libc.inotify_add_watch(fd, b"/run/f", 2)
            for _ in range(8200):
                os.write(file, b"x")
            events = os.read(fd, 500000)
            assert memoryview(events[8192 * 48:]).cast("i").tolist() == [-1, 0x4000, 0, 0]""")

    def test_each_mount_has_the_device_that_mountinfo_lists(self):
        self.file("out/f")
        self.python("""
            rows = [line.split() for line in open("/proc/self/mountinfo")]
            assert len({row[2] for row in rows}) == len(rows) == 9, rows
            for row in rows * 2:
                assert row[2] == f"0:{os.stat(row[4]).st_dev}", row
            for path in "/dev/shm/f", "/v/f", "/out/f", "/f", "/dev/null", "/proc/stat":
                fd = os.open(path, 0 if os.path.exists(path) else os.O_CREAT, 0o600)
                assert len({os.stat(x).st_dev for x in (path, fd, os.path.dirname(path))}) == 1
            """, mounts={"/v": {"volume": "v"}, "/out": {"host": "out", "writable": True}})
        disk, memory, relative = self.lines(
            "cd /dev/shm; : >f; stat -c %d $MUSTER_STATE/. /dev/shm f", root="shared")
        self.assertTrue(disk != memory == relative, (disk, memory, relative))

    def test_a_copy_on_write_directory_keeps_its_own_device(self):
        self.file("a/f"), self.file("b/f")
        root, a, b, listed, *inside = self.lines("""stat -c %Hd:%Ld / /a /b
            grep ' /a ' /proc/self/mountinfo | cut -d' ' -f3; stat -c %Hd:%Ld /a/f /a/f /a/f
            touch /a/f /a/new; stat -c %Hd:%Ld /a /a/f /a/new; ln /a/f /b/g 2>&- && exit""",
            mounts={"/a": {"host": "a"}, "/b": {"host": "b"}})
        self.assertEqual((len({root, a, b}), {listed, *inside}), (3, {a}))

    def test_permissions_apply_in_a_shared_root(self):
        self.file("host").chmod(0o444)
        self.assertEqual(self.lines("""mkdir -m 600 d; mkdir -m 500 r; install -m 200 host w
            for c in ': >host' ': <>host' 'test -w host' 'cd d' ': >d/f' ': >r/f' 'cat w' \\
                'cat host' ': >w' 'rm -f w' 'rmdir d r'
            do sh -c "$c" 2>&- && echo $c; done""", root="shared"),
                         ["cat host", ": >w", "rm -f w", "rmdir d r"])

    def test_sockets_and_priorities_need_permission(self):
        self.python("""
            from _socket import *
            s = socket(AF_UNIX, SOCK_DGRAM); s.bind("s"); s.connect("s"); os.chmod("s", 0o500)
            forged = [(SOL_SOCKET, SCM_CREDENTIALS, bytes([1] + [0] * 11))]
            for call, *arguments in ((s.connect, "s"), (s.sendmsg, [b"x"], forged), (os.nice, -1),
                                     (os.chown, "s", -1, 0)):
                try:
                    raise AssertionError(call, call(*arguments))
                except PermissionError:
                    pass""")

    def test_semaphores_belong_to_a_node_until_it_reboots(self):
        self.assertEqual(sorted(self.lines(
            "perl -le 'print defined semget(7, 1, 03600) ? q(new) : $!'",
            {"at": "1s", "crash": "n1", "for": "1s"}, {"at": "5s", "stop": "n2", "for": "1s"},
            nodes=2)), ["File exists", "new", "new", "new"])

    def test_a_file_size_limit_signals_and_a_removed_directory_has_a_parent(self):
        self.assertEqual(self.lines("""{ sh -c 'ulimit -f 0; echo >f'; } 2>&- || kill -l $?
            perl -le 'mkdir "d"; chdir "d"; rmdir "../d"; print chdir("..") && -e "f"'"""),
                         ["XFSZ", "1"])

    def test_statx_shows_that_chmod_changes_only_the_ctime(self):
        [line] = self.lines(": >f; sleep 2; chmod 600 f; stat -c '%X %Y %Z' f")
        self.assertEqual([int(time) % 60 for time in line.split()], [0, 0, 2])

    def test_the_user_has_none_of_roots_powers(self):
        self.file("host").chmod(0o444)
        self.assertEqual(self.lines("""mkdir -m 600 d; install -m 655 /bin/true t
            for c in ': >host' 'chown 0 host' 'cd d' ./t 'mknod null c 1 3' 'rm -f host'
            do sh -c "$c" 2>&- && echo $c; done"""), ["rm -f host"])

    @pytest.mark.ci
    def test_an_ioctl_changes_only_the_nodes_copy(self):
        def attributes():
            return subprocess.run(["lsattr", "-v", path], capture_output=True).stdout
        path = self.file("f")
        if subprocess.run(["chattr", "+d", self.file("probe")], capture_output=True).returncode:
            self.skipTest("not applicable: the file system has no attributes")
        before = attributes()
        [line] = self.lines("chattr -v 7 f 2>&- || chattr +d f; lsattr f")
        self.assertIn("d", line)
        self.assertEqual(attributes(), before)

    @pytest.mark.ci
    def test_deleted_files_cost_no_lasting_memory_but_open_ones_keep_their_number(self):
        def peak_kib(count):
            self.write(["perl", "-e", f"""chdir "/run"; open F, ">f"; $n = (stat F)[1]; unlink "f";
                for (1..{count}) {{ mkdir "d"; rmdir "d"; $_ % 50 or sleep 0 }}
                $n == (stat F)[1] or die; sleep 999"""])
            return int(subprocess.check_output(
                [*PYTHON, "-c", "import os, sys; pid = os.spawnv(1, sys.argv[1], sys.argv[1:]);"
                 "_, status, used = os.wait4(pid, 0); print(used.ru_maxrss); assert not status",
                 self.program, "logs", "x.yaml"], cwd=self.folder,
                env={**os.environ, "TMPDIR": str(self.elsewhere("/dev/shm")),
                     "ASAN_OPTIONS": "quarantine_size_mb=0"}).split()[-1])
        self.assertLess(peak_kib(14000), peak_kib(2000) + 1000)

    @pytest.mark.ci
    def test_the_default_route_tells_the_own_address(self):
        self.assertEqual([line.strip() for line in self.lines(
            "PATH=$PATH:/sbin; cut -sf1-3 /proc/net/route | sed -n 2p; ip route; "
            "ip route get 192.0.2.1 | grep -o via.*")],
            ["eth0\t00000000\tFE00000A", "default via 10.0.0.254 dev eth0",
             "10.0.0.0/16 dev eth0 proto kernel scope link src 10.0.0.1",
             "via 10.0.0.254 dev eth0 src 10.0.0.1"])
        self.python("""
            from _socket import *
            s = socket(AF_INET, SOCK_DGRAM)
            s.connect(("192.0.2.1", 9))
            assert (s.getsockname()[0], s.getpeername()) == ("10.0.0.1", ("192.0.2.1", 9))
            if "SENDS" in os.environ:
                s.send(b"x")""")
        self.write([*PYTHON, "p.py"], env={"SENDS": 1})
        self.assertIn("192.0.2.1 is outside the simulated network", self.play(1))

    def test_a_thread_names_another(self):
        self.with_libc("""
            import _thread
            other = ctypes.c_ulong(_thread.start_new_thread(time.sleep, (999,)))
            name = ctypes.create_string_buffer(16)
            assert libc.pthread_setname_np(other, b"worker") == 0
            assert libc.pthread_getname_np(other, name, 16) == 0 and name.value == b"worker"
            assert open("/proc/self/comm").read().strip() == "python3" """)

    def test_tee_waits_and_copies_to_standard_output(self):
        self.assertEqual(self.lines("(sleep 1; echo y) | perl -e 'syscall 276, 0, 1, 9, 0; "
                                    "print <>'"), ["y", "y"])

    def test_a_timer_counts_the_signals_that_it_has_missed(self):
        self.with_libc("""
            import _signal as signal
            timer = ctypes.c_void_p()
            signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGALRM])
            libc.timer_create(1, None, ctypes.byref(timer))
            libc.timer_settime(timer, 0, (ctypes.c_long * 4)(1, 0, 1, 0), None)
            for pause, missed in (3.5, 2), (0, 0):
                time.sleep(pause), signal.sigwait([signal.SIGALRM])
                assert libc.timer_getoverrun(timer) == missed""")

    def test_the_old_calls_set_times(self):
        self.with_libc("""
            for call, times in (132, (1, 500000)), (235, (1.5, 3.25)):
                assert libc.syscall(call, b"p.py", (ctypes.c_long * 4)(1, 500000, 3, 250000)) == 0
                assert (os.path.getatime("p.py"), os.path.getmtime("p.py")) == times""")


class Differences(MachineCase):
    def test_a_rare_one_is_a_warning(self):
        self.file("p.pl", """open T, "+</dev/ptmx";
            socket S, 2, 1, 0; shutdown S, 0; listen S, 1;
            syscall 222, 2, 0, $id = "1234"; syscall 223, 0, 0, $t = pack("q4", 0, 0, 999, 0), 0;
            mkdir "d" x 200 and chdir "d" x 200 for 1 .. 21""")
        self.write("perl p.pl")
        output = self.play(0)
        for text in "pseudo-terminal", "earlier shutdown", "CPU clock", "full path":
            self.assertRegex(output, f"warning: unlike on Linux, .*{text}")

    def test_a_routine_one_is_named_only_after_a_failure(self):
        os.link(self.file("a"), self.folder / "b")
        script = """chown 33 a; install -m 4755 /bin/true t; taskset 2 ./t
            perl -e 'syscall 254, syscall(253), $_ = "a", 9'"""
        self.lines(script)
        self.write(script + "; exit 1")
        self.assertRegex(self.play(1), "(?s)hard links.*chown to.*affinity.*setuid.*pread.*a close")

    def test_the_manual_lists_each(self):
        texts = re.findall(r'] = {"(.*?)"', (ROOT / "sim/supervisor/differences.c").read_text())
        page = (ROOT / "docs/reference/limits.md").read_text().replace("`", "").lower()
        self.assertTrue(texts)
        self.assertEqual([text for text in texts if text.lower() not in page], [])


class FailedStarts(MachineCase):
    def test_a_probe_for_landlock_is_named_only_after_a_failure(self):
        probe = "perl -le 'syscall 444, 0, 0, 1; print $!'"
        self.assertEqual(self.lines(probe), ["Function not implemented"])
        self.write(probe + "; perl -e 'syscall 241, 0; sleep 6; exit 1'")
        self.assertRegex(self.play(1), r"landlock_create_ruleset failed.*\n.*call mq_unlink failed")

    def test_a_missing_interpreter_is_named(self):
        self.file("crlf", "#!/bin/sh\r\n"), self.file("script", "#!/missing/sh\n")
        with open("/bin/true", "rb") as program:
            self.file("elf", "#!").write_bytes(program.read().replace(b"/ld-", b"/no-", 1))
        for name, problem in (("crlf", "has Windows line endings"), ("elf", "needs /lib"),
                              ("script", "needs /missing/sh, which does not exist")):
            self.write([f"./{name}"])
            self.assertIn(f"{name} {problem}", self.play(1))

    def test_a_rejected_certificate_suggests_the_date_unless_it_is_set(self):
        self.write("echo 'SSL error: certificate verify failed'; exit 1")
        self.assertIn("date: now", self.play(1))
        scenario = self.folder / "x.yaml"
        scenario.write_text('{"clocks": {"date": "2030-01-01"}, ' + scenario.read_text()[1:])
        self.assertNotIn("date: now", self.play(1))
