# SPDX-License-Identifier: Apache-2.0
"""Turns on authentication, writes keys with short leases, and reads each from every member."""
import base64
import http.client
import itertools
import json
import os
import time
from typing import Any

MEMBERS = ["etcd1", "etcd2", "etcd3"]
tokens: dict[str, str] = {}


def call(member: str, path: str, **body: object) -> Any:
    link = http.client.HTTPConnection(member, 2379, timeout=1)
    link.request("POST", "/v3alpha/" + path, json.dumps(body),
                 {"Grpc-Metadata-Token": tokens[member]} if member in tokens else {})
    reply = json.load(link.getresponse())
    if "error" in reply:
        raise ValueError(reply["error"])
    return reply


def as_root(member: str, path: str, **body: object) -> Any:
    try:
        if member not in tokens:
            reply = call(member, "auth/authenticate", name="root", password="test")
            tokens[member] = reply["token"]
        return call(member, path, **body)
    except (OSError, ValueError, http.client.HTTPException) as error:
        print(f"{member}: {error}")
        if "token" in str(error):
            tokens.pop(member, None)
        return {}


for path, body in [("auth/user/add", {"name": "root", "password": "test"}),
                   ("auth/role/add", {"name": "root"}),
                   ("auth/user/grant", {"user": "root", "role": "root"}), ("auth/enable", {})]:
    try:
        call("etcd1", path, **body)
    except (OSError, ValueError, http.client.HTTPException) as error:
        print(f"setup: {error}")
for n in itertools.count():
    key = base64.b64encode(os.urandom(6)).decode()
    lease = as_root(MEMBERS[n % 3], "lease/grant", TTL=3)
    if lease and as_root(MEMBERS[n % 3], "kv/put", key=key, value=key, lease=lease["ID"]):
        for member in MEMBERS:
            for entry in as_root(member, "kv/range", key=key).get("kvs", []):
                print(f"{member} has k{base64.b64decode(key).hex()} at revision",
                      entry["mod_revision"])
    time.sleep(1)
