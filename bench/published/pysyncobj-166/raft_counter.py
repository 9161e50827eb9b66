# SPDX-License-Identifier: Apache-2.0
"""A replicated counter that prints each change of its commit index."""
import os
import time

from pysyncobj import SyncObj, SyncObjConf
from pysyncobj.batteries import ReplCounter

me = os.environ["MUSTER_NODE"]
peers = [f"{name}:7000" for name in os.environ["MUSTER_PEERS"].split() if name != me]
config = SyncObjConf(autoTick=False, journalFile=os.environ["MUSTER_STATE"] + "/journal")
counter = ReplCounter()
node = SyncObj(f"{me}:7000", peers, config, consumers=[counter])
index, due = 0, 0.0
while True:
    node.doTick(0.05)
    if node.raftCommitIndex != index:
        print(f"commit index {index} -> {node.raftCommitIndex}")
        index = node.raftCommitIndex
    if time.monotonic() > due:
        counter.inc()
        due = time.monotonic() + 0.5
