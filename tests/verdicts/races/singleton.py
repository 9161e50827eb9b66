# SPDX-License-Identifier: Apache-2.0
"""A shared object is created at its first use, without a lock."""
import contextlib
import threading

FIXED = 0
lock = threading.Lock() if FIXED else contextlib.nullcontext()
pools = []


def get_pool():
    with lock:
        if not pools:
            pools.append(object())  # the race
    return pools[-1]


threads = [threading.Thread(target=get_pool) for _ in range(3)]
for thread in threads:
    thread.start()
for thread in threads:
    thread.join()
assert len(pools) == 1, "several pools"
