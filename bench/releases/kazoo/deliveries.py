# SPDX-License-Identifier: Apache-2.0
"""Usage: deliveries.py SERVER. Passes items through a LockingQueue and to two kinds of watchers."""
import os
import random
import sys
import threading
import time

from kazoo.client import KazooClient
from kazoo.exceptions import KazooException
from kazoo.recipe.cache import TreeCache, TreeEvent

FOREVER = {"max_tries": -1, "max_delay": 0.5}
client = KazooClient(sys.argv[1], timeout=3, connection_retry=FOREVER, command_retry=FOREVER)
seen: set[str] = set()


def say(line: str) -> None:
    os.write(1, f"{line}\n".encode())


def children_changed(children: list[str]) -> None:
    for child in sorted(set(children) - seen):
        say(f"done ChildrenWatch {child}")
    seen.update(children)


def tree_changed(event: TreeEvent) -> None:
    if event.event_type == TreeEvent.NODE_ADDED:
        say(f"done TreeCache {os.path.basename(event.event_data.path)}")


def consume() -> None:
    queue = client.LockingQueue("/LockingQueue")
    while True:
        try:
            if item := queue.get(timeout=5):
                time.sleep(0.2)
                say(f"done LockingQueue {item.decode()}")
                queue.consume()
        except KazooException as error:
            say(f"not consumed: {error!r}")
            time.sleep(0.5)


def produce(kind: str, item: str) -> None:
    try:
        if kind == "LockingQueue":
            client.LockingQueue(f"/{kind}").put(item.encode())
        else:
            client.create(f"/{kind}/{item}", makepath=True)
        say(f"accepted {kind} {item}")
    except KazooException as error:
        say(f"not accepted: {error!r}")


client.add_listener(say)
client.start()
client.ensure_path("/ChildrenWatch")
client.ChildrenWatch("/ChildrenWatch", children_changed)
cache = TreeCache(client, "/TreeCache")
cache.listen(tree_changed)
cache.start()
threading.Thread(target=consume).start()
while True:
    for recipe in ("LockingQueue", "ChildrenWatch", "TreeCache"):
        produce(recipe, str(random.randrange(10**9)))
        time.sleep(0.6)
