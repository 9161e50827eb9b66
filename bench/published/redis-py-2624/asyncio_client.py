# SPDX-License-Identifier: Apache-2.0
"""Performs reads and writes with redis-py's asyncio client, each with a timeout."""
import asyncio
import json
import sys

from redis import RedisError
from redis.asyncio import Redis


async def main() -> None:
    redis = Redis(host="redis", decode_responses=True)
    while line := await asyncio.to_thread(sys.stdin.readline):
        op = json.loads(line)
        result = {"id": op["id"], "type": "ok"}
        try:
            if op["f"] == "write":
                await asyncio.wait_for(redis.set(op["key"], op["value"]), 0.5)
            else:
                value = await asyncio.wait_for(redis.get(op["key"]), 0.5)
                result["value"] = int(value) if value and value.isdigit() else value
        except (RedisError, OSError) as error:
            result.update(type="info", error=repr(error))  # it may still take effect
        print(json.dumps(result))


asyncio.run(main())
