# SPDX-License-Identifier: Apache-2.0
"""worker.py, mended.

A Redis that has lost its keys may have given the lock to a member that still leads. So whoever
finds it empty blocks the lock for one TTL, in which that member finds out.
"""
import os
import time

import redis

TTL = 6  # seconds
KEY = "app:leader"
ACQUIRE = """if redis.call("SET", KEYS[2], 1, "NX") then
               redis.call("SET", KEYS[1], "nobody", "EX", ARGV[2])
             end
             return redis.call("SET", KEYS[1], ARGV[1], "NX", "EX", ARGV[2])"""
RENEW = """if redis.call("GET", KEYS[1]) ~= ARGV[1] then return 0 end
           return redis.call("EXPIRE", KEYS[1], ARGV[2])"""


def lead(store: redis.Redis, me: str) -> None:
    print("became leader")
    try:
        while True:
            for _ in range(TTL // 3):
                print(f"job {int(time.time())} done")
                time.sleep(1)
            if not store.eval(RENEW, 1, KEY, me, str(TTL)):
                print("lost the lock: it is no longer ours")
                return
    except redis.RedisError as error:
        print(f"lost the lock: {error}")


def main() -> None:
    store = redis.Redis.from_url(os.environ["REDIS_URL"], socket_timeout=1)
    me = os.environ["MUSTER_NODE"]
    while True:
        try:
            if store.eval(ACQUIRE, 2, KEY, "app:in-use", me, str(TTL)):
                lead(store, me)
        except redis.RedisError as error:
            print(f"redis: {error}")
        time.sleep(0.1)


if __name__ == "__main__":
    main()
