# SPDX-License-Identifier: Apache-2.0
"""Histories, Maelstrom's protocol and Antithesis assertions, from programs in virtual time."""

import json
import shlex

import pytest

from real_case import ROOT
from test_virtual_time import VirtualCase

# A register in each node's own memory.
REGISTER = ["perl", "-ne", r'''$| = 1; ($id, $f, $v) = /"id":(\d+),"f":"(\w+)".*"value":(\w+)/;
$x = $v if $f eq "write"; $x //= "null"; print qq({"id":$id,"type":"ok","value":$x}\n)''']
# The same for Maelstrom. HOOK may forward the request, or change the reply in $r.
STORE = r'''$| = 1; %m = /"(\w+)":"?(\w+)/g; $r = qq("$m{type}_ok"); $x = \$x{$m{key}};
$$x = $m{value} if $m{type} eq "write";
$r = $$x ? qq($r,"value":$$x) : q("error","code":20) if $m{type} eq "read";
$$x && $$x == $m{from} ? ($$x = $m{to}) : ($r = q("error","code":22)) if $m{type} eq "cas";
HOOK; print qq({"src":"$m{dest}","dest":"$m{src}","body":{"type":$r,"in_reply_to":$m{msg_id}}}\n)'''
FORWARD = 'print, next if $m{type} ne "init" && s/"dest":"n2"/"dest":"n1"/'


class Histories(VirtualCase):
    def test_two_copies_of_a_register_are_not_linearizable(self):
        workload = {"model": "register", "clients": "all", "operations": {"read": 1, "write": 1}}
        self.write("", {"run": REGISTER}, 1, workload=workload, duration="2s")
        self.play(0, "--strict")
        self.write("", {"run": REGISTER}, 2, workload=workload, duration="2s")
        self.assertIn("linearizable violated", self.play(1))

    def test_a_client_that_never_answers_does_not_pass(self):
        self.write("idle", workload={"model": "register", "clients": "all"})
        self.assertIn("the final read of n1 still fails", self.play(2))

    def test_a_program_reports_its_own_operations(self):
        for code, value in (0, 1), (1, 2):
            events = [{"type": "invoke", "f": "write", "value": 1}, {"type": "ok"},
                      {"type": "invoke", "f": "read"}, {"type": "ok", "value": value}]
            self.write("".join(f"echo '{json.dumps(e)}'; " for e in events) + "idle",
                       workload={"model": "register"})
            self.play(code)
            self.assertEqual(len(self.records("op_ok")), 2)

    def test_a_damaged_report_is_not_ordinary_output(self):
        for line in '{"type":"OK"}', 'retrying...{"type": "ok"}', '{"type":"ok"':
            self.write(f"""echo '{{"type":"invoke","f":"read"}}'; echo '{line}'; idle""",
                       workload={"model": "register"})
            self.assertIn("invalid operation", self.play(2))

    def test_real_time_is_refused(self):
        self.write("idle", {"time": "real"}, workload={"model": "register"})
        self.assertIn("needs `time: virtual`", self.play(None))


class Maelstrom(VirtualCase):
    def store(self, code, hook, nodes=1, **keys):
        config = {"protocol": "maelstrom", "run": ["perl", "-ne", STORE.replace("HOOK", hook)]}
        self.write("", config, nodes, duration="4s",
                   **{"workload": {"model": "kv", "clients": "all"}, **keys})
        return self.play(code, "--strict")

    def test_another_node_may_answer_and_partitions_drop_messages(self):
        self.store(0, FORWARD, 2,
                   timeline=[{"at": "1s", "partition": [["n1"], ["n2"]], "for": "500ms"}])
        self.assertEqual(len(self.records("op_info")), 1)
        self.assertIn("identical", self.muster(0, "replay", "traces/x-1.jsonl"))

    def test_independent_and_forgetful_stores_fail(self):
        self.assertIn("linearizable violated", self.store(1, "", 2))
        self.assertIn("linearizable violated", self.store(1, "%x = ()"))

    def test_only_a_definite_error_promises_that_nothing_happened(self):
        hook = '$r = q("error","code":%d) if $m{type} eq "write"'
        self.assertIn("linearizable violated", self.store(1, hook % 14))
        for code in 13, 1000:
            self.store(0, hook % code + " && $n++",
                       workload={"model": "kv", "clients": "all", "expects_errors": True})

    def test_protocol_errors_name_their_cause(self):
        for hook, message in [('print "hello\n"', "write logs to standard error: hello"),
                              ('$m{src} = "seq-kv"', "not provided"),
                              ('$m{src} = "c99"', "no client"),
                              ("$r =~ s/write_ok/read_ok/", "the type of a reply"),
                              ("$r =~ s/value/v/", "read_ok needs 'value'"),
                              ('$m{msg_id}++ if $m{type} eq "read"', "'in_reply_to'"),
                              ("next", "did not answer")]:
            self.assertIn(message, self.store(1, hook))
        self.assertIn("model: kv", self.store(None, "", workload={"model": "queue"}))

    def test_a_node_that_polls_for_a_second_makes_few_calls(self):
        self.store(0, 'BEGIN { $n++, select undef, undef, undef, 0 until time > $^T; '
                      'print STDERR $n, $/ }')
        self.assertLess(int(self.printed()[0]), 2000)

    @pytest.mark.ci
    def test_the_broadcast_example_loses_items_only_under_faults(self):
        example = ROOT / "examples/maelstrom/broadcast.yaml"
        self.environment["PATH"] = "/usr/bin:" + self.environment["PATH"]
        self.muster(0, "run", "--strict", example)
        self.assertIn("no_lost_items", self.muster(1, "fuzz", example, "--fail-fast", "--runs", 20,
                                                   "--shrink-time", 0, "--jobs", 1))


class Assertions(VirtualCase):
    def check(self, code, kind, hit=True, must_hit=True, condition=True, **keys):
        line = json.dumps({"antithesis_assert": {
            "assert_type": kind, "message": "100% paid", "hit": hit, "must_hit": must_hit,
            "condition": condition, "details": {"random": 2 ** 64 - 1},
            "location": {"file": "/src/bank.go", "begin_line": 7}}})
        self.write(f'echo {shlex.quote(line)} >"$ANTITHESIS_SDK_LOCAL_OUTPUT"; idle', **keys)
        return self.play(code, "--strict")

    def test_always_and_unreachable_are_invariants(self):
        self.check(0, "always", always=["assertions_hold"])
        self.assertIn("100% paid (bank.go:7)", self.check(1, "always", condition=False))
        self.check(0, "always", hit=False, must_hit=False, condition=False)
        self.check(0, "reachability", hit=False, must_hit=False)
        self.assertIn("assertions_hold violated", self.check(1, "reachability", must_hit=False))

    def test_goals_must_be_reached(self):
        for kind in "sometimes", "reachability", "always":
            self.check(0, kind)
            self.assertIn("100% paid", self.check(2, kind, hit=False))
        self.assertIn("100% paid", self.check(2, "sometimes", condition=False))

    def test_a_malformed_assertion_fails_the_run(self):
        self.assertIn("assert_type 'never'", self.check(1, "never"))
        self.assertIn("invalid Antithesis assertion", self.check(1, "always", condition="false"))
