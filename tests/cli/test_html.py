# SPDX-License-Identifier: Apache-2.0
"""Reports in HTML: which runs are in them, and what is said when one cannot be made."""

import base64
import gzip
import json
import os
import re
import shlex
import subprocess

import pytest

from common import PROGRAMS, TROUBLES, Case


class Html(Case):
    def parts(self, name):
        """The data of a report: its parts by name."""
        found = re.findall(r'<script type="text/plain" id="([^"]+)">([^<]*)</script>\n',
                           self.read(name))
        return {part: gzip.decompress(base64.b64decode(data)).decode() for part, data in found}

    @pytest.mark.ci
    def test_each_cause_has_a_run_whatever_the_process_does(self):
        names = [word + ".yaml" for word in TROUBLES]
        self.run_("run", *names, "--html", "r.html", code=3)
        page = self.read("r.html")
        self.assertEqual(page.count("<!DOCTYPE html>"), 1)
        self.assertTrue(page.endswith("</html>\n"))
        parts = self.parts("r.html")
        report = json.loads(parts["report"])
        self.assertEqual([one["name"] for one in report["suite"]], TROUBLES)
        for cause in report["causes"]:
            run = report["runs"][cause["run"]]
            self.assertEqual(run["scenario"], TROUBLES[cause["scenario"]])
            self.assertIn(run["seed"], cause["seeds"])
        speak = [cause for cause in report["causes"] if TROUBLES[cause["scenario"]] == "speak"]
        self.assertEqual([cause["seeds"] for cause in speak], [[1, 2, 3]])
        run = json.loads(parts[f"run-{speak[0]['run']}"])
        self.assertEqual((run["property"], run["text"]),
                         ("silence", 'n1 spoke <loudly> & "clearly"'))
        records = run["records"]
        lines = parts[f"trace-{speak[0]['run']}"].splitlines()
        self.assertEqual(len(lines), records["all"])
        for name in ("time", "lane", "weight", "cause", "words"):
            self.assertEqual(len(records[name]), records["all"], name)
        self.assertEqual([json.loads(line)["i"] for line in lines],
                         list(range(1, records["all"] + 1)))

    def lua_report(self, script, timeline=""):
        self.write("x.lua", script)
        self.write("x.yaml", "version: 2\nseeds: 1\nduration: 9s\n"
                   f"cluster: {{process: x.lua, nodes: 5}}\ntimeline: [{timeline}]\n")
        self.run_("run", "x.yaml", "--html", "r.html")
        parts = self.parts("r.html")
        return json.loads(parts["run-0"]), list(map(json.loads, parts["states-0"].splitlines()))

    def test_messages_have_types_and_contents(self):
        types = {'"prepare 1"': "prepare", '{n = 1, type = "vote"}': "vote", '{"ack", 2}': "ack",
                 '{kind = "outer", x = {type = "inner"}}': "outer", '"17 4"': None, '"\\0"': None,
                 '[[{"src": "type", "body": {"op": {"type": "no"}, "type": "cas"}}]]': "cas"}
        run, _ = self.lua_report('if me == "n1" then %s end' % " ".join(
            f'send("n2", {message}) sleep(99)' for message in types))
        self.assertEqual([one.get("type") for one in run["messages"]], list(types.values()))
        self.assertIn('n1 sends to n2: {type="vote",n=1}', run["records"]["texts"])
        self.assertNotIn("store", [lane["kind"] for lane in run["lanes"]])

    def test_partitions_are_drawn_while_they_last(self):
        cut = "at: 1s, partition: [[n1], [n2, n3]]"
        for timeline, end in ((f"{{{cut}}}", 8), (f"{{{cut}, for: 1m}}", 8),
                              (f"{{{cut}}}, {{at: 3s, heal: true}}", 3)):
            run, _ = self.lua_report("sleep(8000)", timeline)
            self.assertEqual([(s["what"], s["to"]) for s in run["spans"] if s["from"] == 1e9],
                             [("fault", end * 1e9), ("cut_off", end * 1e9)])

    def test_a_fault_without_a_target_does_not_last(self):
        run, _ = self.lua_report("sleep(8000)", "{at: 1s, for: 2s, pause: leader, optional: true}")
        self.assertEqual([s["to"] for s in run["spans"] if s["what"] == "fault"], [1e9])

    def test_node_states_follow_the_run(self):
        _, states = self.lua_report("local log = {} sleep(5) log[1] = me", "{at: 1s, crash: n1}")
        self.assertEqual([line[2] for line in states if line[1:2] == [0]],
                         ["\nlog={}", '\nlog={"n1"}', None])

    def test_a_closed_pipe_does_not_cut_the_report(self):
        reader, writer = os.pipe()
        os.close(reader)
        subprocess.run([PROGRAMS["trouble"], "run", "calm.yaml", "--html", "r.html"], cwd=self.dir,
                       stdout=writer, check=False)
        os.close(writer)
        self.assertIn("report", self.parts("r.html"))

    def test_traces_become_runs(self):
        self.run_("run", "calm.yaml", "speak.yaml", "--trace-dir", "t", code=1)
        self.run_("report", "t/calm-2.jsonl", "t/speak-1.jsonl")
        runs = json.loads(self.parts("report.html")["report"])["runs"]
        self.assertEqual([(run["scenario"], run["seed"], run["verdict"]) for run in runs],
                         [("calm", 2, "passed"), ("speak", 1, "violated")])
        done = self.run_("report", "t/calm-2.jsonl", "--output", "-")
        self.assertTrue(done.stdout.startswith("<!DOCTYPE html>"))

    def test_a_run_has_the_command_of_the_terminal(self):
        """The same lock under other names and options, from a suite and from its traces."""
        lock = "version: 2\nduration: 10s\ncluster: {process: lock.lua, nodes: 2}\n"
        self.write("lock.yaml", lock + "always: [one_leader]\n")
        self.write("lock.lua", "sleep(99999)\n")
        self.write("other/both.lua", "leading(true) sleep(99999)\n")
        for options in ([], ["--process", "other/both.lua"],
                        ["--process", "other/both.lua", "--with", "a=1,b=2"]):
            code = 1 if options else 2
            done = self.run_("run", "lock.yaml", "--seed", "3", *options, "--html", "r.html",
                             "--trace-dir", "t", program="muster", code=code)
            shown = " ".join(["run lock.yaml --seed 3", *options])
            self.assertIn(f" {shown}\n", done.stdout)
            self.assertEqual(shlex.split(json.loads(self.parts("r.html")["run-0"])["command"]),
                             ["muster", *shown.split()])
            trace = f"t/{os.listdir(self.path('t'))[0]}"
            self.run_("report", trace, program="muster")
            self.assertEqual(json.loads(self.parts("report.html")["run-0"])["command"],
                             "muster " + shown)
            os.remove(self.path(trace))

    def printed(self):
        """The lines that r.html has of its command's output."""
        printed = json.loads(self.parts("r.html")["report"])["printed"]
        texts = [printed["messages"], *printed["scenarios"], printed["summary"]]
        return "".join(texts).splitlines()

    @pytest.mark.ci
    def test_every_command_gives_the_report_its_lines(self):
        self.write("lock.lua", "sleep(5) leading(true) sleep(99999)\n")
        self.write("idle.lua", "sleep(99999)\n")
        for name in ("lock", "idle"):
            self.write(f"{name}.yaml", "version: 2\nseeds: 1..5\nduration: 3s\n"
                       f"cluster: {{process: {name}.lua, nodes: 2}}\nalways: [one_leader]\n"
                       "timeline: [{at: 1s, heal: true}]\n")
        self.write("wrong.yaml", "version: 2\ndurration: 3s\n")
        for words in ("run lock.yaml idle.yaml wrong.yaml --coverage c.json --stats",
                      "run idle.yaml --with a=1 --with a=2", "fuzz lock.yaml --runs 3",
                      "fuzz idle.yaml --runs 3", "explore lock.yaml", "explore idle.yaml",
                      "test --seeds 1..2 -- true", "test --seeds 1..2 -- false"):
            command, *rest = words.split()
            done = subprocess.run([PROGRAMS["muster"], command, "--html", "r.html", *rest],
                                  cwd=self.dir, capture_output=True, text=True, check=False)
            said = (done.stdout + done.stderr).replace(PROGRAMS["muster"], "muster")
            lines = [line for line in said.splitlines() if not re.match(r"[\d.]+ s: ", line)]
            self.assertGreater(len(lines), 1, words)
            self.assertCountEqual(self.printed(), lines, words)

    def test_a_quiet_command_has_a_full_report(self):
        done = self.run_("run", "calm.yaml", "--quiet", "--html", "r.html")
        self.assertEqual(done.stdout, "")
        self.assertRegex("\n".join(self.printed()), r"passed +calm(.|\n)*1 passed, 0 failed")

    def test_paths_of_the_machine_stay_out(self):
        self.run_("run", self.path("calm.yaml"), self.path("speak.yaml"), "--html", "r.html",
                  code=1)
        for name, text in self.parts("r.html").items():
            self.assertNotIn(self.dir.strip("/"), text, name)

    def test_so_do_those_with_blanks_and_letters_beyond_ascii(self):
        for folder in ("jos\u00e9", "jos\u00e9 \U0001f600"):
            self.write(f"{folder}/th\u00e9.yaml", self.read("speak.yaml"))
            self.run_("run", self.path(f"{folder}/th\u00e9.yaml"), "--html", "r.html", code=1)
            parts = self.parts("r.html")
            self.assertIn(f"{folder}/th\u00e9.yaml", json.loads(parts["run-0"])["command"])
            for name, text in parts.items():
                self.assertNotIn(self.dir.strip("/"), text, name)

    def test_what_cannot_be_read_or_written_is_told(self):
        self.assertIn("no trace given", self.run_("report", code=64).stderr)
        self.assertIn("calm.yaml", self.run_("report", "calm.yaml", code=65).stderr)
        self.assertIn("none.jsonl", self.run_("report", "none.jsonl", code=74).stderr)
        self.assertFalse(os.path.exists(self.path("report.html")))
        self.run_("run", "calm.yaml", "--trace-dir", "t")
        done = self.run_("report", "t/calm-1.jsonl", "-o", "t", code=74)
        self.assertIn("cannot write 't': Is a directory", done.stderr)
        done = self.run_("run", "calm.yaml", "--html", "t", code=74)
        self.assertIn("cannot write 't': Is a directory", done.stderr)
        self.run_("report", "none.jsonl", "t/calm-1.jsonl", code=74)
        self.assertEqual(len(json.loads(self.parts("report.html")["report"])["runs"]), 1)
