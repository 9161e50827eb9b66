# SPDX-License-Identifier: Apache-2.0
"""`collect` mounts, and the recipes of docs/reference/coverage.md."""

import os
import re
import subprocess

import pytest

from real_case import ROOT, RealCase
from test_virtual_time import SERVER, VirtualCase

MOUNT = {"mounts": {"/saved": {"collect": True}}}
GUIDE = (ROOT / "docs/reference/coverage.md").read_text()


class Collect(VirtualCase):
    def write_stop(self, on_stop, config=None, first="", **keys):
        self.write(f"{first}\ntrap '{on_stop}; exit' TERM; while :; do sleep 1; done",
                   {**MOUNT, **(config or {})}, version=2, duration="4500ms", **keys)

    def collect(self, code, *words):
        self.output = self.play(code, "--collect", "out", *words)
        out = self.folder / "out"
        return {str(p.relative_to(out)): p.read_text() for p in out.rglob("*") if p.is_file()}

    @pytest.mark.ci
    def test_each_seed_and_node_is_saved_once_and_the_run_is_unchanged(self):
        self.write_stop("echo job 1; echo $MUSTER_SEED $MUSTER_NODE >>/saved/f", nodes=2)
        self.assertEqual(self.collect(0, "--seeds", "1..2", "--jobs", 2, "--strict"),
                         {f"x-{s}/{n}/saved/f": f"{s} {n}\n" for s in "12" for n in ("n1", "n2")})
        self.muster(0, "run", "x.yaml", "--trace-dir", "plain")
        self.muster(0, "diff", "traces/x-1.jsonl", "plain/x-1.jsonl")

    def test_files_survive_disk_faults_and_have_no_events(self):
        self.write_stop("echo stop >>/saved/f", first="echo start >>/saved/f", timeline=[
            {"at": "500ms", "disk": "read_only", "on": "n1"},
            {"at": "1s", "crash": "n1", "for": "100ms"},
            {"at": "2s", "crash": "n1", "for": "100ms", "disk": "lost"},
            {"at": "3s", "crash": "n1"}])
        self.assertEqual(self.collect(0), {"x-1/n1/saved/f": "start\n" * 3})
        self.assertEqual(self.records("file.written"), [])

    def test_a_paused_and_isolated_node_reaches_its_servers_while_it_stops(self):
        self.write_stop(
            'connect; ask BLPOP list 1; a=$reply; connect db; receive; echo "$a $reply" >/saved/f',
            cluster={"groups": {"db": {"run": SERVER}}},
            timeline=[{"at": "1s", "pause": "n1"}, {"at": "1s", "dns": "fail"},
                      {"at": "1s", "partition": [["n1"], ["db"]]}])
        self.assertEqual(self.collect(0), {"x-1/n1/saved/f": "*-1 hello\n"})

    def test_a_failed_run_is_collected_and_keeps_its_failure(self):
        self.write_stop("connect; ask PING; echo $reply >/saved/f", nodes=2,
                        first="[ $MUSTER_NODE = n1 ] || { sleep 2; exit 9; }")
        self.assertEqual(self.collect(1), {"x-1/n1/saved/f": "+PONG\n"})
        self.assertIn("n2 exited with status 9", self.output)

    def test_a_child_may_outlive_its_parent(self):
        self.write_stop("( { sleep 3; echo late >/saved/f; } & )")
        self.assertEqual(self.collect(0, "--strict"), {"x-1/n1/saved/f": "late\n"})

    def test_missing_files_cause_warnings(self):
        for i, (on_stop, text) in enumerate([(":", "n1 left no files"), ("idle", "n1 was killed"),
                                             ("kill -SEGV $$", "n1 crashed")]):
            self.write_stop(on_stop)
            self.assertIn(text, self.play(2, "--strict", "--collect", f"out{i}"))

    def test_a_failed_copy_fails_the_run(self):
        self.write_stop("echo >/saved/f; rmdir /host/out",
                        {"mounts": {**MOUNT["mounts"], "/host": {"host": "h", "writable": True}}})
        (self.folder / "h").mkdir()
        self.assertIn("cannot save", self.play(74, "--collect", "h/out"))

    def test_bad_input(self):
        self.write_stop(":")
        for path in ".", "x.yaml", "missing/out":
            self.assertIn("new or empty directory", self.play(74, "--collect", path))
        for mount in {"collect": False}, {"collect": True, "volume": "v"}:
            self.write_stop(":", {"mounts": {"/saved": mount}})
            self.assertIn("exactly one of", self.play(65))
        self.write("idle")
        self.assertIn("nothing to collect", self.play(64, "--collect", "out"))
        self.assertFalse((self.folder / "out").exists())


@pytest.mark.tooling
class Recipe(RealCase):
    """Each program has a function for each of two scenarios, and one that neither calls."""
    tools = "/usr/bin"

    def follow(self, heading, files, run="[./app]"):
        scenario = re.search("(?s)```yaml\n(.*?)```", GUIDE)[1].replace("[./app]", run)
        files |= {f"{name}.yaml": f"{scenario}      MODE: {name}\n" for name in "ab"}
        for name, text in files.items():
            (self.folder / name).write_text(text)
        self.recipe = re.search(f"(?s)## {heading}.*?```sh\n(.*?)```", GUIDE)[1]
        return self.shell(self.recipe)

    def shell(self, script):
        path = f"{os.path.dirname(self.program)}:{self.tools}:/usr/bin:/bin"
        done = subprocess.run(["sh", "-ec", script], cwd=self.folder, text=True,
                              capture_output=True, env={**self.environment, "PATH": path})
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        return done.stdout


class Gcov(Recipe):
    def test_a_suite_and_a_corpus(self):
        report = self.follow("C and", {"app.c": """#include <signal.h>
#include <stdlib.h>
#include <unistd.h>
void a(void) {}
void b(void) {}
void restarted(void) {}
void stop(int number) {}
int main(void) {
    signal(SIGTERM, stop);
    if (*getenv("MODE") == 'a') a(); else b();
    if (symlink("x", "/tmp/started")) restarted();
    sync();
    pause();
}"""})
        self.assertRegex(report, r"(?m)^app.c .*% +6$")
        self.muster(0, "fuzz", "a.yaml", "--runs", 12, "--corpus", "corpus", "--jobs", 1)
        self.assertRegex(self.shell(self.recipe.replace("*.yaml", "corpus")), r"(?m)^app.c .*% +5$")


class Python(Recipe):
    def test_a_suite(self):
        program = "".join(f"def {name}():\n    print()\n" for name in "abc")
        program += "import os, time\nglobals()[os.environ['MODE']]()\ntime.sleep(99)\n"
        keys = re.search("`run: (.*?)`.*`(stop_signal.*?)`", GUIDE).groups()
        report = self.follow("Python", {"app.py": program}, "\n    ".join(keys))
        self.assertRegex(report, r"(?m)^app.py .*% +6$")


class Go(Recipe):
    tools = os.environ.get("CURRENT_RUNTIMES", "/usr") + "/bin"

    def test_a_suite(self):
        if not re.search(r"go1\.[2-9]\d", self.shell("go version || true")):
            self.skipTest("needs Go 1.20")
        report = self.follow("Go", {"go.mod": "module app\ngo 1.20\n", "app.go": """package main
import ("os"; "os/signal"; "syscall")
func a() { println() }
func b() { println() }
func c() { println() }
func main() {
    stop := make(chan os.Signal, 1)
    signal.Notify(stop, syscall.SIGTERM)
    if os.Getenv("MODE") == "a" { a() } else { b() }
    <-stop
}"""})
        self.assertEqual(re.findall(r"\s([abc])\s+(\d+)", report),
                         [("a", "100"), ("b", "100"), ("c", "0")])
