# SPDX-License-Identifier: Apache-2.0
"""A worker that does one job a second while it is the leader, elected with the lock of redis-py.

It fails when Redis restarts: worker_mended.py does not.
"""
import os
import time

import redis
from redis.lock import Lock

TTL = 6  # seconds
KEY = "app:leader"


def lead(lock: Lock) -> None:
    print("became leader")
    try:
        while True:
            for _ in range(TTL // 3):
                print(f"job {int(time.time())} done")
                time.sleep(1)
            lock.reacquire()
    except redis.RedisError as error:
        print(f"lost the lock: {error}")


def main() -> None:
    store = redis.Redis.from_url(os.environ["REDIS_URL"], socket_timeout=1)
    lock = store.lock(KEY, timeout=TTL)
    while True:
        try:
            if lock.acquire(blocking=False):
                lead(lock)
        except redis.RedisError as error:
            print(f"redis: {error}")
        time.sleep(0.1)


if __name__ == "__main__":
    main()
