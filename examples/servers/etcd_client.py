# SPDX-License-Identifier: Apache-2.0
"""Performs the operations of a `register` workload on etcd. client1 talks to etcd1, and so on."""
import json
import os
import sys
from base64 import b64decode, b64encode
from http.client import HTTPConnection, HTTPException
from typing import Any

etcd = HTTPConnection(os.environ["MUSTER_NODE"].replace("client", "etcd"), 2379, timeout=0.8)


def encode(value: object) -> str:
    return b64encode(str(value).encode()).decode()


def call(method: str, **request: object) -> Any:
    etcd.request("POST", f"/v3/kv/{method}", json.dumps(request))
    reply = json.load(etcd.getresponse())
    if "header" not in reply:
        raise HTTPException(reply["message"])
    return reply


def perform(f: str, value: Any) -> dict[str, object]:
    key = encode("register")
    if f == "read":
        found = call("range", key=key, serializable="--serializable" in sys.argv).get("kvs")
        return {"type": "ok", "value": int(b64decode(found[0]["value"])) if found else None}
    if f == "write":
        call("put", key=key, value=encode(value))
        return {"type": "ok"}
    reply = call("txn", compare=[{"key": key, "target": "VALUE", "value": encode(value[0])}],
                 success=[{"request_put": {"key": key, "value": encode(value[1])}}])
    return {"type": "ok" if reply.get("succeeded") else "fail"}


for op in map(json.loads, sys.stdin):
    try:
        result = perform(op["f"], op["value"])
    except (OSError, HTTPException) as error:
        etcd.close()
        result = {"type": "info", "error": str(error)}  # it may still take effect
    print(json.dumps({"id": op["id"], **result}))
