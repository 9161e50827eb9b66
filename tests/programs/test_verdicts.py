# SPDX-License-Identifier: Apache-2.0
"""False passes and false alarms on programs: incarnations, patterns, assertions and histories."""

import json
import re
import shlex

import pytest

from test_virtual_time import LEADS, VirtualCase

FIRST = '[ ! -e "$MUSTER_STATE/x" ] && : >"$MUSTER_STATE/x"'
READY = {"ready": {"output": "up"}}
RESTARTS = {"restart_after": "1s"}
JOBS = {"acts": {"output": r"job (\d+)"}}
CRASH = {"at": "2s", "crash": "n1", "for": "1s"}
STOP = {"at": "1s", "stop": "all"}
UPGRADE = [STOP, {"at": "2s", "restart": "all", "config": "two"}]


class VerdictCase(VirtualCase):
    def warns(self, text, *words):
        output = " ".join(self.play(2, "--strict", *words).split())
        self.assertRegex(output, "warning: .*" + text)
        return output


class Incarnations(VerdictCase):
    def test_each_must_become_ready(self):
        script = FIRST + " && echo up; idle"
        self.write(script, READY, timeline=[CRASH])
        self.assertIn("n1 is still not ready", self.play(2))
        self.write(script, READY, timeline=[CRASH], duration="8s")
        self.assertIn("n1 is still not ready", self.play(2))
        self.write(script, READY, 2, timeline=[CRASH, {"at": "1s", "crash": "n2"}])
        self.warns("not ready after its restart")
        self.write("idle", READY, timeline=[STOP])
        self.assertIn("not checked: `recovery`", self.play(0))
        self.write("exit", {**READY, "restart_after": "7s"})
        self.assertIn("never became ready", self.play(1))

    def test_a_repeated_command_excuses_no_hang(self):
        script, command = FIRST + " && echo up; idle", {"exec": "n1", "run": ["true"]}
        self.write(script, READY,
                   timeline=[CRASH, {"at": "4s", "every": "3s", "count": 6, **command}])
        self.assertIn("n1 is still not ready", self.play(2))
        self.write(script, READY, timeline=[CRASH, {"at": "19s", **command}])
        self.assertIn("n1 is still not ready", self.play(2))

    def test_an_old_disk_error_excuses_no_exit(self):
        for code, delay, fault in (0, 20, "2s"), (1, 40, "2s"), (0, 40, "45s"):
            self.write(f"echo >/tmp/f && idle; sleep {delay}; exit 3", version=2, duration="50s",
                       timeline=[{"at": "0s", "disk": "full", "for": fault}])
            self.assertEqual("status 3 by itself" in self.play(code), code == 1)

    def test_a_late_restart_is_no_hang(self):
        self.write("sleep 5; echo up; idle", READY, timeline=[{**CRASH, "at": "15s"}])
        self.play(0, "--strict")

    @pytest.mark.ci
    def test_crash_loops(self):
        self.write("exit 1", RESTARTS, timeline=[{"at": "0s", "name": "n1", "as": "x"}])
        self.assertIn("crash loop", self.play(1))
        self.write("idle", cluster={"groups": {"db": {"run": ["false"], **RESTARTS}}},
                   timeline=[{"at": "1s", "pause": "n1", "for": "1s"}], recovery="10s")
        self.assertIn("db is still in a crash loop", self.play(2))
        self.write(FIRST + " && idle; exit 1", RESTARTS, 2,
                   timeline=[CRASH, {"at": "1s", "crash": "n2"}])
        self.warns("n1 ends the run in a crash loop")
        self.write(FIRST + " && echo up && idle; exit 0", {**RESTARTS, **READY}, timeline=[CRASH],
                   recovery="10s")
        self.assertIn("n1 is still in a crash loop", self.play(2))

    def test_a_crash_loop_may_last_as_long_as_its_fault(self):
        self.write("connect && ask PING && idle", RESTARTS,
                   timeline=[{"at": "0s", "store": "crash", "for": "9s"}])
        self.play(0, "--strict")
        self.assertGreater(len(self.records("in.start")), 3)

    def test_fatal_signals(self):
        self.write("ulimit -c 0; trap 'kill -SEGV $$' TERM; sleep 99 & wait", timeline=[STOP])
        self.assertIn("while it was stopping", " ".join(self.play(1).split()))
        self.write(f"ulimit -c 0; {FIRST} && kill -ABRT $$; idle", RESTARTS)
        self.assertIn("n1 died of SIGABRT", self.play(1))

    def test_a_fatal_signal_in_a_child_fails(self):
        script = "ulimit -c 0; sh -c 'kill -SEGV $$'; idle"
        self.write(script, version=2)
        self.assertRegex(self.play(1), "child process of n1 died of SIGSEGV.*reason: child_crash")
        for version, keys in (1, {}), (2, {"child_crash": "ignore"}), (2, {"child_crash": "warn"}):
            self.write(script, keys, version=version, always=["service_runs"])
            self.play(0, "--strict")
        self.write("sh -c 'kill $$'; sh -c 'exit 139'; idle", version=2, always=["service_runs"])
        self.play(0, "--strict")

    def test_only_the_final_http_status_counts(self):
        server = r'''socket S, 2, 1, 0; bind S, pack "Snx12", 2, 80; listen S, 9;
            while (accept C, S) { sysread C, $_, 999;
                print C "HTTP/1.1 103 Hints\r\nLink: ", "x" x 200,
                    "\r\n\r\nHTTP/1.1 @ARGV X\r\n\r\n"; close C }'''
        for code, status in (0, "200"), (1, "503"):
            self.write(f"exec perl -e '{server}' {status}",
                       {"ready": {"url": "http://localhost:80/"}}, duration="1s")
            self.assertEqual("503 X" in " ".join(self.play(code).split()), code == 1)

    def test_a_slow_stop_hides_nothing_in_version_2(self):
        keys = {"version": 2, "timeline": [STOP, {"at": "15s", "restart": "all"}]}
        self.write("trap '' TERM; idle", nodes=2, **keys)
        self.assertEqual(self.play(0, "--seeds", "1..2").count("did not stop"), 1)
        self.assertEqual(len(self.records("stopped")), 2)
        self.write("trap '' TERM; echo job 1; idle", JOBS, **keys)
        self.assertIn("no_job_twice violated", self.play(1))

    def test_slow_stop_overrides_the_version(self):
        for version, word, code, text in (1, "warn", 0, "did not stop"), (2, "fail", 1, "ignores"):
            self.write("trap '' TERM; idle", {"slow_stop": word}, version=version, timeline=[STOP])
            self.assertIn(text, self.play(code))


class Patterns(VerdictCase):
    def captures(self, pattern, script):
        self.write(script + "; idle", {"events": {"seen": pattern}})
        self.play(0)
        return [r.get("data", "") for r in self.records("seen")]

    @pytest.mark.ci
    def test_syntax(self):
        for pattern, line, expected in (
                (r"job ([\w-]+)", "job a-1.", ["a-1"]), (r"([\d.]+)", "d 1.5", ["1.5"]),
                (r"\[([^\]]+)\]", "[a] [b]", ["a", "b"]), (r"([^\s,]+)", "as, b", ["as", "b"]),
                (r"(\D+)\t\x41", "1ab\tA", ["ab"]), ("<(.*?)>", "<a><b>", ["a", "b"]),
                ("(?i)(?:job) ([a-c])", "JOB B", ["B"]), (r'{"n":(\d{2,3})', '{"n":1234', ["123"]),
                (r"\b(\w)", "ab cd", ["a", "c"]), ("(lead|leader)", "leader", ["leader"]),
                (r"([^/\]+)", r"a\b/c", ["a", "b", "c"]), (r"(\d)\1", "1223", ["2"]),
                ("([][:upper:]]+)", "aB]c", ["B]"]), ("^(a*)*$", "aa", ["aa"]),
                (r"(?i)\b([\w]+) \1\b", "a ab AB b", ["ab"]), (r"^(a|ab)b?c*\1$", "abcab", ["ab"]),
                (r"(x)?y\1", "y", []), (r"^(\w+\s?)+\1$", "a" * 60 + "b", []),
                ("([[.-.][=a=]]+)", "b-a", ["-a"]),
                (r"^job (\S+)$", "\033[1;32mjob\033(B\033[m 7\033[0m", ["7"]),
                (r"\[31m(\w+)", "\033[31mred", ["red"])):
            self.assertEqual(self.captures(pattern, "echo " + shlex.quote(line)), expected, pattern)

    def test_unsupported_syntax_is_refused(self):
        for pattern in "a(?=b)", r"\p{L}", r"([\w])\2", "[b-a]", "a{2,1}", "*a", "[[:foo:]]":
            self.write("idle", {"events": {"seen": pattern}})
            self.assertIn("regular expression", self.play(65))

    def test_an_unknown_escape_is_not_taken_for_its_letter(self):
        for pattern in (r"\u00e9", r"\x{e9}", r"\033", r"\Qa\E", r"(a)\g1", r"[^\u0000-\u007f]",
                        "(a)" * 10 + r"\10"):
            self.write("idle", {"events": {"seen": pattern}})
            self.assertRegex(self.muster(65, "lint", "x.yaml"), "escape is not|first nine")

    def test_characters_are_matched_whole(self):
        cases = [("^caf([éè])$", "café", "é"), ("^(.)!$", "日!", "日"), ("^a(é?)b$", "ab", ""),
                 ("^(é{2})$", "éé", "éé"), (r"^_(.)\1$", "_😀😀", "😀"), ("^([✗✘]) t", "✗ t", "✗"),
                 ("(?i)^(ошибка)", "ОШИБКА", "ОШИБКА"), (r"(?i)^(σ)\1\1$", "ςΣσ", "ς"),
                 ("^=.*?([^=é])", "=éà", "à"), ("^:[^а-я]*([а-я]+)", ":é ü да", "да"),
                 (r"^(\xc3\xbc)ber", "über", "ü"), (r"^;(\W)\S$", ";→ß", "→")]
        script = "".join(f"echo {shlex.quote(line)}; " for _, line, _ in cases)
        self.write(script + "idle", {"events": {f"e{i}": c[0] for i, c in enumerate(cases)}})
        self.play(0)
        for i, (pattern, _, expected) in enumerate(cases):
            found = [r.get("data", "").encode("latin-1") for r in self.records(f"e{i}")]
            self.assertEqual(found, [expected.encode()], pattern)
        self.assertEqual(self.captures("([^é])", "echo éé"), [])
        self.assertEqual(len(self.captures("^café$", r"printf 'caf\351\n'")), 1)

    def test_a_carriage_return_ends_a_line(self):
        script = r"printf 'loading\rERROR disk\r\n\r\n\rERROR again\r'; sleep 0.1; printf '\nok\n'"
        self.assertEqual(self.captures(r"^ERROR\b(.*)", script), [" disk", " again"])
        self.assertEqual(self.printed(), ["loading", "ERROR disk", "", "ERROR again", "ok"])

    @pytest.mark.ci
    def test_a_line_is_matched_whole_or_stops_the_run(self):
        for size, code, text in (1_500_000, 1, "forbidden"), (9_000_000, 2, "more than 8 MiB"):
            self.write(f"printf S; head -c {size} /dev/zero | tr '\\0' x; echo BAD; idle",
                       {"events": {"bad": "^S.*BAD"}}, never=["bad"])
            self.assertIn(text, self.play(code))

    def test_large_counts_are_cheap(self):
        for pattern in r"<(x{2,32767})>", r"<(x{0,9995})>\1", r"(\b){300}<\1":
            self.write("echo 'a<xx>xx'; idle", {"events": {"seen": pattern}})
            self.play(0)
            self.assertEqual(len(self.records("seen")), 1, pattern)

    def test_a_long_word_does_not_hang(self):
        for pattern in r"(\w+) done", r"((?:\w+)+) done":
            self.assertEqual(self.captures(pattern, "printf '%0500000d x done\\n' 0"), ["x"])

    def test_half_a_line_gives_no_capture(self):
        self.assertEqual(self.captures(r"job (\d+)", "printf 'job 3, job 1'; sleep 2; echo 2"),
                         ["3", "12"])
        self.assertEqual(self.captures(r"job (\d+)", "printf %4096s 'job 1'"), [])
        self.warns("the rest of its line")
        self.write("printf 'job 1'; idle", JOBS, 2)
        self.assertIn("no_job_twice violated", self.play(1))

    def test_a_match_that_the_rest_of_the_line_undoes_warns(self):
        for config in {"events": {"seen": "^up$"}}, {"ready": {"output": r"\bup\b"}}:
            self.write("printf up; sleep 1; echo date; idle", config, always=["service_runs"])
            self.warns("half a line")
            self.write("printf up; sleep 1; echo; idle", config, always=["service_runs"])
            self.play(0, "--strict")

    def test_an_exit_ends_only_the_programs_own_line(self):
        for code, script in ((1, "trap 'printf job\\ 1; exit' TERM; idle"),
                             (0, "trap exit TERM; (printf 'job 1'; idle)")):
            self.write(f"echo job 1; {script} & wait", JOBS, timeline=[STOP])
            self.assertEqual("no_job_twice violated" in self.play(code), code == 1)

    def test_a_job_without_a_name_warns(self):
        self.write("echo job 1; echo redo 1; idle", {"acts": {"output": r"job (\d)|redo (\d)"}})
        self.warns("captured nothing")

    def test_each_group_and_config_must_match(self):
        self.write("echo job 1; idle", JOBS,
                   cluster={"groups": {"old": {"run": ["sleep", "99"], **JOBS}}})
        self.assertNotIn("`acts` never", self.warns("`acts` of group 'old' never matched"))
        self.write("echo a; idle", {"events": {"seen": "a"}}, timeline=UPGRADE,
                   cluster={"configs": {"two": {"events": {"seen": "b"}}}})
        self.warns("`events.seen` of config 'two' never matched")

    def test_an_inherited_pattern_may_match_under_any_config(self):
        for config in ({"events": {"seen": "job"}}, {"leads": {"output": "job"}}, JOBS):
            self.write("[ $QUIET ] || echo job 1; idle", config, timeline=UPGRADE,
                       cluster={"configs": {"two": {"env": {"QUIET": 1}}}}, recovery=False)
            self.assertNotIn("never matched", self.play(0))

    def test_an_included_event_must_match_only_if_it_is_used(self):
        (self.folder / "db.inc.yaml").write_text(
            "cluster: {config: {events: {promoted: unpromoted}}}")
        (self.folder / "p.lua").write_text(
            'always("calm", function(e) return e.event ~= "promoted" end)')
        self.write("echo job 1; idle", JOBS, include="db.inc.yaml", fuzz={"faults": ["pause"]})
        self.play(0, "--strict")
        self.assertIn("never seen: promoted",
                      self.muster(0, "fuzz", "x.yaml", "--runs", 2, "--strict"))
        for keys in ({"expect": [{"event": "promoted", "at_most": 1}]},
                     {"cluster": {"script": "require 'p'"}}, {"config": {"check": ["true"]}},
                     {"config": {"events": {"own": "x"}}}):
            self.write("idle", include="db.inc.yaml", **keys)
            self.warns("never matched")

    def test_a_warning_points_at_the_pattern_that_never_matched(self):
        (self.folder / "app.inc.yaml").write_text("""cluster:
  config:
    leads: {output: won}
    events:
      saved: synced
  groups:
    old:
      run: [sleep, "99"]
      acts: {output: 'job (.)'}
""")
        self.write("idle", include="app.inc.yaml", expect=[{"event": "saved", "at_most": 1}])
        places = re.findall(r"app.inc.yaml:(\d+):\d+: warning: `(\S+)`", self.play(0))
        self.assertEqual(sorted(places), [("3", "leads"), ("5", "events.saved"), ("9", "acts")])

    def test_a_file_name_is_not_a_script(self):
        self.write("idle", cluster={"script": "checks.lua"})
        self.assertIn("write: require 'checks'", self.play(65))

    def test_an_early_end_blames_only_the_awaited_pattern(self):
        config = {**LEADS, **JOBS, "events": {"a": "a", "b": "b"}}
        for expected, keys in (({"event": "a"}, ["events.a"]), ({"event": "job_done"}, ["acts"]),
                               ({"leader": "any"}, ["leads"]), ({"event": "file.synced"}, [])):
            self.write("idle", config, expect=[{"by": "1s", **expected}])
            self.assertEqual(re.findall(r"`(\S+)` never matched", self.play(2)), keys)
        self.write("echo a; idle", config, expect=[{"event": "a", "count": 0}],
                   cluster={"groups": {"db": {"run": ["sleep", "99"], **config}}})
        self.assertNotIn("never matched", self.play(2))

    def test_fuzz_says_at_once_that_the_baseline_fails(self):
        self.write("sleep 1; exit 1")
        self.assertRegex(self.muster(1, "fuzz", "x.yaml", "--runs", 1, "--shrink-time", 0),
                         "^muster: x fails without added faults")

    def test_fuzz_reports_a_pattern_that_never_matched(self):
        self.write("idle", LEADS, 2)
        self.assertIn("`leads` never matched",
                      self.muster(None, "fuzz", "x.yaml", "--runs", 4, "--jobs", 1))

    def test_leads_in_a_later_config_implies_one_leader(self):
        self.write("echo elected; idle", nodes=2, cluster={"configs": {"two": LEADS}},
                   timeline=UPGRADE)
        self.assertIn("one_leader violated", self.play(1))


class Expectations(VerdictCase):
    def test_a_missing_checker_is_not_the_expected_failure(self):
        for code, checker in (0, "false"), (2, "./missing"):
            self.write("idle", {"check": [checker]}, expect_failure="check")
            self.assertEqual("cannot start" in self.play(code), code == 2)

    def test_nor_is_a_missing_program(self):
        for code, program in (0, "false"), (2, "./missing"):
            for time in "virtual", "real":
                self.write("", {"run": [program], "time": time}, expect_failure="service_runs")
                self.assertEqual("could not be executed" in self.play(code), code == 2)
            self.write("idle", expect_failure="commands_succeed",
                       timeline=[{"at": "1s", "exec": "n1", "run": [program]}])
            self.assertEqual("could not be executed" in self.play(code), code == 2)

    @pytest.mark.ci
    def test_nor_is_a_program_that_a_shell_does_not_find(self):
        missing = ["sh", "-c", "no-such-program"]
        for time in "virtual", "real":
            self.write("", {"run": missing, "time": time}, expect_failure="service_runs")
            self.assertIn("could not be executed", self.play(2))
        for code, probe in (0, ["false"]), (2, missing):
            self.write("idle", {"ready": {"command": probe}}, expect_failure="service_runs")
            self.assertEqual("could not be executed" in self.play(code), code == 2)
        self.write("idle", {"check": missing}, expect_failure="check")
        self.assertIn("status 127", self.play(2))

    def test_nodes_must_be_able_to_emit_the_event(self):
        config, idle = {**LEADS, **JOBS, **READY, "events": {"bad": "x"}}, {"run": ["sleep", "99"]}
        groups = {"db": {**idle, "nodes": 2}, "later": {**idle, "configs": {"two": config}}}
        for event in "bad", "job_done", "leader_elected":
            for version, of, code in ((2, "db", 65), (2, "db2", 65), (1, "db", 65), (2, "n1", 0),
                                      (2, "later", 0)):
                self.write("idle", config, cluster={"groups": groups}, version=version,
                           expect=[{"event": event, "of": of, "count": 0}])
                self.assertEqual("never emit" in self.muster(code, "lint", "x.yaml"), "db" in of)

    def test_paths_match_through_links_and_below_directories(self):
        script = """cd; mkdir a b; ln -s a cur; ln -s ../cur/f b/log; ln -s . a/loop
            echo >cur/f; echo >>b/log; ln -sfn b cur; echo >>a/f; echo >cur/g
            ln -s b/g last; rm cur/g; rm cur; echo >b/h; idle"""
        counts = (("written", "cur/f", 2), ("written", "/*/cur*", 3), ("written", "log", 2),
                  ("written", "a/", 3), ("created", "a/", 3), ("removed", "cur/*", 1),
                  ("removed", "last", 0))
        for version in 1, 2:
            self.write(script, version=version, expect=[
                {"event": "file." + event, "path": path, "count": n} for event, path, n in counts])
            self.play(0, "--strict")

    def test_faults_find_files_through_an_existing_link(self):
        (self.folder / "data").mkdir()
        (self.folder / "wal").symlink_to("data")
        script = "sleep 1; echo >wal/f && echo ok"
        for fault, line in (({"disk": "full", "files": "wal/"}, (1, "No space left on device")),
                            ({"stall": "n1", "call": "write", "file": "wal/*"}, (3, "ok"))):
            self.assertEqual(self.lines(script, {"at": "0s", "for": "3s", **fault}, version=2),
                             [line])

    def test_paths_match_as_the_program_spells_them(self):
        script = "cd; echo '#!/bin/sh' >s; chmod +x s; ./s; ln -s /bin/sh l; ./l s; idle"
        expect = [{"event": "process.executed", "path": name, "count": 1} for name in "sl"]
        for version in 1, 2:
            self.write(script, version=version,
                       expect=[*expect, {"event": "file.written", "path": "./s"}])
            self.play(0, "--strict")
        self.write(script, expect=[{**expect[0], "path": "/bin/sh"}])
        self.assertIn("leave out the directory", self.play(65))


def assertion(condition, details=None):
    return json.dumps({"antithesis_assert": {
        "assert_type": "always", "message": "m", "hit": True, "must_hit": True,
        "condition": condition, "details": details}})


class Assertions(VerdictCase):
    def send(self, text):
        self.write(f'exec >"$ANTITHESIS_SDK_LOCAL_OUTPUT"; printf %s {shlex.quote(text)}; idle')

    def test_one_that_never_arrives_warns(self):
        for text in "", assertion(True) + "\n" + assertion(False)[:-9]:
            self.send(text)
            self.warns("stuck in a buffer")
        self.write(f"echo '{assertion(False)}'; idle")
        self.assertIn("printed assertion", self.play(2))

    def test_those_of_a_readiness_command_count(self):
        self.write(f"echo '{assertion(False)}' >$ANTITHESIS_SDK_LOCAL_OUTPUT",
                   {"run": ["sleep", "99"], "ready": {"command": ["bash", "member.sh"]}})
        self.assertIn("assertions_hold violated", self.play(1))

    def test_neither_newlines_nor_strict_details_are_needed(self):
        details = [float("inf"), float("-inf"), float("nan"), '"NaN\udc80']
        for code, end in (0, ""), (1, ""), (0, "\n"), (1, "\n"):
            self.send(assertion(True) + assertion(code == 0, details) + end)
            self.assertEqual("assertions_hold violated" in self.play(code, "--strict"), code == 1)


def operation(process, f, argument=None, **completion):
    events = ({"type": "invoke", "f": f, "value": argument}, {"type": "ok", **completion})
    return "".join(f"echo '{json.dumps({'process': process, **e})}'; " for e in events)


class Histories(VerdictCase):
    def agree(self, code, model):
        output = self.play(code)
        self.muster(0, "export", "traces/x-1.jsonl", "-o", "h.edn")
        self.muster(code, "check", "--model", model, "h.edn")
        return " ".join(output.split())

    def test_run_and_check_agree(self):
        for code, model, *operations in (
                (0, "mutex", operation(1, "acquire", type="info"), operation(1, "release"),
                 operation(2, "acquire")),
                (0, "mutex", operation(2, "acquire", 2), operation(2, "release", 2),
                 operation(1, "acquire", 1)),
                (1, "set", operation(1, "add", 1), operation(1, "read", value=[], final=True),
                 operation(2, "read", value=[1], final=True)),
                (1, "queue", operation(1, "enqueue", 1), operation(1, "dequeue", 1),
                 operation(1, "drain", value=[]))):
            self.write("".join(operations) + "idle", workload={"model": model})
            self.agree(code, model)

    def test_neither_silence_nor_a_refusal_answers_a_final_read(self):
        script = r'''$| = 1; $f = "$ENV{MUSTER_STATE}/x"; print "up\n" unless -e $f; open F, ">$f";
            while (<STDIN>) { ($id) = /(\d+)/; $rejects = $ENV{MUSTER_NODE} eq "n1";
                next if $rejects && /final/; push @all, $id if /add/; $" = ",";
                printf qq({"id":$id,"type":"%s","value":[@all]}\n), $rejects ? "fail" : "ok" }'''
        for timeline in [], [CRASH]:
            self.write("", {"run": ["perl", "-e", script], **READY}, 2, duration="6s",
                       workload={"model": "set", "clients": "all"}, timeline=timeline,
                       recovery=False)
            self.assertIn("no final read was answered by n1", self.agree(2, "set"))

    def test_a_report_without_a_newline_warns(self):
        self.write(operation(1, "write", 1) + operation(1, "read", value=1)
                   + operation(1, "read", value=2).replace("; echo", "; printf") + "idle",
                   workload={"model": "register"})
        self.warns("report was ignored")
