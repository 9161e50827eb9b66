# SPDX-License-Identifier: Apache-2.0
"""Writes five times a second to any member that answers."""
import base64
import http.client
import itertools
import json
import time

for n in itertools.count():
    body = {"key": base64.b64encode(b"k%d" % (n % 10)).decode(),
            "value": base64.b64encode(b"%d" % n).decode()}
    try:
        link = http.client.HTTPConnection(f"etcd{n % 3 + 1}", 2379, timeout=0.3)
        link.request("POST", "/v3/kv/put", json.dumps(body))
        if link.getresponse().status == 200:
            print("written")
    except (OSError, http.client.HTTPException):
        pass
    time.sleep(0.2)
