# SPDX-License-Identifier: Apache-2.0
"""A Raft node that prints each change of leader."""
import os

from pysyncobj import SyncObj, SyncObjConf

me = os.environ["MUSTER_NODE"]
peers = [f"{name}:7000" for name in os.environ["MUSTER_PEERS"].split() if name != me]
config = SyncObjConf(autoTick=False, connectionTimeout=2, connectionRetryTime=1,
                     journalFile=os.environ["MUSTER_STATE"] + "/journal")
node = SyncObj(f"{me}:7000", peers, config)
leader = ""
while True:
    node.doTick(0.1)
    if (current := str(node.getStatus()["leader"])) != leader:
        leader = current
        print("the leader is", leader)
