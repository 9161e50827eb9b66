# SPDX-License-Identifier: Apache-2.0
"""The locks of scenarios/locks as a real program: locks.py DESIGN, such as token.lua.

Each design does what the Lua script of that name does. TTL, WORK and REQUEST_TIMEOUT are times
such as 3s or 500ms.
"""
import os
import random
import sys
import time
from typing import Callable

import redis

RENEW = """if redis.call("GET", KEYS[1]) ~= ARGV[1] then return 0 end
           return redis.call("PEXPIRE", KEYS[1], ARGV[2])"""
RELEASE = """if redis.call("GET", KEYS[1]) ~= ARGV[1] then return 0 end
             return redis.call("DEL", KEYS[1])"""


def seconds(variable: str) -> float:
    text = os.environ[variable]
    return float(text[:-2]) / 1000 if text.endswith("ms") else float(text[:-1])


TTL, WORK, TIMEOUT = seconds("TTL"), seconds("WORK"), seconds("REQUEST_TIMEOUT")
TTL_MS = int(TTL * 1000)
now = time.monotonic


def ask(*words: object, timeout: float = TIMEOUT) -> object:
    """The answer of Redis; None if there is none in time."""
    try:
        with redis.Redis.from_url(os.environ["REDIS_URL"], socket_timeout=timeout) as store:
            return store.execute_command(*words)
    except redis.RedisError:
        return None


def work(renew: Callable[[], object]) -> None:
    """Lead until the job is done or a renewal fails."""
    print("became leader")
    ends = now() + WORK
    while now() < ends:
        time.sleep(TTL / 3)
        if not renew():
            break
    print("lost")


def work_by_own_clock(sent: float, *renewal: object) -> None:
    """The same, and no longer than the key is sure to live."""
    life = TTL - 0.1
    valid, ends = sent + life, sent + WORK
    if now() < valid:
        print("became leader")
    while (sent := now()) < min(valid, ends):
        renewed = ask(*renewal, timeout=valid - sent)
        if renewed is not None and not renewed:
            break
        if renewed:
            valid = sent + life
        time.sleep(max(0, min(TTL / 3, valid - now())))
    print("lost")


def acquire(value: str) -> object:
    return ask("SET", "job", value, "NX", "PX", TTL_MS)


def set_nx(_token: str) -> None:
    if acquire("locked"):
        print("became leader")
        time.sleep(WORK)
        print("lost")
        ask("DEL", "job")


def renewed(_token: str) -> None:
    if acquire("locked"):
        work(lambda: ask("PEXPIRE", "job", TTL_MS))
        ask("DEL", "job")


def with_token(token: str) -> None:
    if acquire(token):
        work(lambda: ask("EVAL", RENEW, 1, "job", token, TTL_MS))
        ask("EVAL", RELEASE, 1, "job", token)


def own_clock(token: str) -> None:
    sent = now()
    if acquire(token):
        work_by_own_clock(sent, "EVAL", RENEW, 1, "job", token, TTL_MS)
        ask("EVAL", RELEASE, 1, "job", token)


def own_clock_no_token(_token: str) -> None:
    sent = now()
    if acquire("locked"):
        work_by_own_clock(sent, "PEXPIRE", "job", TTL_MS)
        ask("DEL", "job")


def timestamp(_token: str) -> None:
    def ends() -> int:
        return int(time.time() * 1000) + TTL_MS + 1

    if not ask("SETNX", "job", ends()):
        old = ask("GET", "job")
        if not isinstance(old, bytes) or int(old) > time.time() * 1000:
            return
        if ask("GETSET", "job", ends()) != old:
            return
    work(lambda: ask("SET", "job", ends()) or True)
    ask("DEL", "job")


DESIGNS = {
    "set-nx.lua": set_nx,
    "renewed.lua": renewed,
    "token.lua": with_token,
    "own-clock.lua": own_clock,
    "own-clock-no-token.lua": own_clock_no_token,
    "timestamp.lua": timestamp,
}


def main() -> None:
    if len(sys.argv) != 2 or sys.argv[1] not in DESIGNS:
        sys.exit(f"usage: locks.py {'|'.join(DESIGNS)}")
    while True:
        DESIGNS[sys.argv[1]](f"{os.environ['MUSTER_NODE']}-{now()}")
        time.sleep(random.uniform(0.2, 0.4))


if __name__ == "__main__":
    main()
