# SPDX-License-Identifier: Apache-2.0
"""A `set` workload on a store: stores.py KIND [OPTION...]. Damaged data ends the process."""

import json
import os
import sys


def payload(value):
    """Sizes vary, so that records cross sectors and pages."""
    return b"%08d" % value * (1 + value * 37 % 400)


def checked(rows):
    rows = [(int(key), bytes(data)) for key, data in rows]
    assert all(data == payload(key) for key, data in rows), "an item is damaged"
    return [key for key, _ in rows]


def sqlite(journal, synchronous):
    import sqlite3
    db = sqlite3.connect("db", isolation_level=None)
    for pragma in f"synchronous={synchronous}", f"journal_mode={journal}", "wal_autocheckpoint=20":
        db.execute("pragma " + pragma)
    db.execute("create table if not exists t(v integer unique, data)")
    assert db.execute("pragma integrity_check").fetchone()[0] == "ok"
    return (lambda v: db.execute("insert into t values(?, ?)", (v, payload(v))),
            lambda: checked(db.execute("select * from t")))


def lmdb(*options):
    import lmdb
    env = lmdb.open("db", map_size=1 << 26, writemap="writemap" in options, sync="sync" in options)

    def add(v):
        with env.begin(write=True) as txn:
            txn.put(b"%d" % v, payload(v))
    return add, lambda: checked(env.begin().cursor())


def leveldb(*options):
    import plyvel
    db = plyvel.DB("db", create_if_missing=True, write_buffer_size=65536)
    return lambda v: db.put(b"%d" % v, payload(v), sync="sync" in options), lambda: checked(db)


def file(*steps):
    """Steps: truncate or write (a new file), rename, and a sync of the file or the directory."""
    items = json.load(open("items")) if os.path.exists("items") else []

    def add(v):
        with open("items" if "truncate" in steps else "items.new", "wb", 0) as out:
            out.write(json.dumps(items + [v]).encode())
            for step in steps[1:]:
                if step == "rename":
                    os.rename("items.new", "items")
                else:
                    os.fsync({"file": out, "directory": directory}[step])
        items.append(v)
    directory = os.open(".", os.O_RDONLY)
    return add, lambda: items


def etcd():
    import base64
    import urllib.request

    def post(path, **fields):
        body = json.dumps({k: base64.b64encode(v).decode() for k, v in fields.items()}).encode()
        return json.load(urllib.request.urlopen("http://db:2379/v3/kv/" + path, body, 0.2))
    return (lambda v: post("put", key=b"%d" % v, value=payload(v)),
            lambda: checked((base64.b64decode(kv["key"]), base64.b64decode(kv["value"]))
                            for kv in post("range", key=b"\0", range_end=b"\0").get("kvs", [])))


def postgres():
    import socket
    idle = []

    def exchange(stream, kind, body):
        stream.write(kind + (len(body) + 4).to_bytes(4, "big") + body)
        stream.flush()
        rows = []
        while kind != b"Z":
            kind = stream.read(1)
            body = kind and stream.read(int.from_bytes(stream.read(4), "big") - 4)
            if kind in (b"", b"E"):
                raise OSError(body)
            rows += [body[6:].split()] * (kind == b"D")
        return rows

    def query(text):
        if not idle:
            stream = socket.create_connection(("db", 5432), 0.2).makefile("rwb")
            exchange(stream, b"", b"\0\3\0\0user\0postgres\0\0")
        else:
            stream = idle.pop()
        rows = exchange(stream, b"Q", text + b"\0")
        idle.append(stream)
        return rows
    return (lambda v: query(b"insert into t values(%d, '%s')" % (v, payload(v))),
            lambda: checked(query(b"select v || ' ' || data from t")))


os.chdir(os.environ["MUSTER_STATE"])
add, read = globals()[sys.argv[1]](*sys.argv[2:])
print("opened")
for op in map(json.loads, sys.stdin):
    try:
        if op["f"] == "add":
            add(op["value"])
        result = {"type": "ok", "value": op["value"] if op["f"] == "add" else read()}
    except OSError if sys.argv[1] in ("etcd", "postgres") else () as error:
        result = {"type": "info", "error": str(error)[:100]}
    print(json.dumps({"id": op["id"], **result}))
