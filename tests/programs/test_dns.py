# SPDX-License-Identifier: Apache-2.0
"""Host names, DNS faults and address changes in virtual time."""

import re

import pytest

from test_virtual_network import NetworkCase
from test_virtual_time import SERVER

IDLE = ["sleep", "9999"]
DB = {"groups": {"db": {"nodes": 2, "run": IDLE, "aliases": ["main.example"]}}}
MOVE = {"dns": "move", "alias": "main.example", "to": "db2"}
# Prints the answer whenever it changes.
WATCH = """
    last = None
    while True:
        time.sleep(1)
        try: answer = gethostbyname("main.example")
        except gaierror as error: answer = {EAI_AGAIN: "again", EAI_NONAME: "none"}[error.errno]
        if answer != last: print(last := answer)"""


class Names(NetworkCase):
    def test_nodes_groups_aliases_and_addresses_resolve(self):
        for resolver in ("hosts", "dns"):
            self.lines("getent hosts db2 db MAIN.example 10.0.0.3 nobody", cluster=DB,
                       config={"resolver": resolver})
            self.assertCountEqual([line.lower().split()[:2] for line in self.printed()],
                                  [["10.0.0.3", "db2"], ["10.0.0.2", "db"], ["10.0.0.3", "db"],
                                   ["10.0.0.2", "main.example"], ["10.0.0.3", "db2"]])
            self.assertEqual(bool(self.records("dns.lookup")), resolver == "dns")
        self.assertIn("nobody A: NXDOMAIN", [r["data"] for r in self.records("dns.lookup")])
        for kind in ("net.sent", "net.received"):
            self.assertEqual(len(self.records(kind)), len(self.records("dns.lookup")))

    def test_an_alias_of_all_nodes_of_several_groups(self):
        group = {"nodes": 2, "run": IDLE, "aliases": [{"all": "pool"}]}
        self.lines("getent hosts pool", cluster={"groups": {"a": group, "b": group}})
        self.assertEqual(sorted(line.split()[0] for line in self.printed()),
                         [f"10.0.0.{i}" for i in range(2, 6)])

    def test_the_first_address_varies_by_lookup_and_seed(self):
        self.write("""perl -le 'print "got ", map unpack("x3C", gethostbyname "db"), 1..30'
                   idle""",
                   cluster={"groups": {"db": {"nodes": 3, "run": IDLE}}})
        orders = {re.search(r"got (\d+)", self.muster(0, "logs", "x.yaml", "--seed", seed))[1]
                  for seed in (1, 1, 2)}
        self.assertEqual([set(order) for order in orders], [set("234")] * 2)

    def test_negative_answers_have_a_ttl_and_deny_no_name_with_children(self):
        self.lines(self.python(r"""
            s = socket(AF_INET, SOCK_DGRAM)
            for name in "main.example", "EXAMPLE", "10.in-addr.arpa", "ample", "a.main.example":
                labels = b"".join(bytes([len(part)]) + part for part in name.encode().split(b"."))
                query = b"id\1\0\0\1" + bytes(6) + labels + b"\0\0\x1c\0\1"
                s.sendto(query, ("10.0.0.253", 53))
                r = s.recv(512)
                print(r[3] & 15, "answers", r[7], "authorities", r[9], r[len(query) + 2], r[-1])
            """), cluster=DB)
        self.assertEqual(self.printed(),
                         [f"{code} answers 0 authorities 1 6 5" for code in (0, 0, 0, 3, 3)])

    def test_a_lua_property_gets_the_text_of_a_lookup(self):
        script = """always("no_answer", function(e)
            return e.addresses == 0, "saw " .. e.data end, {event = "dns.lookup"})"""
        self.write("getent hosts db2; sleep 9999", cluster={**DB, "script": script})
        self.assertIn("saw db2 A: 10.0.0.3", self.play(1))

    def test_a_long_answer_comes_over_tcp(self):
        self.lines("getent hosts many", cluster={"groups": {"many": {"nodes": 32, "run": IDLE}}})
        self.assertEqual(len(set(self.printed())), 32)
        self.assertEqual(len(self.records("net.opened")), 1)

    def test_an_unknown_name_is_reported_when_the_program_fails(self):
        self.write("getent hosts db.example")
        self.assertIn("the host name 'db.example' is unknown", self.play(1))

    def test_bad_input_is_rejected(self):
        for config, entry, message in (
                ({"aliases": ["a b"]}, MOVE, "an alias is a host name"),
                ({"aliases": ["DB1"]}, MOVE, "'DB1' is taken"),
                ({"aliases": ["main.example"]}, MOVE, "is taken"),
                ({"aliases": [{"all": "main.example"}]}, MOVE, "is taken"),
                ({"aliases": [{"al": "a"}, ["a"], {"all": []}]}, MOVE, "or {all: NAME}"),
                ({"aliases": [{"all": "a"}]}, {**MOVE, "alias": "a"}, "not an alias of one node"),
                ({"resolver": "hosts"}, MOVE, "needs 'resolver: dns'"),
                ({}, {**MOVE, "alias": "db1"}, "'db1' is not an alias"),
                ({}, {**MOVE, "to": "db"}, "moves to one node"),
                ({}, {"dns": "move"}, "needs 'alias' and 'to'"),
                ({}, {"dns": "slow"}, "needs 'latency'"),
                ({"time": "real", "root": "shared"}, {"dns": "fail"}, "in virtual time"),
                ({"time": "real", "root": "shared"}, {"crash": "n1", "address": "new"},
                 "in virtual time")):
            self.write("idle", config, cluster={} if "time" in config else DB,
                       timeline=[{"at": "1s", **entry}])
            self.assertIn(message, self.play(65))


class Faults(NetworkCase):
    def answers(self, *timeline):
        return self.lines(self.python(WATCH), *timeline, cluster=DB)

    def test_failures(self):
        self.assertEqual(
            self.answers({"at": "2s", "dns": "fail", "for": "1s"},
                         {"at": "3s", "dns": "fail", "error": "NXDOMAIN", "for": "1s", "on": "n1"},
                         {"at": "5s", "dns": "fail", "error": "timeout", "for": "9s"}),
            [(1, "10.0.0.2"), (2, "again"), (3, "none"), (4, "10.0.0.2"), (15, "again"),
             (16, "10.0.0.2")])

    def test_slow_and_stale_answers_and_nested_moves(self):
        self.assertEqual(
            self.answers({"at": "1s", "dns": "slow", "latency": "2s", "for": "1s"},
                         {"at": "5s", **MOVE}, {"at": "5s", "dns": "stale", "for": "3s"},
                         {"at": "10s", **MOVE, "to": "n1", "for": "2s"},
                         {"at": "14s", "stop": "db2", "address": "new", "for": "1s"}),
            [(3, "10.0.0.2"), (8, "10.0.0.3"), (10, "10.0.0.1"), (12, "10.0.0.3"),
             (15, "10.0.1.3")])
        self.assertIn("identical", self.muster(0, "replay", "traces/x-1.jsonl"))

    def test_a_failure_summary_describes_the_faults(self):
        for entry, words in (
                (MOVE, "the name main.example moves to db2"),
                ({"dns": "slow", "latency": "2s", "on": "n1"}, "DNS lookups by n1 take 2s"),
                ({"dns": "fail", "on": "db"}, "DNS lookups by db1 and db2 fail (SERVFAIL)"),
                ({"crash": "db1", "address": "new"}, "db1 crashes (new address)")):
            self.write("sleep 2", cluster=DB, timeline=[{"at": "1s", **entry}])
            self.assertIn(words, self.play(1))

    def test_the_old_address_stops_answering(self):
        lines = self.lines("""[ $MUSTER_NODE = n2 ] && echo $MUSTER_ADDRESS $(hostname -I) && idle
                           sleep 5; connect n2 2>&1 | tail -1; connect 10.0.0.2 2>&1 | tail -1""",
                           {"at": "1s", "crash": "n2"},
                           {"at": "2s", "restart": "n2", "address": "new"},
                           nodes=2, duration="140s")
        self.assertEqual(lines, [(0, "10.0.0.2 10.0.0.2 fd00::2"),
                                 (2, "10.0.1.2 10.0.1.2 fd00::102"),
                                 (5, "Connection refused"), (132, "Connection timed out")])

    def test_faults_without_effect_are_reported(self):
        self.write("sleep 2; getent hosts db1; idle", cluster=DB,
                   timeline=[{"at": "1s", **entry} for entry in
                             (MOVE, {"dns": "stale"}, {"dns": "fail", "on": "db"})])
        output = " ".join(self.play(0).split())
        for reason in ("no lookup returned", "after its address had changed", "up meanwhile"):
            self.assertIn(reason, output)


@pytest.mark.ci
class Fuzzing(NetworkCase):
    def finding(self, failure, faults):
        """The shrunk entries that make a client fail."""
        self.write(f"while sleep 3; do a=$(getent hosts main.example); {failure} && exit 1; done",
                   cluster=DB, fuzz={"faults": faults})
        self.muster(1, "fuzz", "x.yaml", "--fail-fast", "--runs", 60, "-o", "found", "--jobs", 1)
        finding = min((self.folder / "found").glob("*.yaml"), key=lambda p: len(p.name))
        return "\n".join(re.findall(r"- {(.*(?:dns|crash).*)", finding.read_text()))

    def test_it_fails_lookups(self):
        self.assertRegex(self.finding('[ -z "$a" ]', ["dns"]), r"^.*dns: fail.*$")

    def test_it_forces_a_reconnection_during_an_outage(self):
        self.write("while getent hosts db; do cat </dev/tcp/db/6379; done; exit 1",
                   version=2, duration="10m",
                   cluster={"groups": {"db": {"run": SERVER, "ready": {"port": 6379}}}},
                   fuzz={"faults": ["dns", "reset"], "from": "9s", "length": "100ms..100ms",
                         "count": "1..2", "nodes": ["n1"]})
        self.muster(1, "fuzz", "x.yaml", "--fail-fast", "--runs", 30, "-o", "found", "--jobs", 1,
                    "--shrink-time", 0)
        self.assertRegex(next((self.folder / "found").glob("*.yaml")).read_text(),
                         r"dns: fail.*\n.*reset: .?n1")

    def test_it_moves_aliases(self):
        self.assertRegex(self.finding("[[ $a = 10.0.0.3* ]]", ["dns"]), r"^.*dns: move.*db2.*$")

    def test_it_changes_addresses(self):
        self.assertRegex(self.finding("[[ $a = 10.0.1.* ]]", ["dns", "crash"]),
                         r"^.*crash: db1.*address: new.*$")

    def test_it_serves_stale_answers(self):
        self.write("sleep 5; [[ $(getent hosts main.example) = 10.0.0.2* ]] && exit 1; idle",
                   cluster=DB, fuzz={"faults": ["dns"], "nodes": ["n1"]},
                   timeline=[{"at": "4s", **MOVE}])
        self.muster(1, "fuzz", "x.yaml", "--fail-fast", "--runs", 60, "-o", "found", "--jobs", 1,
                    "--shrink-time", 0)
        self.assertIn("dns: stale", next((self.folder / "found").glob("*.yaml")).read_text())
