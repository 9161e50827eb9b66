# SPDX-License-Identifier: Apache-2.0
"""Renews a lease, and reports if it is gone too early. Stays with one member until that fails:
taking turns would renew the lease on both leaders, which hides the bug."""
import http.client
import itertools
import json
import time
from typing import Any

TTL = 5


def call(member: str, path: str, **body: object) -> Any:
    link = http.client.HTTPConnection(member, 2379, timeout=0.5)
    link.request("POST", "/v3/" + path, json.dumps(body))
    reply = json.load(link.getresponse())
    reply = reply.get("result", reply)
    if "header" not in reply:
        raise ValueError(reply)
    return reply


lease, promised = None, 0.0
members, moves_on = itertools.cycle(["etcd1", "etcd2", "etcd3"]), True
while True:
    if moves_on:
        member = next(members)
    moves_on = False
    asked = time.monotonic()
    try:
        reply = (call(member, "lease/keepalive", ID=lease) if lease
                 else call(member, "lease/grant", TTL=TTL))
        if int(reply.get("TTL", 0)) > 0:
            lease, promised = reply["ID"], asked + TTL
            print("lease held by", member)
            call(member, "kv/put", key="a2V5", value="dXA=", lease=lease)
        else:
            lease = None
            is_early = time.monotonic() < promised - 0.5
            print("lease", "revoked" if is_early else "expired", "by", member)
    except (OSError, ValueError, http.client.HTTPException) as error:
        print(member, error)
        moves_on = True
    time.sleep(0.5)
