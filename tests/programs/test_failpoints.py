# SPDX-License-Identifier: Apache-2.0
"""Faults at functions and lines of compiled code, and call stacks."""

import re
import subprocess

import pytest

from code_case import APP, C, LIBRARY, CodeCase, line_of
from test_program_keys import shell

ENTERED = {"when": "code.entered"}
CRASH = {"crash": "n1", "disk": "cached"}


class Languages(CodeCase):
    def check(self, command, source, qualifier=""):
        """`source` is None for a build without lines."""
        self.build(command)
        at_line = {"line": f"{source}:{line_of(source, 'cuts')}"} if source else {"function": "cut"}
        self.assertEqual(self.lines(
            APP, {**ENTERED, "function": qualifier + "flush", "nth": 2, "stall": "n1", "by": "1s"},
            {**ENTERED, **at_line, "pause": "n1", "for": "1s"},
            {"when": "file.synced", "stack": "cut < main", **CRASH}), ["cut"])
        self.assertEqual(self.seconds("code.entered"), [1, 2, 4])
        self.assertEqual(self.seconds("file.synced"), [1, 3, 4, 5])
        self.assertEqual(self.seconds("printed"), [5])
        frames = self.records("crash")[0]["stack"].split(" < ")
        self.assertEqual([re.split("[.:]", f.split()[0])[-1] for f in frames[:4]],
                         ["flush", "cut", "append", "main"])
        place = f" ({source}:{line_of(source, 'syncs')})" if source else ""
        self.assertEqual(frames[0], f"{qualifier}flush{place}")

    def test_c(self):
        for flags in ("", "-O2", "-O1 -static -gdwarf-4"):
            with self.subTest(flags):
                self.check(f"{C} {flags}", "journal.c")

    def test_symbols_without_lines(self):
        self.check("cc journal.c -o app", None)

    def test_a_shared_library(self):
        self.build(LIBRARY)
        self.assertEqual(self.lines(APP, {**ENTERED, "function": "cut", **CRASH}), [])
        self.assertRegex(self.records("crash")[0]["stack"], r"^cut .* < serve \(journal.c:\d+\)$")

    @pytest.mark.ci
    def test_debug_information_in_other_files(self):
        self.check(f"{C} -gz && objcopy --only-keep-debug app app.debug && "
                   "objcopy -S --add-gnu-debuglink app.debug app", "journal.c")
        self.check(f"{C} -gsplit-dwarf", "journal.c")

    @pytest.mark.ci
    def test_musl_which_has_no_frame_information(self):
        for flags in ("", "-O2 -static"):
            self.check(f"musl-gcc -g {flags} journal.c -o app", "journal.c")
            for write in self.records("file.written"):
                self.assertRegex(write["stack"], r"^append \S+ < main \S+$")

    @pytest.mark.ci
    def test_cpp(self):
        self.check("g++ -g -O2 journal.cc -o app", "journal.cc", "store::Log::")
        self.check("clang++-22 -g journal.cc -o app", "journal.cc", "store::Log::")
        self.check("g++ journal.cc -o app", None, "store::Log::")

    @pytest.mark.ci
    def test_stripped_go(self):
        self.check("go build -ldflags=-s -o app journal.go", "journal.go", "main.Log.")
        for name in ("main.cut", "example.com/main.(*Log).cut", "Log.c*"):
            self.assertEqual(self.lines(APP, {**ENTERED, "function": name, **CRASH}), [])
        self.write(APP, {**ENTERED, "function": "os.File.Sync", **CRASH})
        self.assertIn("outside the language's runtime", self.said(2))

    @pytest.mark.ci
    def test_rust(self):
        self.check("rustc -g journal.rs -o app", "journal.rs", "journal::Log::")
        self.check("rustc journal.rs -o app", None, "journal::Log::")


class Failpoints(CodeCase):
    def test_watching_leaves_the_system_calls_alone(self):
        self.build(C)
        self.lines(APP)
        calls = self.records("system_calls")[0]["data"]
        self.write(APP, expect=[{"at": "7s", "event": "code.entered", "function": "flush",
                                 "stack": "cut", "count": 2}])
        self.play(0)
        self.assertEqual(self.records("system_calls")[0]["data"], calls)

    def test_a_function_that_begins_with_a_loop_is_entered_once_for_each_call(self):
        (self.folder / "loop.c").write_text("""volatile int n;
            void drain(void) { while (++n % 5) continue; }
            int main(void) { drain(); drain(); return n != 10; }""")
        self.build("cc -g -O2 -fno-inline -fcf-protection=none loop.c -o app")
        self.lines({**APP, "ready": {"exits": True}},
                   expect=[{"event": "code.entered", "function": "drain", "count": 2}])

    def test_a_window_that_opens_while_the_program_runs(self):
        self.build(C)
        self.lines(APP, {"after": "1500ms", "until": "5500ms", "whenever": "code.entered",
                         "function": "append", **CRASH, "for": "100ms"})
        self.assertEqual(self.seconds("crash"), [2, 3, 4, 5])

    @pytest.mark.ci
    def test_a_place_that_matches_nothing_is_an_error_with_suggestions(self):
        self.build(C)
        blank = line_of("journal.c", "cuts") + 4
        for keys, message in (
                ({"function": "apend"}, "no function matches 'apend'; did you mean append?"),
                ({"function": "cut", "stack": "mian"}, "did you mean main?"),
                ({"line": "jornal.c:12"}, "did you mean journal.c?"),
                ({"line": f"journal.c:{blank}"}, f"try line {blank - 1} or {blank + 2}")):
            self.write(APP, {**ENTERED, **keys, **CRASH, "optional": True})
            self.assertIn(message, self.said(2))
        self.write(APP, {**ENTERED, "function": "compact", **CRASH})
        self.assertIn("never fired", self.said(2))
        self.write(APP, expect=[{"by": "5s", "event": "code.entered", "function": "cutt"}])
        self.assertIn("did you mean cut?", self.said(2))
        self.write(APP, {**ENTERED, "function": "cutt", **CRASH})
        self.assertIn("did you mean cut?", self.muster(2, "fuzz", "x.yaml", "--runs", 3))

    def test_the_summary_says_where_a_crash_has_hit(self):
        self.build(C)
        never_repairs = [{"event": "code.entered", "function": "repair", "count": 0}]
        self.lines(APP, expect=never_repairs)
        for trigger in ({"when": "file.synced"}, {"at": "1100ms"}):  # the latter, during the sync
            self.write(APP, {**trigger, **CRASH, "for": "1s"}, expect=never_repairs,
                       disk={"sync": "200ms"})
            self.assertRegex(self.said(2), r"crashes \(disk: cached\) in flush \(journal.c:\d+\) <")

    def test_bad_keys(self):
        for keys, message in (({}, "either 'function' or 'line'"), ({"line": 7}, "FILE:LINE"),
                              ({"function": "a.c:7"}, "write 'line'"),
                              ({"function": "a < b"}, "needs one name"),
                              ({"function": "a", "stack": "b <"}, "inner < outer"),
                              ({"when": "net.sent", "stack": "a"}, "applies only to file.*")):
            self.write(APP, {**ENTERED, **keys, **CRASH})
            self.assertIn(message, self.said(65))

    def test_a_program_keeps_its_handling_of_sigtrap(self):
        self.build("cc -g trap_states.c -o app")
        native = subprocess.check_output("./app", cwd=self.folder, text=True).splitlines()
        self.write({"run": shell("./app"), "child_crash": "ignore"},
                   {"whenever": "code.entered", "function": "*", "stall": "n1", "by": "1ms"})
        self.play(None)
        self.assertEqual(self.printed(), native)
        self.assertGreater(len(self.records("thread.stalled")), 2 * len(native))
