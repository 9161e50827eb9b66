# SPDX-License-Identifier: Apache-2.0
"""The keys that replace shell scripts: variables, templates, probes, `exec` and the date."""

import json
import re
import subprocess
import time

import pytest

from real_case import SECOND, RealCase

IDLE = ["sleep", "9999"]
# Answers on 127.0.0.1:8080 from 1 s on: with 503 three times, then with 204.
HTTP = ["perl", "-e", r"""sleep 1; socket S, 2, 1, 0; bind S, pack "SnC4x8", 2, 8080, 127, 0, 0, 1;
listen S, 9; while (accept my $c, S) { sysread $c, $_, 999;
syswrite $c, "HTTP/1.1 " . (!m{^GET /up } ? 404 : ++$n > 3 ? 204 : 503) . " X\r\n\r\n" }"""]


def shell(script):
    return ["sh", "-c", script + "; exec sleep 9999"]


def echo(*words):
    return {"run": ["echo", *words], "ready": {"exits": True}}


class KeysCase(RealCase):
    def write(self, config, *timeline, nodes=1, cluster=None, **keys):
        cluster = {"process": "command", "nodes": nodes, "config": {"run": IDLE, **config},
                   **(cluster or {})}
        (self.folder / "x.yaml").write_text(json.dumps(
            {"version": 2, "duration": "10s", "cluster": cluster, "timeline": timeline, **keys}))

    def lines(self, *parts, **keys):
        self.write(*parts, **keys)
        self.play(0, "--strict")
        return self.printed()

    def failure(self, *parts, **keys):
        self.write(*parts, **keys)
        return self.play(1)

    def error(self, *parts, **keys):
        self.write(*parts, **keys)
        output = self.muster(None, "lint", "x.yaml")
        self.assertRegex(output, r"x.yaml:1:\d+: error")
        return output

    def seconds(self, kind):
        return [r["t"] // SECOND for r in self.records(kind)]


class Variables(KeysCase):
    def test_each_node_gets_its_values(self):
        env = {"URL": "$(HOST):1", "HOST": "$(MUSTER_ADDRESS)", "REDIS_PORT": "1$(REDIS_PORT)",
               "ROLE": {"n2": "primary", "default": "replica"}}
        config = echo("$(MUSTER_INDEX) $(ROLE) $(URL) $(REDIS_PORT) $(MUSTER_PEERS:%=%:2)")
        self.assertCountEqual(self.lines({**config, "env": env}, nodes=2),
                              ["1 replica 10.0.0.1:1 16379 n1=n1:2,n2=n2:2",
                               "2 primary 10.0.0.2:1 16379 n1=n1:2,n2=n2:2"])

    def test_other_text_stays(self):
        self.assertEqual(self.lines(echo("$(date) $((A)) $(CC) $$(CC) $$ $$(MUSTER_NODE) $(A")),
                         ["$(date) $((A)) $(CC) $$(CC) $$ $(MUSTER_NODE) $(A"])

    def test_mistakes(self):
        self.assertIn("did you mean 'MUSTER_NODE'", self.error(echo("$(MUSTER_NOED)")))
        self.assertIn("write $(MUSTER_NODE)", self.error(echo("${MUSTER_NODE}")))
        self.assertIn("'n7'", self.error({"env": {"A": {"n7": 1}}}))
        doubling = {f"V{i}": f"$(V{i + 1})" * 2 for i in range(60)}
        self.assertIn("more than 1 MiB", self.failure({"env": doubling}))

    def test_port_is_set_on_request(self):
        show = {"run": shell("printenv PORT")}
        self.assertEqual(self.lines(show), [])
        self.assertEqual(self.lines({**show, "time": "virtual"}, version=1), ["8001"])
        self.assertEqual(self.lines({**show, "time": "virtual", "port": "none"}, version=1), [])
        self.assertEqual(self.lines({**show, "port": 80}, nodes=2), ["80", "80"])
        self.assertEqual(self.lines({"run": shell("echo $PORT")}), ["8001"])
        self.assertIn("'port' is a number", self.error({"port": 65536}))

    def test_the_stop_signal_in_both_kinds_of_time(self):
        run = ["perl", "-le", '$| = 1; $SIG{INT} = sub { print "$(MUSTER_NODE)"; exit }; '
               'print "up"; sleep 1 while 1']
        ends_early = 'always("p", function(e) return e.data ~= "n1", "done" end)'
        for clock in ("virtual", "real"):
            self.failure({"run": run, "stop_signal": "SIGINT", "time": clock, "root": "shared"},
                         {"when": "printed", "stop": "n1"}, duration="60s",
                         cluster={"script": ends_early})
            self.assertEqual(self.printed(), ["up", "n1"])


class Files(KeysCase):
    @pytest.mark.ci
    def test_a_template_is_rendered_on_each_node_and_travels_with_a_trace(self):
        template = self.folder / "app.in"
        template.write_bytes(b"\xef\xbb\xbfname $(MUSTER_NODE)\r\n${host} $uri\r\n")
        self.failure({"run": ["sh", "-c", "cat -v /etc/new/app.conf id; sleep 1"],
                      "files": {"/etc/new/app.conf": "app.in",
                                "id": {"text": "$(MUSTER_INDEX)\n"}}}, nodes=2)
        self.assertCountEqual(self.printed(),
                              ["M-oM-;M-?name n1^M", "M-oM-;M-?name n2^M", "1", "2",
                               "${host} $uri^M", "${host} $uri^M"])
        self.assertFalse((self.folder / "id").exists())
        template.unlink()
        self.assertIn("identical", self.muster(0, "replay", "traces/x-1.jsonl"))
        self.muster(0, "shrink", "traces/x-1.jsonl", "-o", "small.yaml", "--jobs", 1)
        self.assertIn("| ${host} $uri", self.muster(1, "run", "small.yaml"))

    def test_a_restart_keeps_changes_unless_the_config_or_the_disk_is_new(self):
        config = {"run": shell("cat $F; echo changed >$F"), "time": "virtual",
                  "env": {"F": "$(MUSTER_STATE)/a/f", "V": "old"},
                  "files": {"$(F)": {"text": "$(V)\n"}}}
        timeline = [{"at": "1s", "stop": "n1", "for": "1s"},
                    {"at": "3s", "crash": "n1", "disk": "lost", "for": "1s"},
                    {"at": "5s", "stop": "n1"}, {"at": "6s", "restart": "n1", "config": "next"}]
        for version in (1, 2):
            self.assertEqual(self.lines(config, *timeline, version=version,
                                        cluster={"configs": {"next": {"env": {"V": "new"}}}}),
                             ["old", "changed", "old", "new"])

    def test_lua_limits_name_no_key_that_programs_lack(self):
        for loop, message in (('t[#t + 1] = ("x"):rep(999) .. #t', "keep less in its variables"),
                              ("", "an endless loop?")):
            script = f'local t = {{}} always("x", function() while true do {loop} end end)'
            self.write({}, cluster={"script": script})
            output = self.muster(None, "run", "x.yaml")
            self.assertIn(message, output)
            self.assertNotIn("cluster.config", output)

    def test_a_restart_may_wait_for_a_stop_that_comes_later(self):
        stop, restart = {"at": "5s", "stop": "n1"}, {"when": "stopped", "restart": "n1"}
        self.assertEqual(self.lines({"run": shell("echo up; exec sleep 99")}, stop, restart),
                         ["up", "up"])
        self.write({}, stop, {**restart, "until": "4s"})
        self.assertIn("no crash or stop before it", self.muster(0, "lint", "x.yaml"))

    def test_mistakes(self):
        self.assertIn("cannot read", self.error({"files": {"a": "missing"}}))
        self.assertIn("under 'text'", self.error({"files": {"a": "one\ntwo"}}))
        self.assertIn("needs either 'text'", self.error({"files": {"a": {}}}))
        self.assertIn("cannot write", self.failure({"files": {"x.yaml/a": {"text": ""}}}))
        self.assertIn("root: private",
                      self.failure({"files": {"a": {"text": ""}}, "root": "shared"}))
        self.assertFalse((self.folder / "a").exists())


class Readiness(KeysCase):
    def test_by_url(self):
        self.lines({"run": HTTP, "ready": {"url": "http://localhost:8080/up", "every": "700ms"}},
                   expect=[{"event": "node_ready"}])
        self.assertEqual(self.seconds("node_ready"), [3])
        self.assertIn("HTTP/1.1 404",
                      self.failure({"run": HTTP, "ready": {"url": "http://localhost:8080"}},
                                   duration="2s"))

    def test_by_command(self):
        ready = {"command": ["ls", "$(MUSTER_STATE)/up"], "every": "2s"}
        self.assertEqual(self.lines({"run": shell("sleep 3; >$MUSTER_STATE/up"), "ready": ready}),
                         [])
        self.assertEqual(self.seconds("node_ready"), [4])
        self.assertIn("the last probe exited with status 2: ls: cannot",
                      self.failure({"ready": ready}, duration="1s"))
        self.assertIn("exceeded `ready.timeout`", self.failure({"ready": {"command": IDLE}}))

    def test_others_wait_for_a_program_that_exits(self):
        groups = {"migrate": {"run": ["sleep", "2"], "ready": {"exits": True}}}
        self.lines(echo("started"), {"at": "5s", "stop": "migrate"}, cluster={"groups": groups})
        self.assertEqual((self.seconds("printed"), self.seconds("stopped")), ([2], [5]))
        self.assertIn("status 1", self.failure({"run": ["false"], "ready": {"exits": True}}))

    def test_mistakes(self):
        for url in ("https://localhost/", "http://localhost:0/", "http://localhostile/", "up"):
            self.assertIn("plain HTTP", self.error({"ready": {"url": url}}))
        self.assertIn("exactly one", self.error({"ready": {"port": 1, "command": IDLE}}))


class Exec(KeysCase):
    def test_a_command_runs_on_the_node_and_triggers_the_next(self):
        config = {"setup": ["sh", "-c", "sleep 2; echo elected >$MUSTER_STATE/f"],
                  "leads": {"output": "elected", "until": "lost"}, "events": {"seen": "elected"}}
        self.write(config, {"at": "1s", "exec": "n2", "run": "show", "as": "same"},
                   {"when": "exec.succeeded", "exec": "same", "run": ["echo", "$(MUSTER_NODE)"]},
                   nodes=2, cluster={"commands": {"show": ["cat", "$(MUSTER_STATE)/f"]}})
        self.play(0, "--check-determinism")
        self.assertEqual(self.printed(), ["elected", "n2"])
        self.assertEqual((self.seconds("seen"), self.seconds("leader_elected")), ([2], []))

    def test_a_failure_fails_the_run_unless_allowed(self):
        entry = {"at": "1s", "exec": "n1", "run": ["sh", "-c", "echo no quorum; exit 3"]}
        self.assertRegex(self.failure({}, entry),
                         r"(?s)commands_succeed violated.*status 3; its last line: no quorum")
        self.muster(0, "shrink", "x.yaml", "-o", "small.yaml", "--jobs", 1)
        self.assertRegex((self.folder / "small.yaml").read_text(), "(?s)timeline:.*-c.*exit 3")
        self.lines({}, {**entry, "may_fail": True})
        self.assertEqual(self.seconds("exec.failed"), [1])

    def test_a_command_that_does_not_end(self):
        entry = {"at": "1s", "exec": "n1", "run": shell("(sleep 5; echo late)")}
        self.write({}, entry)
        self.assertIn("recovery not met", self.play(2))
        self.assertEqual(self.lines({}, {**entry, "timeout": "2s", "may_fail": True}), [])
        self.assertEqual(self.seconds("exec.failed"), [3])
        self.assertEqual(self.lines({}, entry, {"at": "2s", "crash": "n1", "for": "1s"}), [])
        self.write({"setup": IDLE}, {**entry, "every": "1ms", "count": 17})
        self.assertIn("16 unfinished", self.play(2))

    def test_mistakes(self):
        entry = {"at": "1s", "exec": "n1"}
        self.assertIn("'run' is missing", self.error({}, entry))
        self.assertIn("as a list", self.error({}, {**entry, "run": "ls -l"}))
        self.assertIn("needs a program", self.error({}, {**entry, "run": []}))
        self.assertIn("'time: virtual'", self.error({"time": "real"}, {**entry, "run": IDLE}))


class Date(KeysCase):
    def test_a_timestamp_sets_the_clocks_of_nodes_and_redis(self):
        script = ("date +%s; exec 3<>/dev/tcp/$REDIS_HOST/6379; echo TIME >&3; "
                  "sed -n '3{p;q}' <&3")
        self.assertEqual(self.lines({"run": ["bash", "-c", script], "ready": {"exits": True}},
                                    clocks={"date": "2033-05-18T06:03:20+02:30"}),
                         ["2000000000"] * 2)
        for date in ("2027-02-29", "1970-01-01", "today", "2030-01-01T24:00:00", "2030-1-1"):
            self.assertIn("is not a date", self.error({}, clocks={"date": date}))

    @pytest.mark.ci
    def test_now_is_kept_in_traces_and_findings(self):
        before = time.time()
        self.failure({"run": ["sh", "-c", "date +%s; mkdir $HOME/d && exec sleep 99"]},
                     {"at": "1s", "stop": "n1", "for": "1s"}, clocks={"date": "now"})
        self.assertTrue(before - 1 <= int(self.printed()[0]) <= time.time() + 1)
        time.sleep(1.1)
        self.assertIn("identical", self.muster(0, "replay", "traces/x-1.jsonl"))
        self.write({"run": ["sh", "-c", "mkdir $MUSTER_STATE/d && exec sleep 99"]},
                   clocks={"date": "now"}, fuzz={"faults": ["stop"], "surroundings": True})
        self.muster(1, "fuzz", "x.yaml", "--fail-fast", "--runs", 20, "-o", "found", "--jobs", 1)
        dates = {re.search(r'(?s)include: .*date: .(\d+-[-\dT:]+Z)', path.read_text())[1]
                 for path in (self.folder / "found").glob("*.yaml")}
        self.assertEqual(len(dates), 1)

    @pytest.mark.ci
    def test_a_fresh_certificate(self):
        subprocess.run("openssl req -x509 -newkey ed25519 -nodes -keyout k -out c -subj /CN=a"
                       .split(), cwd=self.folder, check=True, capture_output=True)
        config = {"run": ["openssl", "verify", "-CAfile", "c", "c"], "ready": {"exits": True}}
        self.assertIn("clocks: {date: now}", self.failure(config, clocks={"date": "2020-01-01"}))
        self.assertEqual(self.lines(config, clocks={"date": "now"}), ["c: OK"])


class Includes(KeysCase):
    def test_a_scenario_extends_another_under_its_own_name(self):
        entry = {"at": "1s", "exec": "n1", "run": ["echo", "base"]}
        self.write({}, entry, name="base")
        (self.folder / "x.yaml").rename(self.folder / "base.yaml")
        (self.folder / "x.yaml").write_text(
            "include: base.yaml\ntimeline: [{at: 2s, exec: n1, run: [echo, more]}]")
        self.play(0, "--strict")
        self.assertEqual(self.printed(), ["base", "more"])


class Explanations(KeysCase):
    def test_a_probe_is_named_only_if_the_program_fails(self):
        probe = "syscall 425, 1, 0 for 1, 2; open F, '/proc/nothing'; stat '/sys/none'; "
        self.lines({"run": ["perl", "-e", probe + "sleep"]})
        for config in ({"run": ["perl", "-e", probe]},
                       {"run": ["perl", "-e", probe + "sleep"], "ready": {"output": "up"}}):
            output = self.failure(config)
            self.assertEqual(output.count("system call io_uring_setup failed"), 1)
            self.assertRegex(output, "/proc/nothing does not exist\n */sys/none does not exist")

    @pytest.mark.ci
    def test_a_failure_names_a_busy_loop(self):
        for loop, count in ("1", 1), ("select undef, undef, undef, .01", 0):
            script = f"$end = time + 3; {loop} while time < $end; "
            self.assertEqual(self.failure({"run": ["perl", "-e", script]}).count(
                "on n1 has run for a second without waiting"), count)
            self.lines({"run": ["perl", "-e", script + "sleep"]})

    def test_replay_names_what_differs(self):
        script, trace = self.folder / "p.sh", self.folder / "traces" / "x-1.jsonl"
        script.write_text("echo one; exit 1")
        self.failure({"run": ["sh", "p.sh"]})
        self.assertNotIn("recorded", self.muster(0, "replay", trace))
        text = re.sub('"--machine":"[^"]*"', r'"--machine":"2.6\\nZ80\\n"', trace.read_text())
        trace.write_text(text)
        self.assertRegex(self.muster(0, "replay", trace),
                         "identical.*\n  kernel: recorded on 2.6, .*\n  CPU: recorded on Z80, ")
        trace.write_text(re.sub('"version":"[^"]*"', '"version":"0.2.0"', text, count=1)
                         .replace('"data":"one"', '"data":"two"'))
        self.assertRegex(self.muster(3, "replay", trace),
                         "(?s)another version.*by 0.3.0.*the same failure still occurs")
        script.write_text("sleep 99")
        self.assertRegex(self.muster(3, "replay", trace), "changed file: p.sh\n.*no longer occurs")
