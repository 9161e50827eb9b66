# SPDX-License-Identifier: Apache-2.0
"""A replicated counter. A node that is not a voter joins briefly to read it, as patronictl does."""
import os
import random
import time

from pysyncobj import SyncObj, SyncObjConf
from pysyncobj.batteries import ReplCounter

VOTERS = ["n1:7000", "n2:7000", "n3:7000"]
me = os.environ["MUSTER_NODE"] + ":7000"
config = SyncObjConf(autoTick=False, appendEntriesUseBatch=False, connectionRetryTime=1,
                     dnsCacheTime=1, dnsFailCacheTime=1)


def serve(node: SyncObj, seconds: float) -> None:
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        node.doTick(0.05)


def vote() -> None:
    config.journalFile = os.environ["MUSTER_STATE"] + "/journal"
    counter = ReplCounter()
    node = SyncObj(me, [peer for peer in VOTERS if peer != me], config, [counter])
    while True:
        serve(node, 1)
        counter.inc()


def observe() -> None:
    while True:
        counter = ReplCounter()
        node = SyncObj(None, VOTERS, config, [counter])
        serve(node, 0.5)
        print(f"the count is {counter.get()}")
        time.sleep(random.uniform(0, 0.2))  # a command takes a moment to exit
        node.destroy()


if me in VOTERS:
    vote()
else:
    observe()
