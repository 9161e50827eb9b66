# SPDX-License-Identifier: Apache-2.0
"""A seed gives the same hash in two checkouts that differ in path, file system, file times, order
of creation, umask, PATH and, if the test runs as root, user."""

import glob
import json
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

import pytest

from real_case import ROOT
from test_machine import copy_muster

pytestmark = pytest.mark.release

OTHER_USER = 54321
FILES = {
    "data/a": "1", "data/b": "2", "data/c": "3", "data/d": "4",
    "module.py": "",
    "main.py": """import asyncio, module, os, tempfile
print(module, id(module), os.getuid(), tempfile.mkdtemp(), os.statvfs("."), os.listdir("/tmp"))
print([(e.name, e.stat()[1:]) for e in os.scandir("data")], open("data/a", "a").write("x"))
asyncio.run(asyncio.sleep(1)), print("done"), asyncio.run(asyncio.sleep(99))""",
    "main.js": """const fs = require("fs"), os = require("os");
console.log(__filename, os.userInfo(), os.cpus(), fs.statSync("data/a").mtime, Math.random());
require("http").createServer((q, r) => fs.createReadStream("data/a").pipe(r)).listen(80, () =>
  require("http").get("http://n1/", () => fs.writeFile("out", "x", () => console.log("done"))));""",
    "Main.java": """import java.io.File;
public class Main { public static void main(String[] a) throws Exception {
  for (File f : new File("data").listFiles())
    System.out.println(f.getCanonicalPath() + f.lastModified() + new Object());
  System.out.println(System.getProperty("user.name") + File.createTempFile("abc", "") + " done");
  Thread.sleep(99000); } }""",
}


class PortableHashes(unittest.TestCase):
    def hash_in(self, parent, name, files, user, path):
        with tempfile.TemporaryDirectory(dir=parent) as top, tempfile.TemporaryDirectory() as tools:
            checkout = pathlib.Path(top, name)
            (checkout / "data").mkdir(parents=True)
            for file, text in files:
                (checkout / file).write_text(text)
                os.utime(checkout / file, (len(name), len(name)))
            os.chmod(tools, 0o755)
            if user:
                subprocess.run(["chown", "-R", f"{user}:{user}", top], check=True)
            output = subprocess.run(
                [copy_muster(tools), "run", "x.yaml", "--strict", "-j1"],
                cwd=checkout, env={"TMPDIR": top, "HOME": top, "PATH": f"{checkout}/bin:{path}"},
                user=user, group=user, umask=0o77 if user else 0o22, text=True,
                stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
            self.assertEqual(output.returncode, 0, output.stdout)
            self.assertEqual(glob.glob(f"{top}/muster-*"), [])
            return re.search(r"\b[0-9a-f]{16}\b", output.stdout)[0]

    def check(self, run, server=None):
        path = "/usr/local/bin:/usr/bin:/bin"
        if not shutil.which(run[0], path=path):
            self.skipTest(f"{run[0]} is not installed")
        config = {"run": run, "events": {"done": "done"}}
        scenario = {"version": 2, "duration": "8s", "expect": [{"event": "done", "at_least": 1}],
                    "cluster": {"process": "command", "nodes": 1, "config": config}}
        files = dict(FILES)
        if server:
            files["server.inc.yaml"] = (ROOT / f"examples/servers/{server}.inc.yaml").read_text()
            scenario["include"] = ["server.inc.yaml"]
            config.update(after=[server], ready={"exits": True})
        files["x.yaml"] = json.dumps(scenario)
        self.assertEqual(self.hash_in("/tmp", "a", files.items(), None, path),
                         self.hash_in("/dev/shm", "a/much/longer path", reversed(files.items()),
                                      OTHER_USER if os.geteuid() == 0 else None,
                                      f"/home/other/.local/bin:{path}:/usr/games"))

    def test_python(self):
        self.check(["python3", "main.py"])

    def test_node(self):
        self.check(["node", "main.js"])

    def test_java(self):
        self.check(["java", "-XX:TieredStopAtLevel=1", "Main.java"])

    def test_etcd(self):
        self.check(["python3", "-c", "import urllib.request as r; print(r.urlopen("
                    """'http://etcd1:2379/v3/kv/put', b'{"key": "YQ=="}').read(), 'done')"""],
                   "etcd")

    def test_postgres(self):
        self.check(["psql", "-c", "create table t as select random()", "-c",
                    "select *, 'done' from t"], "postgres")
