# SPDX-License-Identifier: Apache-2.0
"""Traces that lack their end or their beginning: what each command says of them."""

import base64
import gzip
import json
import re

from common import Case

SCENARIO = "version: 2\nseeds: 1..2\nduration: 60s\ntimeline: [{at: 30s, crash: leader}]\n"
WHOLE, OTHER_SEED = "own-1.jsonl", "own-2.jsonl"
WARNING = (r"^cut\.jsonl: warning: the trace has no end line, so nothing is known after "
           r"record 299 at [\d.]+s: the file was cut, or the process .* still runs\n$")


class CutTraces(Case):
    def setUp(self):
        super().setUp()
        self.write("own.yaml", SCENARIO)
        self.muster("run", "own.yaml", "--trace-dir", ".")
        self.lines = self.read(WHOLE).splitlines(True)
        self.write("cut.jsonl", "".join(self.lines[:300]))

    def muster(self, *words, **more):
        return self.run_(*words, program="muster", **more)

    def test_every_reader_warns_once_of_a_missing_end_line(self):
        commands = [(["export", "-o", "x" + ending], 0)
                    for ending in (".json", ".mmd", ".pcapng", ".jsonl")]
        commands += [(["report"], 0), (["replay", "--at", "1s"], 0), (["replay", "--step"], 0),
                     (["diff", WHOLE], 3), (["diff", OTHER_SEED], 3)]
        for part_of_a_line in ("", self.lines[300][:20]):
            self.write("cut.jsonl", "".join(self.lines[:300]) + part_of_a_line)
            for words, code in commands:
                self.assertRegex(self.muster(*words, "cut.jsonl", code=code, input="").stderr,
                                 WARNING, words)
        for words, _ in commands:
            self.assertEqual(self.muster(*words, words[-1] if words[0] == "diff" else WHOLE,
                                         input="").stderr, "")
        self.write("cut.jsonl", self.lines[0])
        self.assertIn("nothing is known after its first line",
                      self.muster("report", "cut.jsonl").stderr)

    def test_an_incident_is_made_of_a_cut_trace_with_a_warning(self):
        self.muster("export", WHOLE, "--until", "25s", "-o", "cut.jsonl")
        said = self.muster("new", "--recording", "cut.jsonl").stderr
        self.assertEqual(said.count("cut.jsonl: warning: the trace has no end line"), 1)

    def reported(self, *traces):
        page = self.muster("report", *traces, "-o", "-").stdout
        packed = re.search(r'id="report">([^<]*)<', page).group(1)
        return json.loads(gzip.decompress(base64.b64decode(packed)))["runs"][0]

    def test_a_report_says_that_the_end_is_missing_also_of_recordings(self):
        self.assertEqual(self.reported("cut.jsonl")["title"], "The trace has no end")
        header = self.lines[0].replace("own.yaml", "recording.yaml")
        self.write("running.jsonl", header + "".join(self.lines[1:300]))
        self.write("stopped.jsonl", header + "".join(self.lines[1:]))
        self.assertIn("1 recording has no end line", self.reported("running.jsonl")["why"])
        self.assertFalse(self.reported("stopped.jsonl").get("why"))

    def test_an_action_in_a_recording_without_its_end_line_has_run(self):
        self.write("ill.yaml", "version: 2\nduration: 120s\n"
                   "timeline: [{at: 30s, health: {n1: {failed_components: 2}}}]\n")
        self.muster("run", "ill.yaml", "--seed", "1", "--trace-dir", ".")
        trace = self.read("ill-1.jsonl")
        # A member does not see its target, so the file stops before the target's first record.
        seen = trace[:trace.rindex("\n", 0, trace.index('"k":"target_started"')) + 1]
        self.write("simulated.jsonl", seen)
        self.write("running.jsonl", seen.replace("ill.yaml", "recording.yaml"))
        self.assertIn("never ran", self.muster("export", "--perfetto", "simulated.jsonl").stdout)
        self.assertNotIn("never ran", self.muster("export", "--perfetto", "running.jsonl").stdout)

    def test_perfetto_marks_where_the_trace_stops(self):
        def marks(*words):
            events = json.loads(self.muster("export", "--perfetto", *words).stdout)["traceEvents"]
            return [round(event["ts"] * 1000) for event in events if "end line" in event["name"]]
        self.assertEqual(marks("cut.jsonl"), [json.loads(self.lines[299])["t"]])
        self.assertEqual(marks("cut.jsonl", "--until", "1ms") + marks(WHOLE), [])

    def test_mermaid_ends_with_a_note_where_the_trace_stops(self):
        self.assertRegex(self.muster("export", "--mermaid", "cut.jsonl").stdout,
                         r"Note over \S+: [\d.]+ s  the trace stops here, without an end line\n$")
        for words in (["cut.jsonl", "--until", "1ms"], [WHOLE]):
            self.assertNotIn("end line", self.muster("export", "--mermaid", *words).stdout)

    def test_diff_does_not_take_a_cut_for_the_end_of_the_run(self):
        unknown = r" \(the trace stops here; what follows is unknown\)\n"
        self.assertRegex(self.muster("diff", WHOLE, "cut.jsonl", code=3).stdout,
                         "  cut.jsonl:" + unknown)
        self.assertRegex(self.muster("diff", "cut.jsonl", OTHER_SEED, code=3).stdout,
                         r"\none trace stops before the first event:\n  seed 1 +[\d.]+s " + unknown)
        self.write("cut.jsonl", self.muster("export", WHOLE, "--jsonl", "--until", "25s").stdout)
        self.assertRegex(self.muster("diff", OTHER_SEED, "cut.jsonl", code=3).stdout,
                         r"\nthen one trace stops:\n  seed 2 +30\.0s  n\d crashes\n"
                         r"  seed 1 +2[\d.]+s " + unknown)
        self.write("cut.jsonl", "".join(self.lines[:-1]))
        self.assertIn("events, as far as the traces go\n",
                      self.muster("diff", OTHER_SEED, "cut.jsonl", code=3).stdout)

    def test_a_part_without_the_beginning_is_named_with_its_remedy(self):
        tail = "".join(self.lines[-300:])
        no_header = "1: error: this is a part of a trace: the first line, which has the scenario"
        for text, says in ((tail, no_header), (tail[9:], no_header), (self.lines[-1], no_header),
                           (self.lines[0] + tail, "a part of a trace, without its first records")):
            self.write("part.jsonl", text)
            for words in (["replay"], ["report"], ["export", "--mermaid"], ["diff", WHOLE]):
                said = self.muster(*words, "part.jsonl", code=65).stderr
                self.assertIn(says, said)
                self.assertIn("use the whole file, and choose a time with --from, --until or "
                              "--at\n", said)
        self.write("damaged.jsonl", self.lines[0][:50] + "\n" + "".join(self.lines[1:]))
        self.assertIn("1: error: invalid JSON",
                      self.muster("replay", "damaged.jsonl", code=65).stderr)

    def test_an_export_has_the_end_line_only_with_all_records(self):
        done = self.muster("export", WHOLE, "--jsonl", "--from", "0s", "--until", "60s")
        self.assertTrue(done.stdout == self.read(WHOLE))
        self.assertEqual(done.stderr, "")
        done = self.muster("export", WHOLE, "--until", "25s", "-o", "part.jsonl")
        self.assertIn("note: the exported part has no end line", done.stderr)
        self.assertNotIn('{"end":', self.read("part.jsonl"))
        self.assertIn("identical as far as it goes", self.muster("replay", "part.jsonl").stdout)
