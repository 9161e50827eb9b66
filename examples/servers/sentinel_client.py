# SPDX-License-Identifier: Apache-2.0
"""Performs the operations of a `set` workload on the primary that Sentinel names."""
import json
import os
import sys

import redis

addresses = [a.split(":") for a in os.environ["REDIS_SENTINELS"].split(",")]
sentinel = redis.Sentinel([(host, int(port)) for host, port in addresses], socket_timeout=0.5)
primary = sentinel.master_for("mymaster")

for op in map(json.loads, sys.stdin):
    result = {"id": op["id"], "type": "ok"}
    try:
        if op["f"] == "add":
            primary.sadd("items", op["value"])
        else:
            primary.connection_pool.disconnect()  # ask Sentinel again, in case of a failover
            result["value"] = sorted(map(int, primary.smembers("items")))
    except redis.RedisError as error:
        result.update(type="info", error=str(error))  # it may still take effect
    print(json.dumps(result))
