# SPDX-License-Identifier: Apache-2.0
"""Watches each node's slot table, and asks a replica to take over every five seconds."""
import contextlib
import random
import threading
import time

import redis

NODES = {f"redis{n}": redis.Redis(f"redis{n}", socket_timeout=1) for n in range(1, 7)}


def watch(name: str) -> None:
    known = None
    while True:
        try:
            slots = NODES[name].execute_command("CLUSTER INFO")["cluster_slots_assigned"]
            if slots != known:
                print(f"{name} knows the owners of {slots} slots\n", end="")
            known = slots
        except redis.RedisError:
            known = None
        time.sleep(0.25)


for name in NODES:
    threading.Thread(target=watch, args=[name]).start()
while True:
    time.sleep(5)
    for node in random.sample(list(NODES.values()), len(NODES)):
        with contextlib.suppress(redis.RedisError):  # a primary refuses
            node.execute_command("CLUSTER FAILOVER")
            break
