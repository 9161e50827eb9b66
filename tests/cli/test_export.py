# SPDX-License-Identifier: Apache-2.0
"""Traces in the forms of other tools: what those make of them."""

import json
import os
import re
import shutil
import subprocess
from collections import defaultdict

import pytest

from common import Case

LOCK = """version: 2
name: lock
duration: 60s
cluster:
  process: lua
  nodes: 3
  script: |
    while true do
      if redis("SET", "lock", me, "NX", "PX", 30000) == "OK" then
        leading(true)
        while sleep(9000) and redis("PEXPIRE", "lock", 30000) == 1 do end
        leading(false)
      end
      sleep(1000)
    end
store: {persistence: none}
timeline:
  - {at: 5s, pause: n1, for: 2s}
  - {at: 20s, store: restart}
always: [one_leader]
"""


class Export(Case):
    def setUp(self):
        super().setUp()
        self.write("lock.yaml", LOCK)
        self.run_("run", "lock.yaml", "--seed", "1", "--trace-dir", ".", code=1, program="muster")
        self.write("own.yaml", "version: 2\nduration: 60s\ntimeline:\n  - {at: 30s, crash: leader, "
                   "for: 5s}\n  - {at: 40s, partition: [[n1], [n2, n3]], for: 5s}\n")
        self.run_("run", "own.yaml", "--seed", "1", "--trace-dir", ".", program="muster")

    def export(self, *words, code=0):
        return self.run_("export", *words, code=code, program="muster")

    def records(self, name):
        return [json.loads(line) for line in self.read(name).splitlines()[1:-1]]

    # ---- Wireshark ----

    def packets(self, name, display, *fields):
        if not shutil.which("tshark"):
            self.skipTest("no tshark here")
        words = [word for field in fields for word in ("-e", field)]
        done = subprocess.run(
            ["tshark", "-r", self.path(name), "-d", "tcp.port==6379,resp", "-o",
             "tcp.check_checksum:TRUE", "-o", "ip.check_checksum:TRUE", "-Y", display, "-T",
             "fields", *words], text=True, capture_output=True, check=True, env={
                 **os.environ, "HOME": self.dir})
        return [line.split("\t") for line in done.stdout.splitlines()]

    @pytest.mark.ci
    def test_wireshark_reads_the_commands_of_redis(self):
        for name in ("lock", "own"):
            self.export(f"{name}-1.jsonl", "-o", "x.pcapng")
            sent = [record["data"] for record in self.records(f"{name}-1.jsonl")
                    if record["k"] == "out.request" and "data" in record]
            found = self.packets("x.pcapng", "resp && tcp.dstport==6379", "resp.bulk_string.value")
            self.assertGreater(len(sent), 30)
            self.assertEqual([bytes.fromhex(line[0].split(",")[0]).decode() for line in found],
                             [words[0] for words in sent])
            self.assertEqual([line[0].count(",") + 1 for line in found],
                             [len([word for word in words if word]) for words in sent])

    @pytest.mark.ci
    def test_the_packets_are_sound(self):
        for name in ("lock", "own"):
            self.export(f"{name}-1.jsonl", "-o", "x.pcapng")
            self.assertEqual(self.packets(
                "x.pcapng", "tcp.checksum.status==0 || ip.checksum.status==0 || _ws.malformed || "
                "tcp.analysis.flags || _ws.expert.severity==error", "frame.number"), [])
        replies = [record for record in self.records("own-1.jsonl") if record["k"] in (
            "in.reply", "in.push") and record.get("endpoint", 0) == 0 and "data" in record]
        self.assertEqual(len(self.packets("x.pcapng", "resp && tcp.srcport==6379",
                                          "frame.number")), len(replies))
        comments = self.packets("x.pcapng", "resp", "frame.comment", "frame.time_relative")
        times = {record["i"]: record["t"] for record in self.records("own-1.jsonl")}
        for comment, time in comments:
            self.assertAlmostEqual(float(time), times[int(comment.split()[1])] / 1e9, 8)

    @pytest.mark.ci
    def test_a_reset_ends_connections_and_new_ones_open(self):
        self.export("lock-1.jsonl", "-o", "x.pcapng")
        self.assertEqual(len(self.packets("x.pcapng", "tcp.flags.reset==1", "frame.number")), 3)
        # The two followers connect again; then one of them leads, too, and the run is over.
        self.assertEqual(len(self.packets("x.pcapng", "tcp.flags==2", "frame.number")), 3 + 2)

    # ---- Perfetto ----

    def events(self, *words):
        self.export(*words, "-o", "x.json")
        return json.loads(self.read("x.json"))["traceEvents"]

    def test_perfetto_gets_slices_that_do_not_overlap_and_arrows_between_them(self):
        for name in ("lock", "own"):
            tracks = defaultdict(list)
            arrows = defaultdict(list)
            for event in self.events(f"{name}-1.jsonl"):
                track = event["pid"], event["tid"]
                if event["ph"] == "X":
                    self.assertGreater(event["dur"], 0, event)
                    tracks[track].append((round(event["ts"] * 1000),
                                          round((event["ts"] + event["dur"]) * 1000)))
                elif event["ph"] in "stf":
                    arrows[event["id"]].append((event["ph"], round(event["ts"] * 1000), track))
            for slices in tracks.values():
                for one, after in zip(slices, slices[1:]):
                    self.assertLessEqual(one[1], after[0])
            self.assertGreater(len(arrows), 30)
            for ends in arrows.values():
                self.assertEqual(ends[0][0], "s")
                for _, time, track in ends:
                    self.assertIn(time, {one[0] for one in tracks[track]})

    def spans(self, name):
        """The spans of a run: lane, track, words, and from when until when."""
        events = self.events(name)
        names = {(event["name"], event["pid"], event["tid"]): event["args"]["name"]
                 for event in events if event["ph"] == "M" and "name" in event["args"]}
        return [(names["process_name", event["pid"], 0],
                 names["thread_name", event["pid"], event["tid"]], event["name"],
                 round(event["ts"] / 1e6, 3), round((event["ts"] + event["dur"]) / 1e6, 3))
                for event in events if event["ph"] == "X"]

    def test_perfetto_gets_who_led_and_who_was_away(self):
        spans = self.spans("lock-1.jsonl")
        self.assertIn(("n1", "paused", 5, 7), [(s[0], s[1], s[3], s[4]) for s in spans])
        self.assertEqual(len({s[0] for s in spans if s[1] == "leads"}), 2)
        self.assertIn(("Faults", "fault", "the store restarts", 20, 20), spans)

    def test_a_paused_leader_leads_until_its_lease_ends(self):
        self.write("stuck.yaml", "version: 2\nduration: 90s\ntimeline:\n"
                                 "  - {at: 30s, pause: leader, for: 40s}\n")
        self.run_("run", "stuck.yaml", "--seed", "1", "--trace-dir", ".", program="muster")
        spans = self.spans("stuck-1.jsonl")
        paused = next(span[0] for span in spans if span[1] == "paused")
        end = next(span[4] for span in spans if span[:2] == (paused, "leads"))
        self.assertTrue(30 < end < 45.1, end)

    # ---- Mermaid ----

    def test_mermaid_shows_what_led_to_two_leaders(self):
        text = self.export("lock-1.jsonl", "--mermaid").stdout
        self.assertEqual(text.splitlines()[0], "sequenceDiagram")
        self.assertIn("lock.yaml, seed 1: violated\n", text)
        steps = re.findall(r"(?m)^    (\S+|Note over \S+): (\d+\.\d{3}) s  (.*)$", text)
        self.assertLess(len(steps), 15)
        notes = [step[2] for step in steps if step[0].startswith("Note")]
        self.assertRegex(" / ".join(notes), r"^n\d leads / .*the store restarts / n\d leads$")
        self.assertRegex(text, r"%% .* Then n\d began to lead, but n\d had not stepped down")
        self.assertRegex(text, r"m\d->>redis: \d+\.\d+ s  SET lock n\d NX PX 30000\n"
                               r"    redis-->>m\d: ")
        for line in text.splitlines()[1:]:
            self.assertRegex(line, r"^    (%% |participant \S+ as |Note over \S+: |"
                                   r"\w+(->>|-->>|-x)\w+: )")

    def unmet_diagram(self, more, *words):
        self.write("x.yaml", "version: 2\nduration: 60s\n" + more)
        self.run_("run", "x.yaml", "--seed", "1", "--trace-dir", ".", code=2, program="muster")
        return self.export("x-1.jsonl", "--mermaid", *words).stdout

    def test_mermaid_tells_disk_faults_in_words_and_once(self):
        text = self.unmet_diagram("timeline: [{at: 2s, disk: full, of: n1, for: 1s},"
                                  " {at: 4s, disk: dump, of: n2}]\n"
                                  "expect: [{by: 5s, leader: any}]\n", "--from", "2s")
        self.assertEqual(re.findall(r"(\d)\.000 s  (the disk of .*)", text),
                         [("2", "the disk of n1 is full"), ("3", "the disk of n1 works again"),
                          ("4", "the disk of n2 is copied, as for a backup")])

    def test_mermaid_of_an_unmet_run_has_participants_and_ends_with_the_reason(self):
        late = "expect: [{by: 5s, leader: any}]\n"
        for more, names, reason in (
                ("timeline: [{at: 2s, disk: full, of: n2}, {at: 3s, store: crash}]\n" + late,
                 ["n2", "Redis"], "expected {by: 5s, leader: any}"),
                ("timeline: [{at: 2s, partition: [[n1], [n2, n3]]}]\n" + late,
                 ["n1", "n2", "n3"], "expected {by: 5s, leader: any}"),
                ("timeline: [{at: 5s, crash: leader}]\n", ["n1", "n2", "n3"], "nobody leads")):
            text = self.unmet_diagram(more)
            declared = dict(re.findall(r"participant (\w+) as (\w+)", text))
            self.assertEqual(list(declared.values()), names)
            self.assertLessEqual(set(",".join(re.findall(r"Note over (\S+):", text)).split(",")),
                                 set(declared))
            self.assertIn(": 5.000 s  not met: " + reason, text.splitlines()[-1])

    def test_mermaid_is_bounded(self):
        text = self.export("own-1.jsonl", "--mermaid", "--from", "20s", "--until", "50s").stdout
        self.assertRegex(text, r"%% \d+ earlier steps are left out")
        self.assertEqual(len(re.findall(r"(?m)^    (?!%%|participant)", text)), 60)
        times = [float(time) for time in re.findall(r": (\d+\.\d{3}) s  ", text)]
        self.assertTrue(20 <= min(times) <= max(times) <= 50)

    # ---- the command ----

    def test_what_is_wrong(self):
        for words, says in (
                (["lock-1.jsonl"], "no format given: --perfetto, --mermaid or --pcapng"),
                (["--mermaid"], "no trace given"),
                (["lock-1.jsonl", "--mermaid", "--pcapng"], "two formats; choose one"),
                (["lock-1.jsonl", "--mermaid", "--from", "9s", "--until", "8s"],
                 "'--from' is after '--until'")):
            self.assertIn(says, self.export(*words, code=64).stderr)
        self.assertIn("cannot write 'calm.yaml/x.json'",
                      self.export("lock-1.jsonl", "-o", "calm.yaml/x.json", code=74).stderr)
        self.export("lock.yaml", "--mermaid", code=65)
        self.export("none.jsonl", "--mermaid", code=74)
        for form in ("--perfetto", "--mermaid", "--pcapng"):
            self.assertIn("cannot write", self.export("own-1.jsonl", form, "-o", "/dev/full",
                                                      code=74).stderr)

    def test_a_time_outside_of_the_trace_is_refused_and_leaves_no_file(self):
        lines = self.read("own-1.jsonl").splitlines(keepends=True)
        last = json.loads(lines[-2])["t"]
        for form in ("--perfetto", "--mermaid", "--pcapng", "--jsonl"):
            done = self.export("own-1.jsonl", form, "--from", f"{last + 1}ns", "-o", "x", code=64)
            self.assertRegex(done.stderr, "nothing to export: own-1.jsonl has nothing in that time;"
                                          r" it goes from 0\.0s to \d+\.\d+s\n")
            self.assertFalse(os.path.exists(self.path("x")))
            self.export("own-1.jsonl", form, "--from", f"{last}ns", "-o", "y")
        self.write("late.jsonl", lines[0] + '{"i":1,"t":5,"k":"cut"}\n')
        self.export("late.jsonl", "--jsonl", "--until", "4ns", code=64)
        self.export("late.jsonl", "--jsonl", "--until", "5ns")
        self.write("empty.jsonl", lines[0])
        self.assertIn("has no records",
                      self.export("empty.jsonl", "--jsonl", "--from", "0s", code=64).stderr)

    def test_a_trace_that_was_cut_off(self):
        whole = self.read("own-1.jsonl").splitlines(keepends=True)
        for lines in (1, 2, 40, 400):
            self.write("cut.jsonl", "".join(whole[:lines]))
            for form in ("--perfetto", "--mermaid", "--pcapng"):
                self.export("cut.jsonl", form, "-o", "x")
