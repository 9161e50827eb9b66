# SPDX-License-Identifier: Apache-2.0
"""The verb `stall`."""

import pytest

from test_program_keys import KeysCase, shell

# Makes each kind of call once at 2 s, and prints its name afterwards.
CALLS = {"run": ["perl", "-e", r"""$| = 1; chdir $ENV{MUSTER_STATE}; socketpair A, B, 1, 1, 0;
sleep 2; open F, "+>a"; print "create\n"; syswrite F, "x"; print "write\n";
syscall 74, fileno F; print "sync\n"; sysseek F, 0, 0; sysread F, $_, 1; print "read\n";
rename "a", "b"; print "rename\n"; unlink "b"; print "remove\n";
syswrite A, "x"; print "send\n"; sysread B, $_, 1; print "receive\n"; sleep 99"""]}
NAMES = "create write sync read rename remove send receive".split()
STALL = {"at": "1s", "stall": "n1", "by": "3s"}


class Stalls(KeysCase):
    @pytest.mark.ci
    def test_each_kind_of_call(self):
        for i, call in enumerate(NAMES):
            for point in ("before", "after"):
                with self.subTest(call=call, point=point):
                    self.assertEqual(self.lines(CALLS, {**STALL, "call": call, "point": point}),
                                     NAMES)
                    self.assertEqual(self.seconds("printed"), [2] * i + [5] * (len(NAMES) - i))
                    self.assertEqual(self.seconds("thread.resumed"), [5])

    def test_the_variants_of_a_call(self):
        for call, code in (("write", "truncate F, 1"), ("create", "link 'a', 'b'"),
                           ("create", "mkdir 'b'"), ("remove", "rmdir 'd'")):
            with self.subTest(code):
                script = ("chdir $ENV{MUSTER_STATE}; open F, '>a'; mkdir 'd'; sleep 2; "
                          f"{code}; sleep 99")
                self.lines({"run": ["perl", "-e", script]}, {**STALL, "call": call})
                self.assertEqual(self.seconds("thread.resumed"), [5])

    def test_the_point_decides_when_the_call_takes_effect(self):
        for point, file, root, second in (("before", "a", "private", 5),
                                          ("after", "b", "shared", 2)):
            self.lines({**CALLS, "root": root},
                       {**STALL, "call": "rename", "point": point, "file": file})
            self.assertEqual(self.seconds("file.renamed"), [second])
            self.assertRegex(self.records("thread.stalled")[0]["data"], f"^{point} rename /.*/b$")

    def test_a_stall_that_never_strikes_warns_and_changes_nothing(self):
        self.lines(CALLS)
        times = [r["t"] for r in self.records("printed")]
        self.write(CALLS, *({**STALL, "call": call, "file": "other"} for call in NAMES[:6]))
        self.assertIn("no thread made such", " ".join(self.play(0).split()))
        self.assertEqual([r["t"] for r in self.records("printed")], times)

    def test_only_the_thread_of_the_event_waits(self):
        config = {"run": shell("(sleep 1; : >/tmp/a; echo stalled) & sleep 2; echo other")}
        self.assertEqual(self.lines(config, {"when": "file.created", "stall": "n1", "for": "4s"}),
                         ["other", "stalled"])
        self.assertEqual(self.seconds("printed"), [2, 5])

    def test_another_thread_that_calls_first_does_not_wait(self):
        script = r"""$| = 1; $SIG{USR1} = sub { $done = 1 };
if (fork) { sleep 1; mkdir "/tmp/a"; 1 until $done; print "stalled\n" }
else { select undef, undef, undef, 1.002; print "other\n"; kill USR1, getppid } sleep 99"""
        self.lines({"run": ["perl", "-e", script]},
                   {"when": "file.created", "stall": "n1", "by": "20ms"})
        self.assertLess(self.records("printed")[0]["t"], self.records("thread.stalled")[0]["t"])

    def test_stalls_repeat_until_for_ends(self):
        self.lines({"run": shell("sleep 1; for f in a b c d; do : >/tmp/$f; done")},
                   {**STALL, "call": "create", "by": "2s", "for": "5s"})
        self.assertEqual(self.seconds("file.created"), [3, 5, 6, 6])

    def test_a_crash_ends_the_stall(self):
        self.lines(CALLS, {**STALL, "by": "1h"}, {"at": "3s", "crash": "n1", "for": "1s"})
        self.assertEqual(self.seconds("printed"), [6] * len(NAMES))

    def test_a_stall_does_not_count_against_the_stop_timeout(self):
        config = {"run": ["sh", "-c", "trap ': >/tmp/a; exit' TERM; sleep 99 & wait"],
                  "stop_timeout": "1s"}
        self.lines(config, {**STALL, "call": "create"}, {"at": "2s", "stop": "n1"})
        self.assertEqual(self.seconds("stopped"), [5])

    def test_a_stalled_leader_must_give_up_when_it_continues(self):
        def config(afterwards):
            return {"run": shell("if [ $MUSTER_NODE = n1 ]; then echo won; sleep 2; : >/tmp/a; "
                                 f"{afterwards}; else sleep 3; echo won; fi"),
                    "leads": {"output": "won", "until": "lost"}}
        stall = {**STALL, "call": "create"}
        self.lines(config("echo lost"), stall, nodes=2)
        output = " ".join(self.failure(config("true"), stall, nodes=2).split())
        self.assertIn("n1 wakes up and goes on leading", output)
        self.assertIn("n1 has a stalled thread", output)

    def test_bad_input_is_rejected(self):
        for config, keys, message in (({}, {"by": None}, "needs 'by' or 'for'"),
                                      ({}, {"point": "after"}, "needs 'call'"),
                                      ({}, {"call": "send", "file": "a"}, "a 'call' on files"),
                                      ({}, {"call": "read", "file": []}, "needs one value"),
                                      ({}, {"call": "raed"}, "read"),
                                      ({"time": "real"}, {}, "in virtual time")):
            self.assertIn(message, self.error(config, {**STALL, **keys}))
