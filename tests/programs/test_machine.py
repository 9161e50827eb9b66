# SPDX-License-Identifier: Apache-2.0
"""Each node is a machine of its own: its root, mounts, /proc and reboots."""

import json
import os
import pathlib
import shutil
import subprocess
import tempfile
import textwrap
import time

import pytest

from real_case import RealCase

pytestmark = pytest.mark.ci

PYTHON = ["/usr/bin/python3", "-S"]


def metadata(top):
    return {path: path.lstat().st_ctime_ns for path in [top, *top.rglob("*")]}


def copy_muster(directory):
    """For another user. If we wrote it ourselves, another thread's child could keep it busy."""
    subprocess.run(["install", os.environ["MUSTER"], f"{directory}/muster"], check=True)
    return f"{directory}/muster"


class MachineCase(RealCase):
    def write(self, run, *timeline, nodes=1, version=2, **config):
        run = ["sh", "-ec", run + "\nexec sleep 999"] if isinstance(run, str) else run
        cluster = {"process": "command", "nodes": nodes,
                   "config": {"time": "virtual", "run": run, **config}}
        (self.folder / "x.yaml").write_text(json.dumps(
            {"version": version, "duration": "100s", "cluster": cluster, "timeline": timeline}))

    def lines(self, *parts, **keys):
        self.write(*parts, **keys)
        self.play(0, "--strict")
        return self.printed()

    def python(self, program, **keys):
        """Runs a program that consists of assertions."""
        self.file("p.py", f"import os, time\n{textwrap.dedent(program)}\nprint('ok')\n"
                          "time.sleep(999)")
        self.assertEqual(self.lines([*PYTHON, "p.py"], **keys), ["ok"])

    def file(self, name, text=""):
        path = self.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        path.chmod(0o755 if text.startswith("#!") else 0o644)
        return path

    def elsewhere(self, parent):
        path = pathlib.Path(tempfile.mkdtemp(dir=parent))
        self.addCleanup(shutil.rmtree, path)
        return path


class Root(MachineCase):
    def test_changes_are_private_survive_a_restart_and_go_with_the_disk(self):
        outside = self.elsewhere("/var/tmp")
        old = self.file(outside / "old", "old\n")
        lines = self.lines(f"""ln -sf {outside} /dev/shm/link
            files="{old} /dev/shm/link/new /tmp/{outside.name} new {self.folder}/other"
            for f in $files; do echo mark >>$f; done; cat $files other | grep -c mark
            flock -n x.yaml sleep 1""",
                           {"at": "2s", "crash": "n1", "disk": "cached", "for": "1s"},
                           {"at": "4s", "crash": "n2", "disk": "lost", "for": "1s"}, nodes=2)
        self.assertEqual(lines, ["6", "6", "12", "6"])
        self.assertEqual((list(outside.iterdir()), old.read_text()), ([old], "old\n"))
        self.assertFalse((self.folder / "new").exists() or (self.folder / "other").exists())
        self.assertIn("/muster/project/new", [r["data"] for r in self.records("file.created")])

    def test_version_1_and_a_shared_root_write_to_the_host(self):
        self.lines("echo 1 >log", version=1)
        self.assertEqual((self.folder / "log").read_text(), "1\n")
        self.lines("echo 2 >log", root="shared")
        self.lines("echo 3 >>log", version=1, root="private")
        self.assertEqual((self.folder / "log").read_text(), "2\n")

    def test_tmp_is_empty_but_search_paths_stay_visible(self):
        tools, more, hidden = (self.elsewhere("/tmp") for _ in range(3))
        self.file(tools / "bin/one", '#!/bin/sh\ncat "${0%/*}/../share"')
        self.file(tools / "share", "1\n")
        self.file(more / "two", "#!/bin/sh\necho 2")
        self.file("bin/three", "#!/bin/sh\necho $0")
        self.environment["PATH"] += f":{tools}/bin:{self.folder}/bin"
        self.assertEqual(self.lines(f"one; two; three; ls -A /tmp; test ! -e {hidden}",
                                    env={"PATH": f"$(PATH):{more}"}),
                         ["1", "2", "/muster/project/bin/three"])

    def test_the_project_is_the_checkout_or_as_much_as_the_command_reaches(self):
        self.file("a/b/file")
        self.file("a/tool", "#!/bin/sh\npwd")
        self.assertEqual(self.lines("pwd", directory="a/b"), ["/muster/project"])
        self.assertEqual(self.lines("../tool", directory="a/b"), ["/muster/project/b"])
        (self.folder / "a/b/link").symlink_to("../tool")
        self.assertEqual(self.lines("./link", directory="a/b"), ["/muster/project"])
        self.file(".git")
        self.assertEqual(self.lines("pwd", directory="a/b"), ["/muster/project/a/b"])

    def test_programs_and_interpreters_come_from_the_node(self):
        self.file("script", "#! /muster/state/echo  a b \n")
        self.assertEqual(self.lines("cp /bin/echo /bin/readlink ~; ./script c; "
                                    "~/readlink /proc/self/exe"),
                         ["a b ./script c", "/muster/state/readlink"])

    def test_any_directory_can_be_the_lower_layer(self):
        marker = self.file("lower/etc/marker", "old\n")
        system = {path: {"host": path} for path in ("/usr", "/bin", "/lib")}
        self.assertEqual(self.lines("test ! -e /var; echo new >>/etc/marker; cat /etc/marker",
                                    root="./lower", mounts=system), ["old", "new"])
        self.assertEqual(marker.read_text(), "old\n")

    def test_an_unprivileged_user_can_use_a_servers_default_paths(self):
        user = 54321 if os.geteuid() == 0 else None
        self.file("lib/data").parent.chmod(0o750)
        self.file("log").chmod(0o640)
        self.write("echo >>log; cd lib; mkdir -p a/b; ls; chmod 0 a")
        self.folder.chmod(0o755)
        self.temporary.chmod(0o777)
        self.finish(subprocess.Popen(
            [copy_muster(self.folder), "run", "x.yaml"], cwd=self.folder, user=user,
            group=user, extra_groups=user and [], env=self.environment, stdout=subprocess.PIPE), 0)
        self.assertEqual((self.folder / "log").read_text(), "")

    def test_the_state_directory_opens_one_component_at_a_time(self):
        for root in ("private", "shared"):
            self.python("""
            fd = os.open("/", os.O_PATH)
            for part in os.path.realpath(os.environ["MUSTER_STATE"]).split("/")[1:]:
                fd = os.open(part, os.O_PATH | os.O_NOFOLLOW | os.O_DIRECTORY, dir_fd=fd)
            """, root=root)

    def test_files_behave_as_on_linux(self):
        self.python("""
            import _socket as socket
            numbers = set()
            for name in ("a", "a", "x.yaml"):
                fd = os.open(name, os.O_CREAT)
                number = os.fstat(fd).st_ino
                os.unlink(name)
                assert os.fstat(fd).st_ino == number and number not in numbers
                numbers.add(number)
            assert all(e.inode() == os.lstat(e).st_ino for d in (".", "/") for e in os.scandir(d))
            server = socket.socket(socket.AF_UNIX)
            server.bind("socket"), server.listen()
            socket.socket(socket.AF_UNIX).connect("/muster/project/socket")
            for i in range(300):
                os.link("p.py", f"/tmp/{i:0200}")
            assert len([os.unlink(e) for e in os.scandir("/tmp")]) == 300
            assert os.getuid() == os.stat("/etc").st_uid == 65534
            assert open("/etc/hostname").read() == "n1\\n"
            print("more", file=open("/etc/hostname", "a"), flush=True)
            assert open("/etc/hostname").read() == "n1\\nmore\\n"
            os.makedirs("/tmp/locked/in"), os.chmod("/tmp/locked", 0)""")
        self.assertFalse((self.folder / "socket").exists())


class Mounts(MachineCase):
    def test_a_volume_is_shared_within_a_run_and_outlives_a_disk(self):
        self.write("flock /srv/a/lock sh -c 'echo >>/srv/a/log; sleep 1; wc -l </srv/a/log'",
                   {"at": "5s", "crash": "n1", "disk": "lost", "for": "1s"}, nodes=2,
                   mounts={"/srv/a/": {"volume": "a"}})
        self.play(0, "--check-determinism")
        self.assertEqual(self.printed(), ["1", "2", "3"])

    def test_only_a_writable_mount_changes_the_host(self):
        given, log = self.file("in/file", "old\n"), self.file("out/log")
        mounts = {"/m/in": {"host": "in"}, "/run/secrets/file": {"host": "in/file"},
                  "out": {"host": "out", "writable": True}}
        self.assertEqual(self.lines("""echo a >>/m/in/file; echo b >>/run/secrets/file
            cat /m/in/file /run/secrets/file in/file >log; mv log out; ls /m
            ! rmdir /m/in 2>&1; cd in; /bin/pwd -P""", mounts=mounts),
                         ["in", "rmdir: failed to remove '/m/in': Device or resource busy",
                          "/muster/project/in"])
        self.assertEqual((given.read_text(), log.read_text()), ("old\n", "old\na\nold\nb\nold\n"))

    def test_a_shrunk_finding_and_its_trace_work_after_a_move(self):
        self.file("in/program", "#!/bin/sh\nmkdir /v/once || exit 7; sync; exec sleep 999")
        self.write(["/in/program"], {"at": "1s", "pause": "n1", "for": "1s"},
                   {"at": "3s", "crash": "n1", "for": "1s"},
                   mounts={"/in": {"host": "in"}, "/v": {"volume": "v"}})
        (self.folder / "found").mkdir()
        self.muster(0, "shrink", "x.yaml", "-o", "found/small.yaml", "--jobs", 1)
        self.muster(1, "run", "found/small.yaml", "--trace-dir", "found")
        moved = self.elsewhere("/var/tmp")
        for name in ("found", "in", "x.yaml"):
            shutil.move(self.folder / name, moved)
        self.assertIn("status 7", self.muster(1, "run", moved / "found/small.yaml"))
        self.assertIn("identical", self.muster(0, "replay", *moved.glob("found/*.jsonl")))

    def test_bad_keys_are_explained(self):
        volume = {"/a": {"volume": "a"}}
        for config, message in [
                ({"time": "real", "root": "private"}, "'root' needs 'time: virtual'"),
                ({"time": "real", "mounts": volume}, "'mounts' needs 'time: virtual'"),
                ({"root": "shared", "mounts": volume}, "needs 'root: private'"),
                ({"root": "privat"}, "private, shared, or a directory"),
                ({"root": "./absent"}, "cannot use './absent' as its root"),
                ({"mounts": {"/": {"host": "."}}}, "use 'root'"),
                ({"mounts": {"/a": "b"}}, "{volume: data}"),
                ({"mounts": {"/a": {}}}, "exactly one of"),
                ({"mounts": {"/a": {"volume": "../a"}}}, "no slash"),
                ({"mounts": {"/a": {"host": "absent"}}}, "cannot mount 'absent'"),
                ({"mounts": {"/proc/a": {"volume": "a"}}}, "cannot mount anything at")]:
            self.write("true", **config)
            self.assertIn(message, self.play(None))


class Kernel(MachineCase):
    def test_proc_and_sys_agree_with_system_calls(self):
        for root in ("private", "shared"):
            self.python("""
                import _thread
                read = lambda path: open(path).read()
                _thread.start_new_thread(time.sleep, (999,))
                status = dict(line.split(":") for line in open("/proc/self/status"))
                assert [int(status[key].split()[0]) for key in ("Pid", "PPid", "Uid", "Threads")
                        ] == [os.getpid(), os.getppid(), os.getuid(), 2]
                assert len(os.listdir("/proc/self/task")) == 2
                for pid in (os.getppid(), *os.listdir("/proc/self/task")):
                    os.kill(int(pid), 0), read(f"/proc/{pid}/stat")
                assert abs(float(read("/proc/uptime").split()[0]) - time.monotonic()) < 0.1
                assert read("/proc/sys/kernel/osrelease").strip() == os.uname().release
                assert " / " in read("/proc/mounts")
                assert "muster-" not in read("/proc/self/maps") + read("/proc/self/mountinfo")
                assert os.readlink("/proc/self/cwd") == os.getcwd()
                assert sorted(os.listdir("/proc/self/fd")) == list("0123")
                assert not os.path.exists("/proc/modules")
                opened = [os.close(os.open(name, 0, dir_fd=fd)) for top in ("/proc", "/sys")
                          for path, _, names, fd in os.fwalk(top) if not path.endswith("/fd")
                          for name in names]
                assert len(opened) > 80""", root=root)

    def test_an_open_generated_file_is_on_its_file_system(self):
        self.python("""
            import ctypes
            status = (ctypes.c_long * 16)()
            for path, magic in (("/proc/sys/kernel/random/boot_id", 0x9fa0), ("/etc/hosts", 0xef53),
                                ("/sys/devices/system/cpu/online", 0x62656572)):
                assert ctypes.CDLL(None).fstatfs(os.open(path, 0), status) == 0
                assert status[0] == magic, path""")

    def test_a_reboot_resets_the_boot_id_and_memory(self):
        script = """echo $(cut -d. -f1 /proc/uptime) $(date +%S) \
            $(cat /proc/sys/kernel/random/boot_id) \
            $(find /run /dev/shm /tmp -name mark) \
            $(perl -e 'print "segment" unless defined shmget 7, 9, 03600')
            touch /run/mark /dev/shm/mark /tmp/mark; sync"""
        first, killed, rebooted = map(str.split, self.lines(
            script, {"at": "2s", "crash": "n1", "disk": "cached", "for": "1s"},
            {"at": "5s", "crash": "n1", "for": "1s"}))
        self.assertEqual(killed, ["1003", "03", first[2], "/run/mark", "/dev/shm/mark",
                                  "/tmp/mark", "segment"])
        self.assertNotEqual(rebooted.pop(2)[:8], first[2][:8])
        self.assertEqual(rebooted[1:], ["06", "/tmp/mark"])

    def test_each_boot_has_another_uptime(self):
        uptimes = set(map(float, self.lines("cut -d' ' -f1 /proc/uptime", {
            "at": "12s", "every": "2s", "count": 3, "crash": "n1", "for": "1s"})))
        self.assertEqual(len(uptimes), 4)
        self.assertTrue(1000 <= min(uptimes) < max(uptimes) < 1011, uptimes)

    def test_locks_pipes_clocks_and_signals_behave_as_natively(self):
        self.python("""
            import ctypes, errno, fcntl, select, _signal as signal
            def error(call, *arguments):
                try:
                    call(*arguments)
                except OSError as e:
                    return e.errno
                return 0
            assert error(time.clock_gettime, 99) == error(time.clock_getres, 99) == errno.EINVAL
            for size in (5000, 200000):
                r, w = os.pipe2(os.O_NONBLOCK)
                assert size < fcntl.fcntl(w, fcntl.F_SETPIPE_SZ, size) == os.write(w, bytes(10**6))
                assert error(fcntl.fcntl, w, fcntl.F_SETPIPE_SZ, 1) == errno.EBUSY
            signal.signal(signal.SIGHUP, signal.SIG_IGN)
            signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGHUP])
            fd = ctypes.CDLL(None).signalfd(-1, b"\\1" + bytes(127), 0)
            os.kill(os.getpid(), signal.SIGHUP)
            assert select.select([fd], [], [], 1)[0] and os.read(fd, 128)[0] == signal.SIGHUP
            fd, pipes = os.open("lock", os.O_CREAT | os.O_RDWR), (os.pipe(), os.pipe())
            for me in (0, 1):
                if os.fork() == 0:
                    fcntl.lockf(fd, fcntl.LOCK_EX, 1, me)
                    os.write(pipes[me][1], b"x"), os.read(pipes[1 - me][0], 1)
                    os._exit(error(fcntl.lockf, fd, fcntl.LOCK_EX, 1, 1 - me))
            assert {os.wait()[1] >> 8, os.wait()[1] >> 8} == {0, errno.EDEADLK}
            if "MUSTER_NODE" not in os.environ:
                os._exit(0)""")
        subprocess.run([*PYTHON, "p.py"], cwd=self.folder, check=True, timeout=60)


class ChangedFiles(MachineCase):
    def test_a_run_that_changes_the_next_one_names_the_file(self):
        for command in ("mkdir", "rmdir"):
            self.write(f"cat x.yaml; {command} left-behind || true")
            self.play(0, "--check-determinism")
            self.write(f"cat x.yaml; {command} left-behind || true", root="shared")
            output = self.muster(3, "run", "x.yaml", "--check-determinism")
            self.assertRegex(output, r"changed on the host: /\S+/left-behind\n")
            self.assertEqual(output.count("changed on the host"), 1)

    def test_replay_names_an_input_that_has_changed(self):
        self.file("data", "1\n")
        self.lines("cat data")
        time.sleep(0.02)  # the resolution of file times
        self.file("data", "2\n")
        self.assertRegex(self.muster(3, "replay", "traces/x-1.jsonl"),
                         r"changed on the host: /\S+/data\n")
