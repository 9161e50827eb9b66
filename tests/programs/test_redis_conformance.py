# SPDX-License-Identifier: Apache-2.0
"""Each Redis fault leaves the same state in the simulator, in `muster redis` and on real servers.

Every timeline is over before the probe begins, so a slow machine sees the same results."""

import json
import os
import subprocess

import pytest

from real_case import RealCase

pytestmark = [pytest.mark.ci, pytest.mark.realtime]


def put(key, value="v", **more):
    return {"store": "set", "key": key, "value": value, **more}


def fault(name, lasts=None, **more):
    return {"store": name, **({"for": lasts} if lasts else {}), **more}


LONG = "lock:" + "x" * 5000
LAGGING = {"replicas": 2, "lag": "50s"}
# name: the `store` section, faults 10 ms apart, and commands with their replies
CASES = {
    "evict": ({}, [*(put(f"a:lock:{i}") for i in range(20)), put(LONG), put("b[1]"), put("job:7:x"),
                   put("kept"), *(fault("evict", key=k) for k in ("lock", "b[1]", "job:*:x"))],
              [("DBSIZE", "1"), ("GET kept", "v")]),
    "commands_under_an_error": (
        {}, [put("a"), fault("answer", error="NOREPLICAS"), fault("flushall"), put("b"), put("c"),
             put("d", **{"for": "5ms"}), fault("evict", key="c")],
        [("EXISTS a c d", "0"), ("GET b", "v"), ("SET e 1", "NOREPLICAS")]),
    "errors_are_layers": (
        {}, [fault("answer", "50s", error="OOM"), fault("answer", "15ms", error="NOREPLICAS"),
             fault("restart")], [("SET a 1", "OOM")]),
    "restart": ({"persistence": "none"}, [put("a"), fault("answer", error="OOM"), fault("restart")],
                [("INCR a", "1")]),
    "crash_ends": ({"persistence": "always"}, [put("a"), fault("crash", "5ms")], [("GET a", "v")]),
    "crashes_overlap": ({}, [fault("crash", "50s"), fault("crash", "5ms")], [("PING", "gone")]),
    "crash_of_a_replica": (LAGGING, [put("a"), fault("crash", replica=1)], [("GET a", "v")]),
    "failover": (LAGGING,
                 [put("a"), fault("crash"), fault("failover"), put("b"), fault("failover")],
                 [("DBSIZE", "0"), ("INCR a", "1")]),
    "rejoin": ({**LAGGING, "replicas": 1},
               [fault("failover"), fault("rejoin"), fault("crash"), fault("failover")],
               [("INCR a", "1")]),
    "restore": ({"persistence": "none"}, [put("a"), fault("dump"), put("a", "new"),
                                          fault("crash", "15ms"), fault("restore")],
                [("GET a", "v")]),
    "stale_address": (LAGGING, [fault("stale_address", "50s"), fault("stale_address", "15ms"),
                                fault("demote")], [("SET a 1", "READONLY")]),
    "one_reply": ({}, [fault("lose_reply")], [("INCR a", "gone"), ("INCR a", "2")]),
    "all_replies": ({}, [fault("lose_reply", "50s")], [("INCR a", "gone"), ("INCR a", "gone")]),
}


def sections(name):
    store, faults, _ = CASES[name]
    return {"store": store,
            "timeline": [{"at": f"{10 * i + 10}ms", **f} for i, f in enumerate(faults)]}


def first_word(line):
    return "gone" if line.startswith(("Error", "Could not")) else line.split()[0]


class Conformance(RealCase):
    def simulated(self, name):
        script = ""
        for command, reply in CASES[name][2]:
            # The simulated client leaves a replica before it sends a command.
            script += (f"sleep(5000) r, e = redis({json.dumps(command.split())[1:-1]})\n"
                       "r = tostring(r or e:match('^%u+') or 'gone')\n"
                       f"assert(r == '{reply.replace('READONLY', 'gone')}', r)\n")
        cluster = {"process": "lua", "nodes": 1,
                   "script": f"local probed, r, e = event 'probed'\n{script} probed()"}
        self.write("", cluster=cluster, expect=[{"event": "probed", "count": 1}], **sections(name))
        self.play(0)

    def served(self, name):
        keys = sections(name)
        keys["timeline"] += [{"at": "500ms", "clock": "store", "step": "1s"}]
        self.write("", **keys)
        words = [os.environ["MUSTER"], "redis", "--port", "0", "--scenario", "x.yaml"]
        with subprocess.Popen(words, cwd=self.folder, text=True, stdout=subprocess.PIPE) as server:
            try:
                port = server.stdout.readline().split(":")[1].strip()
                next(line for line in server.stdout if "clock" in line)
                return [subprocess.getoutput(f"redis-cli -p {port} {command}")
                        for command, _ in CASES[name][2]]
            finally:
                server.terminate()

    def relayed(self, name, redis):
        keys = sections(name)
        asks = "".join(f"ask {command}\n" for command, _ in CASES[name][2])
        self.write(f"sleep 1\n{asks}exit 9", {"redis": redis}, **keys)
        return [line for line in self.play_to_exit() if line]

    def check(self, name):
        self.simulated(name)
        replies = {"served": self.served(name), "fake": self.relayed(name, "fake"),
                   "real": self.relayed(name, "real")}
        for backend, lines in replies.items():
            self.assertEqual(list(map(first_word, lines)), [r for _, r in CASES[name][2]], backend)


for case in CASES:
    setattr(Conformance, "test_" + case, lambda self, name=case: self.check(name))


class Durability(RealCase):
    def test_wait_counts_the_replicas_that_have_the_write(self):
        for lag, timeout, wanted in ("200ms", 0, "1"), ("50s", 200, "0"):
            self.write(f"sleep 0.2; printf 'SET k 1\\nWAIT 1 {timeout}\\n' | ask; exit 9",
                       {"redis": "fake"}, store={"replicas": 2, "lag": lag},
                       timeline=[{"at": "0s", **fault("crash", replica=2)}])
            self.assertEqual(self.play_to_exit(), ["OK", wanted])


class Effectiveness(RealCase):
    def idle(self, member, faults, **keys):
        """The number of warnings about faults without effect."""
        self.write(member, {"leads": {"output": "elected"}}, timeline=faults, **keys)
        return self.muster(0, "run", "x.yaml").count("no effect in")

    def test_faults_that_no_member_meets_are_reported(self):
        faults = [{"reset": "n1"}, {"partition": [["n1"], ["store"]]}, fault("restart"), put("a"),
                  fault("crash"), fault("slow", latency="1s"), fault("lose_reply"),
                  fault("answer", error="OOM"), {"link": "n1-store", "latency": "1s"}]
        self.assertEqual(self.idle("echo elected; exec sleep 99",
                                   [{"at": "1s", **f} for f in faults], duration="3s"), len(faults))

    def test_faults_that_a_member_meets_are_not(self):
        faults = [fault("restart"), put("a"), fault("flushall"), fault("slow", latency="1ms"),
                  fault("lose_reply"), fault("answer", error="OOM"),
                  {"link": "n1-store", "latency": "9ms"}]
        timeline = [*({"at": "1ms", **f} for f in faults),
                    {"when": "leader_elected", "partition": [["n1"], ["store"]]},
                    {"at": "4900ms", "reset": "n1"}]
        member = "until ask SET a 1 | grep OOM; do :; done; echo elected; ask -r -1 -i 0.1 PING"
        self.assertEqual(self.idle(member + "; exec sleep 99", timeline, duration="5s"), 0)

    def test_a_real_replica_lags_from_the_start(self):
        self.write("ask SET a 1; echo elected; ask BLPOP none 0; ask EXISTS a; exit 9",
                   {"redis": "real", "leads": {"output": "elected"}}, store=LAGGING,
                   timeline=[{"when": "leader_elected", "then": "3s", "store": "failover"}])
        self.assertEqual(self.play_to_exit()[-1], "0")
