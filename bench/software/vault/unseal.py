# SPDX-License-Identifier: Apache-2.0
"""Initializes Vault if that is still to do, and unseals every node."""
import json
import time
import urllib.request
from pathlib import Path
from typing import Any


def put(node: str, path: str, **body: object) -> Any:
    url = f"http://{node}:8200/v1/sys/{path}"
    request = urllib.request.Request(url, json.dumps(body).encode(), method="PUT")
    return json.load(urllib.request.urlopen(request, timeout=30))


def unseal(node: str) -> bool:
    try:
        return not put(node, "unseal", key=key.read_text())["sealed"]
    except OSError as error:
        print(node, error)
        return False


key = Path.home() / "key"
if not key.exists():
    key.write_text(put("vault1", "init", secret_shares=1, secret_threshold=1)["keys"][0])
while not all([unseal(f"vault{i}") for i in (1, 2, 3)]):
    time.sleep(1)
