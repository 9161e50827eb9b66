# SPDX-License-Identifier: Apache-2.0
"""Usage: recipes.py SERVER RECIPE... Takes turns at each recipe; any error ends the process."""
import os
import random
import sys
import threading
import time
import traceback

from kazoo.client import KazooClient

FOREVER = {"max_tries": -1, "max_delay": 0.5}
client = KazooClient(sys.argv[1], timeout=3, connection_retry=FOREVER, command_retry=FOREVER)
states: list[str] = []


def say(line: str) -> None:
    os.write(1, f"{line}\n".encode())


def work(recipe: str, permits: int, limit: int) -> None:
    losses = states.count("LOST")
    say(f"got {recipe} {permits} of {limit}")
    for _ in range(7):
        client.retry(client.exists, "/")
        if states.count("LOST") > losses and "IGNORE_LOSS" not in os.environ:
            return
        say(f"holds {recipe}")
        time.sleep(0.4)


def take_turn(recipe: str) -> None:
    if recipe == "Election":
        client.Election("/election").run(work, recipe, 1, 1)
    elif recipe == "Semaphore":
        with client.Semaphore("/semaphore", max_leases=2):
            work(recipe, 1, 2)
    else:
        kind, permits = random.choice([(client.ReadLock, 1), (client.WriteLock, 3)])
        with kind("/lock"):
            work(recipe, permits, 3)


def use(recipe: str) -> None:
    say(f"uses {recipe}")
    try:
        while True:
            take_turn(recipe)
            time.sleep(random.random())
    finally:
        traceback.print_exc()
        os._exit(1)


client.add_listener(states.append)
client.add_listener(say)
client.start()
for name in sys.argv[2:]:
    threading.Thread(target=use, args=[name]).start()
threading.Event().wait()
