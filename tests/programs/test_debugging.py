# SPDX-License-Identifier: Apache-2.0
"""From a failure to its cause: logs, summaries and the commands of the debugging guide."""

import base64
import gzip
import json
import os
import pty
import re
import shlex
import signal
import subprocess

import pytest

from real_case import ROOT, wait_for
from test_virtual_time import LEADS, SERVER, VirtualCase

pytestmark = pytest.mark.ci

# n1 does not notice that n2 has taken over its job.
RUNNER = '''connect
if [ $MUSTER_NODE = n1 ]; then sleep 1; echo claimed job 5; sleep 1; ask SET done 1; echo paid 5
else sleep 5; ask EXISTS done
  if [ $reply = :0 ]; then echo took over job 5; echo >$MUSTER_STATE/receipt; echo paid 5; fi
  for i in 1 2 3 4 5 6 7 8 9; do echo "idle $reply"; done
fi; idle'''
ACTS = {"acts": {"output": "paid (.*)"}}
PAUSE = {"at": "1500ms", "pause": "n1", "for": "6s"}
OLD = ROOT / "tests/cli/traces/job-twice-0.3.0.jsonl"


class Case(VirtualCase):
    def write_runner(self, **keys):
        self.write(RUNNER, ACTS, 2, timeline=[PAUSE], **keys)

    def logs(self, *words):
        return [line.split(" s  ", 1)[-1] for line in self.muster(0, "logs", *words).splitlines()]

    def html(self):
        packed = re.search('id="run-0">([^<]*)', (self.folder / "r.html").read_text())[1]
        return json.loads(gzip.decompress(base64.b64decode(packed)))


class Aftermath(Case):
    def test_an_ignored_write_error_is_shown(self):
        self.write("sleep 2; [ $MUSTER_NODE = n1 ] || { sleep 1; exit 9; }\n"
                   "echo a >/tmp/f 2>&-; idle", nodes=2, version=2,
                   timeline=[{"at": "1s", "disk": "full", "on": "n1"}])
        for text in self.play(1), self.muster(0, "logs", "x.yaml", "--files"):
            self.assertIn("write of /tmp/f: No space left", text)

    def test_the_first_messages_after_a_pause_are_shown(self):
        self.write("connect; sleep 2; ask KEYS first; for i in {1..20}; do ask PING; done\n"
                   "cd; touch a; mv a b; exit 9", timeline=[PAUSE])
        summary = self.play(1)
        self.assertRegex(summary, r"sends KEYS first\n.* gets \(empty\)")
        self.assertIn("renames $MUSTER_STATE/a -> $MUSTER_STATE/b", summary)

    def test_lost_packets_are_shown_if_nothing_else_happens(self):
        self.write("sleep 2; connect n2 2>&-; idle", nodes=2,
                   timeline=[{"at": "1s", "crash": "n2"}], expect=[{"event": "net.opened"}])
        self.assertIn("n1 loses a packet to n2:6379", self.play(2))


class Logs(Case):
    def test_output_is_merged_with_faults_and_filtered(self):
        self.write_runner()
        self.play(1)
        for source in "x.yaml", "traces/x-1.jsonl":
            self.assertEqual(self.logs(source, "--node", "*1")[:-1], [
                "n1 | claimed job 5", "-- n1 is paused", "-- ended: n1 is paused",
                "n1 | paid 5"])
            self.assertEqual(self.logs(source, "--from", "1.5s", "--until", "6s")[:2],
                             ["-- n1 is paused", "n2 | took over job 5"])
            self.assertEqual(self.logs(source, "--unusual", "--until", "6s"),
                             ["-- n1 is paused", "n2 ! took over job 5"])
        self.assertRegex("\n".join(self.logs("x.yaml", "--network", "--files")),
                         r"(?s)n2 sends EXISTS done.*n2 creates \S*receipt.*no_job_twice failed")

    def test_a_loss_on_disk_is_described_to_its_end(self):
        name = "journal-of-the-orders-that-were-accepted"
        self.write(f"cd; : >{name}; sync; echo a >>{name}; idle", version=2,
                   timeline=[{"at": "1s", "crash": "n1"}])
        self.assertRegex(self.muster(0, "logs", "x.yaml", "--files"),
                         name + ".*never synced; it is empty")

    def test_dns_lookups_are_traffic(self):
        self.write("getent ahostsv4 n2; idle", {"resolver": "dns"}, 2)
        self.assertRegex(self.muster(0, "logs", "x.yaml", "--network"), "n1 looks up n2.* 10.0.0.2")

    def test_mistakes_are_explained(self):
        self.write_runner()
        for code, text, *words in [
                (64, "there are n1, n2", "x.yaml", "--node", "n3"),
                (64, "needs a scenario", OLD, "--seed", "2"),
                (64, "is after", OLD, "--from", "2s", "--until", "1s"),
                (0, "has no output", OLD, "--from", "1h"),
                (0, "no network or file records", OLD, "--files"),
                (0, " leads", ROOT / "examples/lock/muster.yaml"),
                (64, "runs neither", ROOT / "examples/lock/muster.yaml", "--unusual"),
                (74, "missing.yaml", "missing.yaml")]:
            self.assertIn(text, self.muster(code, "logs", *words))

    def test_trace_of_0_3_0(self):
        self.assertEqual(self.logs(OLD, "--until", "2.5s"), ["a | paid 5"])
        self.assertIn("a: job_done 5", self.muster(0, "export", OLD, "--mermaid"))

    def test_streamed_once_although_a_failure_is_repeated(self):
        self.write_runner()
        streamed = self.play(1, "--logs", "--trace-failures").split("FAILED")[0]
        self.assertEqual(streamed.count("n1 | claimed job 5"), 1)
        self.assertRegex(streamed, r"1.500 s  -- .*pause.*\n.*n2 \| took over")

    def test_interrupted_run_keeps_its_trace(self):
        for clock in "virtual", "real":
            self.write("echo begun; while sleep 1; do :; done", {"time": clock}, duration="10h")
            run = self.start("run", "x.yaml", "--logs", "--trace-dir", "traces")
            self.assertTrue(any("n1 | begun" in line for line in run.stdout))
            os.killpg(run.pid, signal.SIGINT)
            wait_for(lambda: not list(self.temporary.iterdir()))
            self.assertRegex(self.finish(run, 130),
                             "stopped x, seed 1: at .* of 10h00m\n    trace: traces/x-1.jsonl")
            self.assertIn("n1 | begun", self.logs("traces/x-1.jsonl"))

    def test_interrupted_rerun_keeps_the_failure(self):
        runs = self.folder / "runs"
        # The second run confirms the failure, and also serves to summarize it.
        for endless, *options in [(2,), (2, "--seeds", "1..2", "--fail-fast")]:
            runs.write_text("")
            self.write(f"printf x >>{runs}; read -rN9 n <{runs}\n"
                       f"while [ ${{#n}} -ge {endless} ]; do sleep 1; done; exit 9",
                       duration="1000h")
            run = self.start("run", "x.yaml", "--jobs", "1", *options)
            wait_for(lambda: len(runs.read_text()) == endless)
            os.killpg(run.pid, signal.SIGINT)
            wait_for(lambda: not list(self.temporary.iterdir()))
            output = self.finish(run, 1)
            self.assertRegex(output, r"(?s)FAILED.*n1.* 9.*1 run: 0 passed, 1 failed")
            self.assertIn("before confirming", output)
            self.assertEqual(len(runs.read_text()), endless)

    def test_long_run_shows_progress(self):
        self.write("while sleep 1; do :; done", duration="10h")
        terminal, other_end = pty.openpty()
        self.addCleanup(os.close, terminal)
        with subprocess.Popen([self.program, "run", "x.yaml"], cwd=self.folder, stderr=other_end,
                              env=self.environment, stdout=subprocess.DEVNULL) as run:
            os.close(other_end)
            shown = b""
            while b"of 10h" not in shown:
                shown += os.read(terminal, 4096)
            run.terminate()
        self.assertIn(b"0 of 1 runs, x, seed 1: at ", shown)


class Summaries(Case):
    def test_job_done_twice(self):
        self.write_runner()
        output = self.play(1, "--html", "r.html")
        self.assertRegex(output, r"(?s)n2: job_done 5: the first.*n1: job_done 5: the second.*"
                                 r"n2 sends EXISTS done.*n2 ! took over.*receipt.*n2 \| paid 5")
        self.assertNotIn("idle", output)
        self.assertIn("n2: job_done 5", self.muster(0, "export", "traces/x-1.jsonl", "--mermaid"))
        self.assertEqual(self.html()["title"], "A job was done twice")
        self.assertEqual(self.html()["unusual"],
                         [r["i"] - 1 for r in self.records("printed") if "took" in r["data"]])

    def test_title_does_not_depend_on_the_message(self):
        for timeline, wanted, title in [([{"at": "30s", "crash": "all"}], "any", "Nobody leads"),
                                        ([], "none", "An unexpected node leads")]:
            (self.folder / "x.yaml").write_text(json.dumps({
                "version": 2, "duration": "60s", "cluster": {"nodes": 3}, "timeline": timeline,
                "expect": [{"at": "60s", "leader": wanted}]}))
            self.play(2)
            trace = self.folder / "traces/x-1.jsonl"
            trace.write_text(re.sub('"text":"expected.*,"failed"', '"text":"nobody","failed"',
                                    trace.read_text()))
            self.muster(0, "report", trace, "-o", "r.html")
            self.assertEqual(self.html()["title"], title)
        trace.write_text(trace.read_text().replace('"reason":"w', '"evidence":[999999],"x":"'))
        self.assertIn("'evidence' is not", self.muster(65, "report", trace, "-o", "r.html"))

    def test_a_peer_is_not_said_to_have_answered(self):
        script = r'''op() { echo "{\"process\":1,\"type\":\"$1\",\"f\":\"$2\",\"value\":$3}"; }
            sleep 3; op invoke read null; connect db; ask x; op ok read 5; idle'''
        own = 'echo \'{"type":"invoke","f":"write","value":1}\'; exec "$@"'
        for server, is_named in (SERVER, True), (["sh", "-c", own, "sh", *SERVER], False):
            self.write(script, {}, 1, {"groups": {"db": {"run": server}}},
                       always=["linearizable"], workload={"model": "register"})
            output = self.play(1)
            self.assertEqual("answered by db" in output, is_named, output)

    def test_lost_write_shows_who_answered_and_the_failover(self):
        script = r'''op() { echo "{\"process\":1,\"type\":\"$1\",\"f\":\"$2\",\"value\":$3}"; }
            call() { op invoke $2 $3; connect $1; ask "$2 password"; op ok $2 $4; }
            if [ $MUSTER_NODE = n2 ]; then sleep 5; echo elected; idle; fi
            echo elected; sleep 3; call db1 write 1 1; echo deposed; sleep 4
            call db2 read null null; idle'''
        for keys in {}, {"trace_payloads": 0}:
            self.write(script, LEADS, 2, {"groups": {"db": {"nodes": 2, "run": SERVER}}},
                       always=["linearizable"], workload={"model": "register"}, **keys)
            output = self.play(1)
            self.assertRegex(output, "write 1: answered by db1\n.* n2 leads: after n1\n"
                                     ".*read → null: answered by db2")
            self.assertEqual("n1 → db2: read password" in output, not keys)

    def test_crash_shows_what_it_interrupted(self):
        self.write("""cd $MUSTER_STATE; connect; [ -e taken ] || { ask LPOP jobs; >taken; idle; }
                   while sleep 1; do ask PING; done""", {"events": {"finished": "finished"}},
                   timeline=[{"at": "2s", "crash": "n1", "for": "1s"}],
                   expect=[{"event": "finished", "at_least": 1}])
        self.assertRegex(self.play(2), r"(?s)LPOP jobs.*creates \S*taken.*-- n1 crashes.*PING")

    def test_exit_quotes_the_error(self):
        for lines, quote in [
                ("  throw e;\nTypeError: x\n    at f (a.js:1)\n\nNode.js v20", "TypeError: x"),
                ("panic: nil map\n\ngoroutine 1:\nmain.main()\n\ta.go:3", "panic: nil map"),
                ("Traceback (most recent call last):\n  File a\nqueue.Empty\nbye",
                 "queue.Empty; its last line: bye"),
                ('Exception in thread "m" a.B\n\tat a.C', 'Exception in thread "m" a.B'),
                ("thread 'm' panicked at a.rs:2:\nboom\nnote: run", "panicked at a.rs:2: boom")]:
            self.write(f"echo {shlex.quote(lines)}; exit 1")
            self.assertIn(f"by itself; its last error: {quote}\n", self.play(1))
        self.write("echo Error: handled; sleep 5; echo giving up; exit 1")
        self.assertIn("its last line: giving up\n", self.play(1))

    def test_faults_say_what_they_changed(self):
        faults = {
            "a is cut off from every node but c": {"partition": [["a"], list("bdefg")]},
            "a is cut off from all others": {"partition": [["a"], list("bcdefg")]},
            "a is cut off from b and c; b is cut off from c": {"partition": [["a"], ["b"], ["c"]]},
            "packets from a to b are dropped": {"partition": [["a"], ["b"]], "one_way": True},
            "the link a-b changes (latency: 2s)": {"link": "a-b", "latency": "2s"},
            "a crashes (disk: lost)": {"crash": "a", "disk": "lost"}}
        timeline = [{"at": f"{2 * i + 1}s", "for": "1s", **f}
                    for i, f in enumerate(faults.values())]
        timeline.append({"at": "15s", "reset": "a", "endpoint": "b"})
        self.write("idle", nodes=list("abcdefg"), timeline=timeline)
        self.assertEqual([x[3:] for x in self.logs("x.yaml") if re.match("-- (?!ended)", x)],
                         [*faults, "the connections of a to b are reset"])


class InertText(Case):
    def test_every_format(self):
        text = "<\u202e\u2066\u200f\x9b\x7f>"
        operation = json.dumps({"process": 1, "type": "invoke", "f": "write", "value": text},
                               ensure_ascii=False)
        self.write(f"""echo '{operation}'; echo >"$MUSTER_STATE/{text}"; connect; ask 'GET {text}'
                   printf '#\\033[1m#[error]end\\n'; echo 'paid {text}\x1b]0;\a'; idle""",
                   ACTS, 2, workload={"model": "register"})
        trace = "traces/x-1.jsonl"
        outputs = [
            self.play(1, "--logs", "--github", "--junit=r.xml", "--json=r.json", "--html=r.html"),
            self.muster(0, "logs", trace, "--network", "--files"),
            self.muster(1, "fuzz", "x.yaml", "--fail-fast", "-j1", "--shrink-time", "0"),
            *(self.muster(0, "export", trace, "--" + form)
              for form in ("mermaid", "perfetto", "edn", "jsonl")),
            json.dumps([self.html()[key] for key in ("steps", "records")], ensure_ascii=False)]
        findings = list(self.folder.glob("*/**/*.yaml"))
        self.assertTrue(findings)
        outputs += [path.read_text() for path in [*findings, *self.folder.glob("r.*")]]
        for output in outputs:
            self.assertNotRegex(output, "[\0-\b\x0b-\x1f\x7f-\x9f\u202e\u2066\u200f]")
        self.assertIn(r"\x23#[error]end", outputs[1])
        self.assertIn(r"paid <\xe2\x80\xae", outputs[1])


class Guide(Case):
    def test_its_commands_work_on_a_real_program(self):
        self.write_runner()
        page = (ROOT / "docs/reference/debugging.md").read_text()
        commands = re.findall("^muster (.*)", "".join(re.findall("(?s)```sh(.*?)```", page)), re.M)
        self.assertGreater(len(commands), 10)
        output = ""
        for words in (shlex.split(command, comments=True) for command in commands):
            output += self.muster(1 if words[0] == "run" else 0, *words)
        for line in re.search("(?s)```text\n(.*?)```", page)[1].splitlines():
            self.assertIn(line.split(" s  ")[1], output)
        self.play(1)
        self.assertIn("A job was done twice",
                      self.muster(3, "diff", "traces/x-1.jsonl", "traces/x-7.jsonl"))
