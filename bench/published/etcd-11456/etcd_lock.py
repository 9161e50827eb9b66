# SPDX-License-Identifier: Apache-2.0
"""Takes etcd's lock again and again, and looks for its key at the revision of the grant."""
import json
import time
from concurrent.futures import ThreadPoolExecutor, wait
from typing import Any
from urllib.request import urlopen


def call(method: str, **request: object) -> Any:
    return json.load(urlopen(f"http://etcd:2379/v3/{method}", json.dumps(request).encode(), 10))


def work(lease: str) -> None:
    lock = call("lock/lock", name="bG9jaw==", lease=lease)
    found = call("kv/range", key=lock["key"], revision=lock["header"]["revision"])
    print("locked with", found.get("count", 0), "keys")
    time.sleep(4)
    call("lease/revoke", ID=lease)


with ThreadPoolExecutor() as pool:
    while True:
        try:
            lease = call("lease/grant", TTL=2)["ID"]
            task = pool.submit(work, lease)
            while wait([task], timeout=0.6).not_done:
                call("lease/keepalive", ID=lease)
            task.result()
        except OSError as error:
            print(error)
            time.sleep(0.5)
