# SPDX-License-Identifier: Apache-2.0
"""worker.py, fixed in two ways.

Redis can lose the lock while its holder still leads, so a new holder waits one TTL before it acts.
A pause can outlast the lock, so the holder checks its own clock before each step.
"""
import os
import time

import redis

TTL = 6  # seconds
MARGIN = 3  # longer than any one step: a sleep, or a command with its timeouts
KEY = "app:leader"
RENEW = """if redis.call("GET", KEYS[1]) ~= ARGV[1] then return 0 end
           return redis.call("EXPIRE", KEYS[1], ARGV[2])"""


def hold(store: redis.Redis, me: str, renewed: float) -> None:
    """`renewed` is when the request was sent, because its reply may have been delayed."""
    def is_valid() -> bool:
        return time.monotonic() < renewed + TTL - MARGIN

    leads_from = time.monotonic() + TTL
    leads = False
    try:
        while is_valid():
            if not leads and renewed >= leads_from:
                leads = True
                print("became leader")
                continue
            if leads:
                print(f"job {int(time.time())} done")
            if is_valid():
                time.sleep(1)
            sent = time.monotonic()
            if not is_valid() or not store.eval(RENEW, 1, KEY, me, str(TTL)):
                return
            renewed = sent
    finally:
        print("lost the lock")


def main() -> None:
    store = redis.Redis.from_url(os.environ["REDIS_URL"], socket_timeout=1)
    me = os.environ["MUSTER_NODE"]
    while True:
        try:
            sent = time.monotonic()
            if store.set(KEY, me, nx=True, ex=TTL):
                hold(store, me, sent)
        except redis.RedisError as error:
            print(f"redis: {error}")
        time.sleep(0.1)


if __name__ == "__main__":
    main()
