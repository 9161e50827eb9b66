# SPDX-License-Identifier: Apache-2.0
"""Creates a stream with three replicas once. Then publishes to it, and lists the streams."""
import json
import os
import random
import socket
import time
from pathlib import Path
from typing import Any

CREATED = Path(os.environ["MUSTER_STATE"], "created")


def request(subject: str, **body: object) -> Any:
    payload, inbox = json.dumps(body), f"_INBOX.{random.getrandbits(64)}"
    with socket.create_connection((f"nats{random.randint(1, 3)}", 4222), timeout=1) as link:
        link.sendall(f'CONNECT {{"verbose": false}}\r\nSUB {inbox} 1\r\n'
                     f"PUB {subject} {inbox} {len(payload)}\r\n{payload}\r\n".encode())
        reply = json.loads(next((line for line in link.makefile() if line.startswith("{")), ""))
    if "error" in reply:
        raise ValueError(reply["error"])
    return reply


while True:
    try:
        if not CREATED.exists():
            request("$JS.API.STREAM.CREATE.items", name="items", num_replicas=3)
            CREATED.touch()
            os.sync()
        print(f"streams: {request('$JS.API.STREAM.NAMES')['total']}")
        print(f"published {request('items')['seq']}")
    except (OSError, ValueError) as error:
        print(f"error: {error}")
    time.sleep(1)
