# SPDX-License-Identifier: Apache-2.0
"""Puts and deletes random keys, and now and then compacts the history."""
import base64
import http.client
import json
import random
import time
from typing import Any


def call(path: str, **body: object) -> Any:
    link = http.client.HTTPConnection("etcd", 2379, timeout=2)
    link.request("POST", "/v3/" + path, json.dumps(body))
    reply = json.load(link.getresponse())
    if "error" in reply:
        raise ValueError(reply["error"])
    return reply


while True:
    key = base64.b64encode(b"key%d" % random.randrange(10)).decode()
    try:
        reply = call("kv/deleterange", key=key) if random.random() < 0.5 else {}
        if not reply.get("deleted"):
            reply = call("kv/put", key=key, value=key)
        revision = reply["header"]["revision"]
        print(f"wrote revision {revision}")
        if random.random() < 0.2:
            call("kv/compaction", revision=revision)
    except (OSError, ValueError, http.client.HTTPException) as error:
        print(f"error: {error}")
    time.sleep(0.25)
