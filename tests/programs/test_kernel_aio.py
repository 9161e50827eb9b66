# SPDX-License-Identifier: Apache-2.0
"""Kernel AIO: the results of its calls, and what it makes durable."""

import shutil

import pytest

from test_disk import CRASH, DiskCase
from test_power_loss import PROGRAMS

pytestmark = pytest.mark.ci

SLOW = {"model": "posix", "sync": "300ms"}


class KernelAio(DiskCase):
    def python(self, code):
        shutil.copy(PROGRAMS / "kernel_aio.py", self.folder)
        return super().python("from kernel_aio import *\nc = setup()\n" + code)

    def test_results_are_those_of_linux(self):
        self.assertEqual(self.after(self.python("main()"), ":"), [
            "2 [(1, 2), (8, 3)]", "1 [(0, 4)] b'bcde'", "1 1 [(2, 0)]", "1 [(1, 1)] []",
            *"EBADF EBADF EBADF EFAULT EINVAL EINVAL EINVAL".split(), "EINVAL EINVAL EINVAL",
            "1 EINVAL 0 EINVAL"])

    def test_only_a_completed_sync_is_durable(self):
        script = self.python('''a, b, d, e, f = create("a", os.O_DSYNC), *map(create, "bdef")
os.sync()
submit(c, write(a, b"a"), write(b, b"b", flags=os.RWF_DSYNC), write(d, b"d"), request(FDSYNC, d))
print(len(wait(c, 0)), len(wait(c, 3)), flush=True)
time.sleep(0.25)
submit(c, write(e, b"e"), write(f, b"f", flags=os.RWF_DSYNC))
print(len(wait(c, 0)), flush=True)
wait(c)''')
        self.assertEqual(self.after(script, "show a b d e f", CRASH, disk=SLOW),
                         ["1 3", "1", "[a]", "[b]", "[d]", "[]", "[]"])

    def test_faults_show_in_completions(self):
        script = self.python('''f = create("f"); os.write(f, b"a"); time.sleep(1)
submit(c, request(READ, f, address(b" "), 1), write(f, b"b", offset=8192), request(FSYNC, f))
print(*(result for _, result in wait(c, 3)))''')
        for fault, results in (({"disk": "error", "fails": "reads"}, "-5 1 0"),
                               ({"disk": "full"}, "1 -28 0"),
                               ({"disk": "error", "fails": "syncs"}, "1 1 -5")):
            self.assertEqual(self.after(script, ":", {"at": "500ms", **fault}), [results])

    def test_a_full_context_takes_no_request(self):
        script = self.python('''r = request(FSYNC, create("f"))
print(submit(c, *[r] * 200), submit(c, r), len(wait(c, 8)), submit(c, r))''')
        self.assertEqual(self.after(script, ":"), ["128 EAGAIN 8 1"])
