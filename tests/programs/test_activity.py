# SPDX-License-Identifier: Apache-2.0
"""Network, file and process events: their records, and their use in scenarios."""

import json
import os
import re

import pytest

from test_virtual_time import VirtualCase

REWRITE = '''cd "$MUSTER_STATE"
if [ -e state ]; then echo "found [$(<state)]"; idle; fi
for i in 1 2 3 4; do echo $i >other; echo $i >state; done; idle'''
# n1 answers at once. n2 sends three requests.
ECHO = r'''if [ $MUSTER_NODE = n1 ]; then exec perl -e '$| = 1; $SIG{PIPE} = "IGNORE";
socket S, 2, 1, 0; bind S, pack "Snx12", 2, 6379; listen S, 9;
while (accept C, S) { while (sysread C, $_, 99) { syswrite C, $_; print "served $_" } }'; fi
sleep 1; connect n1
for i in a bb ccc; do ask $i || { echo "no reply to $i"; break; }; done; exec 3<&-; idle'''
TRUNCATED = {"when": "file.truncated", "path": "state", "of": "n1", "crash": "n1", "for": "1s"}


class ActivityCase(VirtualCase):
    def trace(self):
        return list(map(json.loads, (self.folder / "traces/x-1.jsonl").read_text().splitlines()))

    def activity(self, prefix):
        return [r for r in self.trace() if r.get("k", "").startswith(prefix)]

    def twenty_seeds(self):
        self.muster(0, "run", "x.yaml", "--seeds", "1..20", "--jobs", 1, "--strict")


class Triggers(ActivityCase):
    @pytest.mark.ci
    def test_a_crash_lands_between_truncating_and_writing(self):
        self.write(REWRITE, {"events": {"empty": r"found \[\]"}}, timeline=[TRUNCATED],
                   expect=[{"event": "empty", "count": 1}])
        self.twenty_seeds()

    @pytest.mark.ci
    def test_a_reset_lands_between_a_request_and_its_reply(self):
        self.write(ECHO, {"events": {"served": "served bb", "unanswered": "no reply to bb"}}, 2,
                   timeline=[{"when": "net.received", "of": "n1", "peer": "n2", "port": 6379,
                              "nth": 2, "reset": "n1"}],
                   expect=[{"event": "served", "count": 1}, {"event": "unanswered", "count": 1},
                           {"event": "net.sent", "peer": "n2", "count": 1},
                           {"event": "net.reset", "port": 6379, "count": 2}])
        self.twenty_seeds()

    def test_the_nth_write_has_happened_when_its_fault_lands(self):
        self.assertEqual(self.lines(REWRITE, {**TRUNCATED, "when": "file.written", "nth": 3}),
                         [(1, "found [3]")])

    def test_a_paused_thread_makes_no_further_call(self):
        self.lines(REWRITE, {"when": "file.created", "path": "*/st?te", "pause": "n1", "for": "5s"})
        self.assertEqual([r["t"] // 10 ** 9 for r in self.records("file.written")], [0] + [5] * 7)

    def test_waiting_for_an_event_does_not_change_the_schedule(self):
        runs = []
        for timeline in [], [{"whenever": "net.sent", "name": "n1", "as": "x"}]:
            self.write(ECHO, nodes=2, timeline=timeline)
            self.play(0)
            runs.append([(r["t"], r["p"], r["k"]) for r in self.activity(("net.", "process."))])
        self.assertEqual(*runs)

    @pytest.mark.ci
    def test_findings_keep_the_filter(self):
        script = 'always("whole", function(e) return e.data ~= "found []", "empty" end)'
        self.write(REWRITE, timeline=[TRUNCATED], cluster={"script": script + "\n"}, duration="3s")
        self.play(1)
        self.assertIn("identical", self.muster(0, "replay", "traces/x-1.jsonl"))
        self.muster(0, "shrink", "x.yaml", "-o", "small.yaml", "--jobs", 1)
        self.assertRegex((self.folder / "small.yaml").read_text(), "path: .?state")
        self.assertIn("whole violated", self.muster(1, "run", "small.yaml"))

    @pytest.mark.ci
    def test_the_fuzzer_keeps_the_filter(self):
        script = '''local empty; always("p", function(e) empty = empty or e.data == "found []"
            return not (empty and e.event == "resume"), "resumed" end)\n'''
        self.write(REWRITE, timeline=[TRUNCATED], cluster={"script": script},
                   fuzz={"faults": ["pause"]})
        self.muster(1, "fuzz", "x.yaml", "--fail-fast", "--runs", 30, "-o", "found", "--jobs", 1)
        self.assertRegex("".join(p.read_text() for p in self.folder.glob("found/*.yaml")),
                         "path: .?state")

    def test_a_filter_that_never_matches_is_reported(self):
        for keys, message in (
                ({"timeline": [{**TRUNCATED, "path": "tate"}]}, "never fired"),
                ({"timeline": [{**TRUNCATED, "nth": 4}]}, "matching events: 3"),
                ({"timeline": [{"whenever": "net.sent", "port": 1, "crash": "n1"}]}, "never happ"),
                ({"expect": [{"event": "file.removed", "path": "x", "count": 0}]}, "matched no")):
            self.write(REWRITE, **keys)
            self.assertIn(message, self.play(None))
        self.write(REWRITE, expect=[{"event": "file.removed", "path": "state", "count": 0}])
        self.play(0, "--strict")

    def test_senseless_filters_are_errors(self):
        for entry, message in (({"when": "file.synced", "port": 1}, "only to net.*"),
                               ({"when": "printed", "path": "x"}, "only to file.*"),
                               ({"when": "net.sent", "peer": "n7"}, "n7"),
                               ({"when": "net.sent", "peer": "health"}, "must be a node"),
                               ({"when": "net.sent", "port": 65536}, "65535"),
                               ({"when": "file.synced", "path": ""}, "needs one value"),
                               ({"at": "1s", "nth": 2}, "'nth' needs 'when")):
            self.write("idle", timeline=[{**entry, "crash": "n1"}])
            self.assertIn(message, self.play(65))
        (self.folder / "x.yaml").write_text(
            "{version: 2, duration: 1s, cluster: {nodes: 1}, expect: [{event: net.lost}]}")
        self.assertIn("needs 'process: command'", self.play(65))


class Records(ActivityCase):
    def test_files_and_processes(self):
        self.lines('''cd "$MUSTER_STATE"; mkdir d; echo abc >d/a; sync d/a; mv d/a d/../b; sync d
            truncate -s 2 b; rm -f b missing; rmdir d/; echo >/dev/null; (exit 7)
            echo "$MUSTER_STATE"''')
        state = self.printed()[0] + "/"
        self.assertEqual(
            [(r["k"][5:], r["data"].replace(state, ""), r.get("size"))
             for r in self.activity("file.") if r["thread"]],
            [("created", "d", None), ("created", "d/a", None), ("written", "d/a", 4),
             ("synced", "d/a", None), ("renamed", "d/a -> b", None), ("synced", "d", None),
             ("truncated", "b", 2), ("removed", "b", None), ("removed", "d", None)])
        started, exited = self.records("process.started"), self.records("process.exited")
        self.assertEqual([r["pid"] for r in started[1:]], [r["pid"] for r in exited])
        self.assertEqual((exited[-1]["code"], started[-1]["parent"]), (7, started[0]["pid"]))
        self.assertEqual([r["data"] for r in self.records("process.executed")[:2]],
                         ["bash", "mkdir"])

    def test_sent_and_received_pair_up_and_payloads_change_no_hash(self):
        hashes = set()
        for limit, payloads in (0, [None] * 3), (3, ["a\n", "bb\n", "ccc"]):
            self.write(ECHO, nodes=2, trace_payloads=limit)
            self.play(0)
            hashes.add(self.trace()[-1]["hash"])
            sent = self.records("net.sent")
            self.assertEqual([r.get("data") for r in sent[::2]], payloads)
            self.assertEqual([r.get("offset", 0) for r in sent[::2]], [0, 2, 5])
            self.assertEqual(
                [(r["connection"], r.get("offset"), r["size"], r["p"], r["local_port"])
                 for r in sent],
                [(r["connection"], r.get("offset"), r["size"], r["names"]["peer"], r["peer_port"])
                 for r in self.records("net.received")])
        self.assertEqual(len(hashes), 1)
        self.assertIn("identical", self.muster(0, "replay", "traces/x-1.jsonl"))

    def test_how_connections_end(self):
        self.lines(": <>/dev/tcp/n1/1; connect; exec 3<&-; sleep 2; connect",
                   {"at": "1s", "partition": [["n1"], ["store"]]}, duration="200s",
                   expect=[{"event": "net.timed_out", "peer": "store", "count": 1}])
        self.assertRegex(" ".join(r["k"][4:] for r in self.activity("net.") if "connection" in r),
                         "^refused opened closed (lost )+timed_out$")

    def test_datagrams(self):
        self.lines('''perl -e 'socket S, 2, 2, 0; bind S, pack "Snx12", 2, 7000; sleep 2' &
            sleep 1; echo a >/dev/udp/127.0.0.1/7000; sleep 2; echo b >/dev/udp/127.0.0.1/7000''')
        self.assertEqual([(r["k"], r["offset"]) for r in self.activity("net.")],
                         [("net.sent", 1), ("net.received", 1), ("net.sent", 2), ("net.lost", 2)])

    def test_probes_have_no_events(self):
        self.lines(ECHO, config={"ready": {"port": 6379}}, expect=[{"event": "node_ready"}])
        self.assertEqual(self.activity("net."), [])

    def test_activity_does_not_count_towards_events_max(self):
        self.lines('for i in {1..200}; do echo; done >"$MUSTER_STATE/a"', events_max=50)
        self.assertEqual(len(self.records("file.written")), 200)


class Properties(ActivityCase):
    def check(self, code, script, member=REWRITE, **keys):
        self.write(member, cluster={"script": script + "\n"}, **keys)
        return self.play(code)

    def test_the_documented_property_catches_a_missing_sync(self):
        page = os.path.join(os.path.dirname(__file__), "../../docs/reference/lua-api.md")
        with open(page, encoding="utf-8") as file:
            script = re.search(r"(?s)```lua\n(local dirty.*?)```", file.read())[1]
        member = 'cd "$MUSTER_STATE"; echo 1 >a.tmp; %s mv a.tmp a; idle'
        self.check(0, script, member % "sync a.tmp;")
        self.assertIn("a.tmp was renamed before", self.check(1, script, member % ""))

    def test_filters_select_events(self):
        self.check(0, '''always("p", function(e) print(e.event, e.size, e.peer, e.data)
            return true end,
            {event = "net.sent", of = "n2", peer = "n1", port = 6379, nth = 2})''', ECHO, nodes=2,
                   trace_payloads=9)
        self.assertEqual([r["data"].split()[1:] for r in self.records("property_print")],
                         [["net.sent", "3", "n1", "nil"], ["end", "nil", "nil", "nil"]])

    def test_bad_filters_are_reported(self):
        for code, table, message in ((1, 'event = "fiel.*"', "matches nothing"),
                                     (1, 'event = "file.*", port = 1', "only to net.*"),
                                     (1, 'event = "net.*", port = 0.5', "an integer"),
                                     (1, 'event = "net.*", of = "n9"', "names no node"),
                                     (1, 'event = "file.*", pth = "x"', "'pth' is unknown"),
                                     (0, 'event = "file.*", path = "x"', "filter 1 of p")):
            self.assertIn(message,
                          self.check(code, 'always("p", function() return true end, {%s})' % table))

    def test_a_check_sees_activity_but_a_property_only_if_it_names_it(self):
        (self.folder / "check.sh").write_text('cp "$1" seen.jsonl')
        self.check(0, 'always("p", function(e) return not e.path, e.event end)',
                   config={"check": ["sh", "check.sh"]}, timeline=[TRUNCATED])
        seen = list(map(json.loads, (self.folder / "seen.jsonl").read_text().splitlines()[1:]))
        self.assertEqual([r["k"] for r in seen], [r["k"] for r in self.trace()[1:-1]])
        self.assertIn("file.truncated", [r["k"] for r in seen])
        self.assertEqual([r["i"] for r in seen], list(range(1, len(seen) + 1)))
        self.assertEqual([seen[r["c"] - 1]["k"] for r in seen if r["k"] == "crash"], ["fired"])
