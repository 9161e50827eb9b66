# SPDX-License-Identifier: Apache-2.0
"""Grants leases, revokes all but the newest three, and defragments every five seconds."""
import http.client
import itertools
import json
import time
from typing import Any


def call(path: str, **body: object) -> Any:
    link = http.client.HTTPConnection("etcd", 2379, timeout=2)
    link.request("POST", "/v3/" + path, json.dumps(body))
    reply = json.load(link.getresponse())
    if "error" in reply:
        raise ValueError(reply["error"])
    return reply


for step in itertools.count(1):
    try:
        # This version can lose its last acknowledged write, so a write precedes each listing.
        call("kv/put", key="a2V5", lease=call("lease/grant", TTL=3600)["ID"])
        leases = sorted(lease["ID"] for lease in call("lease/leases").get("leases", []))
        print("leases: " + " ".join(leases))
        for lease in leases[:-3]:
            call("lease/revoke", ID=lease)
        if step % 10 == 0:
            call("maintenance/defragment")
    except (OSError, ValueError, http.client.HTTPException) as error:
        print(f"error: {error}")
    time.sleep(0.5)
