# SPDX-License-Identifier: Apache-2.0
"""Typing mistakes in a script, its config and its scenario are named, and what works is not."""

import json
import os
import signal
import subprocess

from common import PROGRAMS, Case

LOCK = """local key = "leader"
while true do
  if redis("{set}", key, me, "NX", "PX", config.ttl) == "OK" then leading(true) end
  {more}
  sleep(config.pause or 1000)
end
"""
SCENARIO = """version: 2
seeds: 1..2
duration: 10s
cluster: {{process: lock.lua, nodes: [app1, app2, app3], config: {{ttl: 20s}}}}
{more}"""


class Mistakes(Case):
    def lock(self, more="", set_="SET", scenario=""):
        self.write("lock.lua", LOCK.format(set=set_, more=more))
        self.write("lock.yaml", SCENARIO.format(more=scenario) + "\nalways: [script_runs]\n")

    def run_lock(self, *words, code=0):
        """The warnings, and what was printed."""
        done = self.run_("run", "lock.yaml", "--json", "r.json", *words, code=code,
                         program="muster")
        return [w["text"] for w in json.loads(self.read("r.json"))[0].get("warnings", [])], done


class Commands(Mistakes):
    def test_a_command_that_redis_does_not_know(self):
        self.lock(set_="STE")
        warnings, done = self.run_lock()
        said = ("Redis refused 60 commands of app1, app2 and app3 in 2 runs: "
                "ERR unknown command 'STE'")
        self.assertEqual(warnings, [said])
        self.assertIn(f"  lock.lua:3:3: warning: {said}\n    if redis(\"STE\", key", done.stdout)
        self.assertIn(said, self.run_lock("--strict", code=2)[1].stdout)
        self.lock(set_="STE", scenario="timeline: [{at: 5s, crash: leader}]\n")
        self.assertIn("nobody leads at 5s; Redis refuses what members ask: ERR unknown command "
                      "'STE'", self.run_lock(code=2)[1].stdout)
        os.makedirs(self.path("other"))
        os.rename(self.path("lock.lua"), self.path("other/mine.lua"))
        self.lock()
        self.assertIn("  other/mine.lua:3:3: warning: ",
                      self.run_lock("--process", "other/mine.lua")[1].stdout)

    def test_which_refusals_are_mistakes(self):
        for command, error in {
                "'GET'": "ERR wrong number of arguments for 'get' command",
                "'LPUSH', key, 1": "WRONGTYPE Operation against a key",
                "'SET', 'x', 1, 'PX', '5s'": "ERR value is not an integer or out of range",
                "'EVAL', 'return nothing.x', 0": "ERR user_script:1: ",
                "'EVAL', 'return (', 0": "ERR Error compiling script",
                "'EVAL', 'return redis.call(\"GTE\", 1)', 0": "ERR Unknown Redis command",
        }.items():
            with self.subTest(command):
                self.lock(f"redis({command})")
                warnings = self.run_lock()[0]
                self.assertEqual(len(warnings), 1, warnings)
                self.assertIn(error, warnings[0])

    def test_refusals_that_are_normal(self):
        for command in ("'EVALSHA', ('0'):rep(40), 0", "'RENAME', 'none', 'other'",
                        "'EVAL', 'return redis.error_reply(\"ERR not yours\")', 0"):
            with self.subTest(command):
                self.lock(f"assert(not redis({command}))")
                self.assertEqual(self.run_lock("--strict")[0], [])
        self.lock(scenario="timeline: [{at: 3s, for: 3s, store: answer, error: OOM}]\n")
        self.assertEqual(self.run_lock("--strict")[0], [])

    def test_an_action_without_a_target(self):
        target = "targets: {file: {runs: write}}\n"
        self.lock("act('wriet')", scenario=target)
        warnings, done = self.run_lock()
        self.assertEqual(len(warnings), 1)
        self.assertIn("no target runs 'wriet', did you mean 'write'?; app1, app2 and app3 did it",
                      warnings[0])
        self.assertIn("lock.lua:4:3: warning: ", done.stdout)
        for more in target.replace("write", "wriet"), target.replace("write", "default"), "":
            self.lock("act('wriet')", scenario=more)
            self.assertEqual(self.run_lock("--strict")[0], [], more)


class Configs(Mistakes):
    def warned(self, *words, said=None):
        warnings = self.run_lock(*words)[0]
        self.assertEqual(len(warnings), 1 if said else 0, warnings)
        self.assertIn(said or "", "".join(warnings))

    def test_a_key_that_the_script_never_reads(self):
        self.lock()
        self.warned("--with", "tll=5s", said="the script never reads 'tll', did you mean 'ttl'?")
        self.warned("--with", "pause=2s")
        self.warned("--with", "request_timeout=2s")
        self.write("lock.yaml", self.read("lock.yaml").replace("ttl:", "tlt: 1, ttl:"))
        self.warned(said="the script never reads 'tlt'")
        self.write("other.lua", "sleep(config.wait or 1)\n")
        self.warned("--process", "other.lua")
        self.warned("--process", "other.lua", "--with", "wiat=1s", said="did you mean 'wait'?")
        self.lock("for k, v in pairs(config) do print(k, v) end")
        self.warned("--with", "tll=5s")

    def test_a_time_without_its_unit(self):
        self.lock()
        self.warned("--with", "ttl=5000", said="'5000' has no unit, so the script takes it as "
                                               "5000ms; here stood 20s before")
        self.warned("--with", "ttl=5s")
        self.warned("--with", "pause=500")
        self.lock("local x = config.size")
        for value in "5x", "5 sec", "1.5mins":
            self.warned("--with", f"size={value}", said=f"'{value}' is a text to the script")
        for value in "'\"5x\"'", "5", "v5", "5-6", "1e3", "5ms", "7f3e":
            self.warned("--with", f"size={value}")


class Files(Mistakes):
    def test_a_script_under_a_wrong_name(self):
        self.lock()
        for name, code, said in (("lock.lau", 65, "unknown process 'lock.lau', did you mean"),
                                 ("lock", 65, "unknown process 'lock', did you mean"),
                                 ("lokc.lua", 74, "did you mean"),
                                 ("./lokc.lau", 65, "did you mean './lock.lua'?")):
            self.write("x.yaml", self.read("lock.yaml").replace("lock.lua", name))
            text = self.run_("lint", "x.yaml", code=code).stderr
            self.assertIn(said, text)
            self.assertIn("lock.lua'?", text)
        self.write("x.yaml", self.read("lock.yaml").replace("lock.lua", "mustr"))
        self.assertIn("did you mean 'muster'?", self.run_("lint", "x.yaml", code=65).stderr)


class Readers(Mistakes):
    def test_a_reader_that_has_gone_ends_the_run_without_a_word(self):
        for i in range(300):
            self.write(f"all/s{i:03}.yaml", self.read("calm.yaml"))
        for words in ["run", "all", "--seeds", "1..400"], ["run", "all/s001.yaml", "--json", "-"]:
            with subprocess.Popen([PROGRAMS["trouble"], *words], cwd=self.dir, text=True,
                                  stdout=subprocess.PIPE, stderr=subprocess.PIPE) as run:
                if words[-1] != "-":
                    run.stdout.readline()
                run.stdout.close()
                text = run.stderr.read()
                self.assertEqual(run.wait(timeout=60), -signal.SIGPIPE)
                self.assertNotIn("cannot write", text)
