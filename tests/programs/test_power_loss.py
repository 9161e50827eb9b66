# SPDX-License-Identifier: Apache-2.0
"""Real stores and random operations under power loss. `Sample` is quick, the others are slow."""

import ast
import glob
import json
import pathlib
import random
import zlib

import pytest

from crash_model import Disk
from test_virtual_time import VirtualCase

PROGRAMS = pathlib.Path(__file__).resolve().parent / "disk"
PYTHON = ["/usr/bin/python3", "-S"]
REMOVE_EMPTY_LOCK = 'f=$PGDATA/postmaster.pid; test -s $f || rm -f $f; exec "$@"'
CRASHES = [{}, {"disk": "torn"}, {"disk": "torn"}, {"disk": "torn", "keeps": "metadata"}]


def etcd(safe):
    return {"run": ["etcd", "--data-dir=$(MUSTER_STATE)/data", "--heartbeat-interval=10",
                    "--election-timeout=50", "--snapshot-count=50",
                    "--listen-client-urls=http://0.0.0.0:2379", f"--unsafe-no-fsync={not safe}",
                    "--advertise-client-urls=http://db:2379"],
            "ready": {"output": "ready to serve client"}}


def postgres(safe, wrapper=("sh", "-c", REMOVE_EMPTY_LOCK, "sh")):
    return {"setup": ["sh", "-ec", """initdb -U postgres -A trust --no-locale -N --wal-segsize=1
                echo host all all all trust >>$PGDATA/pg_hba.conf
                echo 'create table t(v int primary key,data text)' | postgres --single postgres"""],
            "run": [*wrapper, "postgres", "-h", "0.0.0.0", "-k", "", "--shared_buffers=1MB",
                    "--max_connections=8", "--recovery_init_sync_method=syncfs", f"--fsync={safe}"],
            "env": {"PGDATA": "$(MUSTER_STATE)/data", "TZ": "UTC",
                    "PATH": ":".join(glob.glob("/usr/lib/postgresql/*/bin") + ["$(PATH)"])},
            "ready": {"output": "ready to accept connections"}}


class StoreCase(VirtualCase):
    def store(self, words, seconds, server=None, every="10ms..60ms", **keys):
        config = {"run": [*PYTHON, "stores.py", *words.split()], "directory": str(PROGRAMS),
                  "env": {"PYTHONPATH": "/usr/lib/python3/dist-packages"},
                  "ready": {"output": "opened"}}
        self.write("", config, version=2, duration=f"{seconds + 3}s",
                   cluster={"groups": {"db": server}} if server else None,
                   workload={"model": "set", "clients": "n1", "operations": {"add": 1},
                             "every": every, "timeout": "500ms", "until": f"{seconds}s"}, **keys)

    def crash_store(self, words, count, seed, server=None, code=0):
        """Most crashes directly follow a file operation, also during recovery."""
        draw = random.Random(seed)
        node, period = ("db", 500) if server else ("n1", 200)
        timeline = []
        for i in range(count):
            at = 2000 + i * period
            trigger = {"at": f"{at}ms..{at + 50}ms"}
            if code == 0 and i % 3 == 1:
                trigger = {"when": draw.choice(["file.written", "file.synced"]),
                           "after": f"{at}ms", "nth": draw.randint(1, 2)}
            elif code == 0 and i % 3 == 2:
                timeline.append({"at": f"{at}ms", "crash": node, "disk": "cached", "for": "5ms"})
                trigger = {"when": "file.synced" if "writemap" in words else "file.written",
                           "after": f"{at + 1}ms", "nth": draw.randint(1, 6)}
            if "writemap" in words and "when" in trigger:  # stores have no events
                trigger.update({"when": "op_invoke", "nth": 1, "then": f"{draw.randint(1, 4)}ms"})
            timeline.append({**trigger, "crash": node, "for": "5ms", **draw.choice(CRASHES)})
        seconds = count * period // 1000 + (12 if code else 3)  # time to call a recovery hung
        self.store(words, seconds, server, timeline=timeline,
                   expect=[{"event": "crash", "at_least": len(timeline)},
                           {"event": "op_ok", "at_least": 2 * count}])
        return self.muster(code, "run", "x.yaml", "--seed", seed, "--strict")

    def crashes(self, model, count, crash):
        """(model of the disk, state that was found) for each crash of random_operations.py."""
        self.write("", {"run": [*PYTHON, "random_operations.py"], "directory": str(PROGRAMS),
                        "events": {"done": "^done"}}, version=2, disk={"model": model},
                   duration=f"{count + 1}s",
                   timeline=[{"at": "900ms", "every": "1s", "count": count, "crash": "n1",
                              "for": "800ms", **crash}])
        self.play(0)
        disks, trees = [], []
        for line in self.printed():
            if line.startswith("found "):
                trees.append(ast.literal_eval(zlib.decompress(bytes.fromhex(line[6:])).decode()))
                disks.append(Disk(trees[-1]))
            elif line != "done":
                disks[-1].apply(*ast.literal_eval(line))
        self.assertEqual([len(trees), len(self.records("done"))], [count + 1] * 2)
        self.assertGreater(len(self.records("disk.damaged")), count // 3)
        for i, (disk, tree) in enumerate(zip(disks, trees[1:])):
            self.assertTrue(disk.allows(model, tree), f"{model} {json.dumps(crash)}: crash {i + 1}")
        return list(zip(disks, trees[1:]))


@pytest.mark.ci
class Sample(StoreCase):
    def test_random_operations_leave_possible_states(self):
        for model in "ext4", "xfs", "posix":
            self.crashes(model, 15, {"disk": "torn"})

    def test_sqlite_needs_its_syncs(self):
        self.crash_store("sqlite wal full", 9, 1)
        self.assertIn("never synced", self.crash_store("sqlite wal off", 2, 1, code=1))


@pytest.mark.release
class Models(StoreCase):
    def check(self, model, *others):
        states = [state for count, crash in zip((60, 200, 60), [CRASHES[0], *CRASHES[2:]])
                  for state in self.crashes(model, count, crash)]
        unchanged = [disk.allows(model, old) for (_, old), (disk, _) in zip(states, states[1:60])]
        self.assertIn(False, unchanged)  # losing synced changes is noticed
        for other in others:  # so the models differ, and the check can fail
            self.assertFalse(all(disk.allows(other, tree) for disk, tree in states), other)

    def test_ext4(self):
        self.check("ext4", "xfs")

    def test_xfs(self):
        self.check("xfs", "ext4")

    def test_posix(self):
        self.check("posix", "ext4", "xfs")


@pytest.mark.tooling
class Stores(StoreCase):
    """300 power losses each: half on XFS, half on ext4."""

    def check(self, safe, unsafe, server=lambda _: None):
        for seed in range(2, 8):
            self.crash_store(safe[seed % len(safe)], 50, seed, server(True))
        self.assertRegex(self.crash_store(unsafe, 3, 3, server(False), 1), " synced; ")

    def test_sqlite(self):
        self.check(["sqlite wal full", "sqlite delete extra", "sqlite truncate full"],
                   "sqlite delete off")

    def test_lmdb(self):
        self.check(["lmdb sync", "lmdb sync", "lmdb sync writemap"], "lmdb writemap")

    def test_leveldb(self):
        self.check(["leveldb sync"], "leveldb")

    def test_etcd(self):
        self.check(["etcd"], "etcd", etcd)

    def test_postgres(self):
        self.check(["postgres"], "postgres", postgres)

    def test_postgres_does_not_start_with_an_empty_lock_file(self):
        self.store("postgres", 2, postgres(True, ()), expect_failure="service_runs", timeline=[
            {"at": "1500ms", "crash": "db", "for": "200ms"},
            {"when": "file.written", "path": "postmaster.pid", "after": "1600ms", "crash": "db",
             "disk": "torn", "keeps": "metadata", "for": "5ms"}])
        self.play(0)
        self.assertIn('"postmaster.pid" is empty', self.records("service_failed")[0]["data"])
