# SPDX-License-Identifier: Apache-2.0
"""No process, port or file outlives a run, however it ends."""

import os
import signal
import socket

import pytest

from real_case import RealCase, wait_for

pytestmark = [pytest.mark.ci, pytest.mark.realtime]

# It ignores signals, and has a grandchild that has left its process group and lost its parent.
STUBBORN = """
trap '' TERM INT HUP
(setsid sleep 600 & echo $! >>pids)
echo $$ $PPID $(ask INFO server | sed -n 's/^process_id:\\([0-9]*\\).*/\\1/p') >>pids
echo $REDIS_PORT $PORT >ports
echo data >"$TMPDIR/file"
echo ready; touch ready
"""


class ClearingUp(RealCase):
    def assert_nothing_is_left(self):
        pids = (self.folder / "pids").read_text().split()
        self.assertGreaterEqual(len(pids), 3)
        for pid in pids:
            self.assertFalse(os.path.exists(f"/proc/{pid}"), pid)
            self.assertFalse(os.path.exists(f"/dev/shm/faketime_shm_{pid}"), pid)
        for port in (self.folder / "ports").read_text().split():
            with socket.socket() as s:
                self.assertNotEqual(s.connect_ex(("127.0.0.1", int(port))), 0)

    def interrupt(self, send, number, code, config):
        self.write(STUBBORN + "sleep 600", config, duration="10m")
        muster = self.start("run", "x.yaml")
        wait_for((self.folder / "ready").exists)
        send(muster.pid, number)
        output = self.finish(muster, code)
        self.assert_nothing_is_left()
        return output

    def test_kill_9_of_muster(self):
        output = self.interrupt(os.kill, signal.SIGKILL, -9, {"redis": "real"})
        self.assertIn("muster: killed in the middle of a run", output)

    def test_kill_9_of_its_process_group(self):
        output = self.interrupt(os.killpg, signal.SIGKILL, -9, {"speed": 2})
        self.assertIn("muster: killed in the middle of a run", output)

    def test_ctrl_c(self):
        output = self.interrupt(os.killpg, signal.SIGINT, 130, {"redis": "real"})
        self.assertIn("interrupted after 0 of 1 runs", output)
        self.assertNotIn("killed", output)

    def test_a_member_that_ignores_sigterm(self):
        self.write(STUBBORN + "sleep 600", {"stop_timeout": "500ms"},
                   timeline=[{"when": "printed", "stop": "n1"}])
        self.assertIn("n1 ignores SIGTERM: it still runs after its stop_timeout of 500ms",
                      self.play(1))
        self.assert_nothing_is_left()

    def test_a_member_that_floods_its_output(self):
        self.write(STUBBORN + "yes")
        self.assertIn("n1 floods its output", self.play(2))
        self.assert_nothing_is_left()

    def test_expectations_see_all_of_a_long_output(self):
        self.write("seq 15000; sleep 3; seq 5001; sleep 600", duration="12s",
                   expect=[{"during": ["0s", "12s"], "event": "printed", "at_most": 20000}])
        self.assertIn("20001", self.play(2))

    def test_a_flood_without_a_line_end(self):
        self.write(STUBBORN + "yes | tr -d '\\n'")
        self.assertIn("n1 floods its output", self.play(2))
        self.assert_nothing_is_left()
