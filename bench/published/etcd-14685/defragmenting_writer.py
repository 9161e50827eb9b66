# SPDX-License-Identifier: Apache-2.0
"""Writes to one member and reads from another, and now and then defragments one."""
import base64
import http.client
import json
import random
import time
from typing import Any

KEY = base64.b64encode(b"key").decode()


def call(member: str, path: str, **body: object) -> Any:
    link = http.client.HTTPConnection(member, 2379, timeout=0.5)
    link.request("POST", "/v3/" + path, json.dumps(body))
    reply = json.load(link.getresponse())
    if "error" in reply:
        raise ValueError(reply["error"])
    return reply


while True:
    first, second = random.sample(["etcd1", "etcd2", "etcd3"], 2)
    value = base64.b64encode(random.randbytes(9)).decode()
    try:
        reply = call(first, "kv/put", key=KEY, value=value)
        print(f"{first} has {value} at revision {reply['header']['revision']}")
        for item in call(second, "kv/range", key=KEY).get("kvs", []):
            print(f"{second} has {item['value']} at revision {item['mod_revision']}")
        if random.random() < 0.2:
            call(second, "maintenance/defragment")
    except (OSError, ValueError, http.client.HTTPException) as error:
        print(f"error: {error}")
    time.sleep(0.25)
