# SPDX-License-Identifier: Apache-2.0
"""The option --code-coverage."""

import json
import os
import re
import shutil
import subprocess

import pytest

from build_directory import SYSTEM_PYTHON
from code_case import APP, C, LIBRARY, CodeCase, line_of
from image_case import IMAGE_LOADER, saved, tar, tiny_layer
from test_program_keys import shell

COVER = ("--code-coverage", "out")
# The second incarnation does not last until a cut, and neither ends by itself.
CRASHES = ({"at": "3500ms", "crash": "n1", "disk": "cached", "for": "1s"},
           {"at": "6s", "crash": "n1"})
EXPECTED = {"cut": "no_fault", "repair": "after_fault", "compact": None}


class CoverageCase(CodeCase):
    def reached(self, path="out/lcov.info"):
        """For each file, line and function: the first test name with a hit, or None."""
        files = {}
        for test, name, body in re.findall(r"(?s)TN:(\w+)\nSF:(.*?)\n(.*?)end_of_record",
                                           (self.folder / path).read_text()):
            items = files.setdefault(name.removeprefix(f"{self.folder}/"), {})
            for key, first, second in re.findall(r"(?m)^(DA|FNDA):(\d+),(.*)", body):
                item, count = (int(first), second) if key == "DA" else (
                    re.split("[.:]", second)[-1], first)
                items[item] = items.get(item) or (test if int(count) else None)
        return files

    def assert_journal(self, source):
        files = self.reached()
        self.assertEqual([name for name in files if "-packages/" not in name], [source])
        self.assertEqual({name: files[source][name] for name in EXPECTED}, EXPECTED)
        self.assertEqual({name: files[source][line_of(source, name + "s")] for name in EXPECTED},
                         EXPECTED)

    def assert_same_run(self, code=0):
        trace = self.folder / "traces/x-1.jsonl"
        self.play(code)
        plain = trace.read_text()
        self.play(code, *COVER)
        self.assertEqual(trace.read_text(), plain)


class CompiledCode(CoverageCase):
    def check(self, command, source, config=APP):
        if command:
            self.build(command)
        self.write(config, *CRASHES)
        self.assert_same_run()
        self.assert_journal(source)

    def test_c_and_a_library(self):
        self.check(C + " -O2", "journal.c")
        self.check(LIBRARY, "journal.c")

    def test_a_stub_of_the_c_library_is_left_out(self):
        (self.folder / "stub.c").write_text("void stub(void) {}")
        self.build("cc -g -shared stub.c -o libutil.so.1")
        self.check(C + " -Wl,--no-as-needed ./libutil.so.1", "journal.c")

    def test_a_library_that_is_installed_with_python_is_left_out(self):
        (self.folder / "lib/python3.15/lib-dynload").mkdir(parents=True)
        (self.folder / "packer.c").write_text("void pack(void) {}")
        self.build("cc -g -shared packer.c -o lib/libbz2.so.1")
        self.check(C + " -Wl,--no-as-needed ./lib/libbz2.so.1", "journal.c")

    @pytest.mark.ci
    def test_an_image_that_was_built_in_another_directory(self):
        self.build(f"{C} -ffile-prefix-map={self.folder}=/build/src "
                   f"-Wl,--dynamic-linker={IMAGE_LOADER}")
        image = saved(tiny_layer(), tar({"app": self.folder / "app"}))
        (self.folder / "app.tar").write_bytes(image)
        self.check(None, "journal.c", {"image": "./app.tar", "run": ["/app"]})

    @pytest.mark.ci
    def test_other_languages_without_their_runtimes(self):
        self.check("go build -ldflags=-s -o app journal.go", "journal.go")
        self.check("g++ -g journal.cc -o app", "journal.cc")
        self.check("rustc -g -O journal.rs -o app", "journal.rs")

    @pytest.mark.ci
    def test_line_tables_without_descriptions_of_functions(self):
        self.check("clang-22 -gline-tables-only journal.c -o app", "journal.c")

    def test_functions_without_lines(self):
        self.build("cc journal.c -o app")
        self.write(APP, *CRASHES)
        self.assertIn("built with -g", self.said(0, *COVER))
        self.assertLessEqual(EXPECTED.items(), self.reached()["app"].items())

    def test_it_shares_breakpoints_with_failpoints_and_stalls(self):
        self.build("cc -g trap_states.c -o app")
        self.write({"run": shell("./app"), "child_crash": "ignore"},
                   {"at": "0s", "stall": "n1", "places": 99, "by": "1ms"},
                   {"when": "code.entered", "function": "report", "nth": 9, "pause": "n1",
                    "for": "1s"})
        self.environment["MUSTER_WATCHDOG_RATE"] = "100"
        self.assert_same_run()
        self.assertTrue(self.records("thread.stalled"))
        self.assertEqual(self.printed(),
                         subprocess.check_output("./app", cwd=self.folder, text=True).splitlines())

    @pytest.mark.ci
    def test_gcov_agrees_and_genhtml_reads_it(self):
        self.build("cc -g --coverage -D_exit=exit trap_states.c -o counted && ./counted >log && "
                   "gcov -jt counted-trap_states >gcov.json && cc -g trap_states.c -o app")
        self.write({"run": shell("./app"), "child_crash": "ignore"})
        self.play(0, *COVER)
        ours = self.reached()["trap_states.c"]
        lines = json.loads((self.folder / "gcov.json").read_text())["files"][0]["lines"]
        lines = [line for line in lines if line["line_number"] in ours]
        self.assertGreater(len(lines), 30)
        for line in lines:
            self.assertEqual(bool(ours[line["line_number"]]), line["count"] > 0, line)
        self.check(C, "journal.c")
        self.assertIn("(5 of 6 functions)", subprocess.check_output(
            "genhtml out/lcov.info -o html", shell=True, cwd=self.folder, text=True))


class Scripts(CoverageCase):
    def test_python(self):
        self.build("mkdir own && echo 'print(77)' >own/sitecustomize.py")
        self.write({"run": [SYSTEM_PYTHON, "threaded_journal.py"]}, *CRASHES)
        self.play(0, *COVER)
        self.assert_journal("threaded_journal.py")
        self.write({"run": shell(f"PYTHONPATH=own {SYSTEM_PYTHON} -c pass")})
        self.play(0, *COVER)
        self.assertEqual(self.printed(), ["77"])

    @pytest.mark.ci
    def test_node(self):
        self.build("node -v")
        self.write({"run": ["node", "journal.js"]}, *CRASHES)
        self.assertIn("pass --code-coverage again", self.said(0, *COVER))
        self.assert_journal("journal.js")
        lines = self.reached()["journal.js"]
        self.assertEqual([lines[line_of("journal.js", word)] for word in ("resumed", "unreached")],
                         ["no_fault", None])
        self.muster(0, "replay", "traces/x-1.jsonl", *COVER)

    def cover_script(self, interpreter, name, text):
        (self.folder / name).write_text(text)
        self.write({"run": [interpreter, name], "ready": {"exits": True}})
        return self.said(0, *COVER)

    def test_annotations_are_not_unreached_code(self):
        """They are functions from Python 3.14 on."""
        self.cover_script(shutil.which("python3.14") or SYSTEM_PYTHON, "p.py",
                          "def add(\n    a: int,\n) -> int:\n    return a\nadd(1)\n")
        self.assertEqual(set(self.reached()["p.py"].values()), {"no_fault"})

    @pytest.mark.ci
    def test_typescript(self):
        self.build("node -v")
        if subprocess.check_output(["node", "-p", "process.features.typescript"]) != b"strip\n":
            self.skipTest("not applicable: this Node does not run TypeScript")
        for name in "app.ts", "app.mts":
            self.cover_script("node", name, "type N = 'é';\nfunction f(a: N) {\n  if (a)\n"
                                            "    return 1;\n  return 2;\n}\nf('é');\n")
            lines = self.reached()[name]
            self.assertEqual((1 in lines, lines[4], lines[5]), (False, "no_fault", None))

    @pytest.mark.ci
    def test_transformed_code_is_named(self):
        self.build("node -v && echo 'let a: number' >lib.ts")
        said = self.cover_script("node", "main.js", "require.extensions['.ts'] = (m, file) => "
                                 "m._compile('exports.f = () => 1', file); require('./lib.ts')")
        self.assertRegex(said, r"no coverage of '.*lib\.ts'")
        self.assertEqual({"main.js", "lib.ts"} & set(self.reached()), {"main.js"})


class Commands(CoverageCase):
    @pytest.mark.ci
    def test_explore(self):
        self.build(C)
        self.write(APP, duration="4s")
        self.muster(None, "explore", "x.yaml", "--jobs", 1, *COVER)
        self.assert_journal("journal.c")

    @pytest.mark.ci
    def test_shards_add_up_and_snapshots_match(self):
        self.build(C)
        self.environment["MUSTER_SNAPSHOTS"] = "check"
        for shard, fault in (("1/2", "crash"), ("2/2", "pause")):
            self.write(APP, {"when": "code.entered", "function": "flush", "stall": "n1", "by": "1s"}
                       if fault == "pause" else {"at": "9s", "crash": "n1"},
                       fuzz={"from": "1500ms", "faults": [fault]})
            output = self.muster(0, "fuzz", "x.yaml", "--runs", 16, "--shard", shard, *COVER)
            self.assertRegex(output, r"([1-9]\d*) runs started from a snapshot; \1 match")
        self.assert_journal("journal.c")

    def test_many_functions_are_read_in_linear_time(self):
        numbers = range(1, 100000)
        (self.folder / "a.info").write_text("".join([
            "SF:a.c\n", *(f"FN:{i},f{i}\n" for i in numbers),
            *(f"FNDA:1,f{i}\n" for i in numbers), "end_of_record\n"]))
        before = os.times().children_user
        self.muster(0, "report", "a.info")
        self.assertLess(os.times().children_user - before, 5)

    def test_bad_input(self):
        self.write({})
        self.assertIn("no lines to cover", self.said(0, *COVER))
        self.assertIn("cannot write coverage", self.said(74, "--code-coverage", "x.yaml"))
        info = self.folder / "a.info"
        info.write_bytes(b"\xef\xbb\xbfSF:a.c\r\nDA:1,1\r\nend_of_record\r\n")
        self.muster(0, "report", info, "out/lcov.info")
        self.assertIn('id="code"', (self.folder / "report.html").read_text())
        for text in ("SF:a.c\nDA:x\n", "SF:a.c\n"):
            info.write_text(text)
            self.assertIn("a.info:2: this is not valid", self.muster(65, "report", info))
