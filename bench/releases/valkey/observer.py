# SPDX-License-Identifier: Apache-2.0
"""Prints which primary each Sentinel names and each server follows."""
import socket
import time

import redis

SERVERS = {socket.gethostbyname(name): name for name in ("redis1", "redis2", "redis3")}


def primary_of(node: str) -> str:
    port = 26379 if node.startswith("sentinel") else 6379
    try:
        with redis.Redis(node, port, socket_timeout=0.3, decode_responses=True) as client:
            if port == 26379:
                return SERVERS[client.sentinel_get_master_addr_by_name("mymaster")[0]]
            role, host, *_ = client.role()
            return node if role == "master" else SERVERS[socket.gethostbyname(host)]
    except redis.RedisError:
        return f"unknown({node})"


while True:
    views = {n: primary_of(n) for n in (*SERVERS.values(), "sentinel1", "sentinel2", "sentinel3")}
    state = "converged" if len(set(views.values())) == 1 else "diverged"
    print(f"{state}:", *(f"{node}->{primary}" for node, primary in views.items()))
    time.sleep(5)
