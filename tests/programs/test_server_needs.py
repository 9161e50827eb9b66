# SPDX-License-Identifier: Apache-2.0
"""What packaged servers and their start scripts expect of a machine."""

import pathlib

from test_machine import PYTHON, MachineCase


class ServerNeeds(MachineCase):
    def test_the_user_has_a_home_and_a_shell(self):
        self.python("""
            import pwd
            me = pwd.getpwuid(os.getuid())
            assert (me.pw_dir, me.pw_shell) == (os.environ["HOME"], "/bin/sh"), me
            assert [u for u in pwd.getpwall() if u.pw_name == me.pw_name] == [me]
            assert pwd.getpwnam("root").pw_uid == 0""")

    def test_chown_has_no_effect_in_a_private_root_and_is_named_in_a_shared_one(self):
        owner = self.file("out/f").stat().st_uid
        self.assertEqual(self.lines("touch /f; chown 33:33 /f out/f; stat -c %u /f",
                                    mounts={"out": {"host": "out", "writable": True}}), ["65534"])
        self.write("chown 33 out/f", root="shared")
        self.assertIn("fchownat with another user or group failed", self.play(1))
        self.assertEqual((self.folder / "out/f").stat().st_uid, owner)

    def test_a_service_that_never_ran_has_its_runtime_directory(self):
        for name in ("etc/init.d/old", "lib/systemd/system/new.service"):
            self.file(f"root/{name}")
        programs = "/usr", "/bin", "/lib64", "/lib/x86_64-linux-gnu"
        mounts = {str(path): {"host": str(path.resolve())}
                  for path in map(pathlib.Path, programs) if path.exists()}
        script = "for d in old new other; do touch /run/$d/pid 2>&- && echo $d; done"
        self.assertEqual(self.lines(script, root="./root", mounts=mounts), ["old", "new"])

    def test_capabilities_can_only_be_dropped(self):
        self.python("""
            import ctypes
            libc = ctypes.CDLL(None)
            header, sets = (ctypes.c_uint * 2)(), (ctypes.c_uint * 6)(*[1] * 6)
            assert libc.capget(header, None) == 0 and header[0] == 0x20080522
            assert libc.capset(header, sets) == -1
            assert libc.capget(header, sets) == 0 and not any(sets)
            assert libc.capset(header, sets) == 0""")

    def test_cpu_timers_and_seccomp_are_named_only_after_a_failure(self):
        self.python("""
            import ctypes
            libc = ctypes.CDLL(None)
            assert libc.setitimer(2, bytes(32), None) == libc.prctl(22, 2, None) == -1
            assert "FAIL" not in os.environ""")
        self.write("/usr/bin/python3 p.py", env={"FAIL": 1})
        self.assertRegex(self.play(1), "setitimer with a CPU time clock.*\n.*PR_SET_SECCOMP")

    def test_setting_the_clock_is_not_permitted(self):
        self.write([*PYTHON, "-c", "import time; time.clock_settime(time.CLOCK_MONOTONIC, 1)"])
        self.assertIn("it failed with 'Operation not permitted'", self.play(70))

    def test_the_stack_has_a_fixed_room_for_the_kernels_auxiliary_vector(self):
        self.python("""
            import ctypes
            top = ctypes.POINTER(ctypes.c_ulong).in_dll(ctypes.CDLL(None), "__libc_stack_end")
            end = next(i for i in range(top[0] + 2, 999) if not top[i])
            room = top[1] - ctypes.addressof(top.contents) - 8 * (end + 1)
            assert 1024 <= room < 1040, room""")
