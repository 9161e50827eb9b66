# SPDX-License-Identifier: Apache-2.0
"""A folder with a scenario and a member in it, and `muster run` there."""

import json
import os
import pathlib
import subprocess
import tempfile
import time
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
SECOND = 10 ** 9
PATIENCE = 120  # seconds


def wait_for(condition):
    deadline = time.monotonic() + PATIENCE
    while not condition():
        if time.monotonic() > deadline:
            raise TimeoutError
        time.sleep(0.02)


def in_plain_surroundings(scenario):
    """The scenario in real time, on the host's files and with an ideal network and disk, except
    where it says otherwise."""
    cluster = scenario["cluster"]
    config = {"time": "real", "resolver": "hosts", "tcp": "ideal", **cluster.get("config", {})}
    is_virtual = config["time"] == "virtual"

    def plain(keys):
        return {"port": "auto", "slow_stop": "fail",
                **({"child_crash": "ignore"} if is_virtual else {}),
                **({} if {"image", "machine"} & set(keys) else {"root": "shared"}), **keys}

    has_nodes = "run" in config or "image" in config
    cluster = {**cluster, "config": plain(config) if has_nodes else config}
    if "groups" in cluster:
        cluster["groups"] = {name: plain(keys) for name, keys in cluster["groups"].items()}
    disk = {"disk": {"model": "durable", **scenario.get("disk", {})}} if is_virtual else {}
    return {**scenario, "cluster": cluster, **disk}


class RealCase(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory(ignore_cleanup_errors=True)
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        self.program = os.environ["MUSTER"]
        self.temporary = self.folder / "tmp"
        self.temporary.mkdir()
        self.environment = {**os.environ, "TMPDIR": str(self.temporary),
                            "XDG_CACHE_HOME": str(self.folder / "cache")}

    def write(self, member, config=None, nodes=1, **keys):
        """x.yaml, whose members run a shell script. In it `ask` sends a command to Redis.
        A test that passes `version` gets its defaults instead of the plain surroundings."""
        (self.folder / "member.sh").write_text(  # redis-cli hangs under libfaketime
            'ask() { LD_PRELOAD= redis-cli -u "$REDIS_URL" "$@" 2>&1; }\n' + member + "\n")
        cluster = {"process": "command", "nodes": nodes,
                   "config": {"run": ["sh", "member.sh"], **(config or {})}}
        scenario = {"version": 2, "duration": "60s", "cluster": cluster, **keys}
        if "version" not in keys:
            scenario = in_plain_surroundings(scenario)
        (self.folder / "x.yaml").write_text(json.dumps(scenario))

    def start(self, *words):
        return subprocess.Popen([self.program, *map(str, words)], cwd=self.folder,
                                env=self.environment, text=True, start_new_session=True,
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT)

    def finish(self, process, code):
        """Its output, which ends when the guards have ended, too."""
        output, _ = process.communicate(timeout=PATIENCE * 6)
        if code is not None:
            self.assertEqual(process.returncode, code, output)
        self.assertEqual(list(self.temporary.iterdir()), [])
        return output

    def muster(self, code, *words):
        return self.finish(self.start(*words), code)

    def play(self, code, *words):
        return self.muster(code, "run", "x.yaml", "--trace-dir", "traces", *words)

    def records(self, kind):
        lines = (self.folder / "traces" / "x-1.jsonl").read_text().splitlines()
        return [r for r in map(json.loads, lines) if r.get("k") == kind]

    def printed(self):
        return [r.get("data", "") for r in self.records("printed")]

    def play_to_exit(self):
        """The lines of a member that ends the run by `exit 9` when it has seen enough."""
        self.assertIn("exited with status 9 by itself", self.play(1))
        return self.printed()

    def report(self, *words):
        """The scenarios of the JSON report, by their paths."""
        output = self.muster(None, "run", *words, "--json", "report.json")
        self.assertTrue((self.folder / "report.json").exists(), output)
        report = json.loads((self.folder / "report.json").read_text())
        return {s["path"]: s for s in report if "path" in s}
