# SPDX-License-Identifier: Apache-2.0
"""Writes a key through each member, and watches it on each."""
import base64
import contextlib
import http.client
import json
import threading
import time
from collections.abc import Callable

KEY = base64.b64encode(b"key").decode()


def post(member: str, path: str, timeout: float, **body: object) -> http.client.HTTPResponse:
    link = http.client.HTTPConnection(member, 2379, timeout=timeout)
    link.request("POST", "/v3/" + path, json.dumps(body))
    return link.getresponse()


def write(member: str) -> None:
    post(member, "kv/put", 1, key=KEY, value=KEY).read()


def watch(member: str) -> None:
    last = 0
    for line in post(member, "watch", 30, create_request={"key": KEY}):
        for event in json.loads(line).get("result", {}).get("events", []):
            revision = event["kv"]["mod_revision"]
            print(f"{member} sent revision {revision} after {last}\n", end="")
            last = revision


def repeat(action: Callable[[str], None], member: str) -> None:
    while True:
        with contextlib.suppress(OSError, ValueError, http.client.HTTPException):
            action(member)
        time.sleep(0.5)


for name in ("etcd1", "etcd2", "etcd3"):
    for job in (watch, write):
        threading.Thread(target=repeat, args=(job, name)).start()
