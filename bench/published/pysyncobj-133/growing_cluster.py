# SPDX-License-Identifier: Apache-2.0
"""Two voters count, compact their logs, and then add a third."""
import os
import time

from pysyncobj import SyncObj, SyncObjConf
from pysyncobj.batteries import ReplCounter, ReplSet

NEWCOMER = "n3:7000"
me, state = os.environ["MUSTER_NODE"] + ":7000", os.environ["MUSTER_STATE"]
config = SyncObjConf(autoTick=False, dynamicMembershipChange=True, connectionRetryTime=1,
                     dnsCacheTime=1, dnsFailCacheTime=1,
                     journalFile=state + "/journal", fullDumpFile=state + "/dump")
counter, added = ReplCounter(), ReplSet()
node = SyncObj(me, sorted({"n1:7000", "n2:7000"} - {me}), config, [counter, added])
while True:
    end = time.monotonic() + 0.25
    while time.monotonic() < end:
        node.doTick(0.05)
    if counter.get() in (4, 5):  # the next compaction is five minutes later
        node.forceLogCompaction()
    status = node.getStatus()
    is_listed = me == NEWCOMER or f"partner_node_status_server_{NEWCOMER}" in status
    if NEWCOMER in added:
        print("the new member is", "listed" if is_listed else "missing")
    if str(status["leader"]) != me:
        continue
    if counter.get() < 10 or NEWCOMER in added:
        counter.inc()
    elif is_listed:
        added.add(NEWCOMER)  # this follows the change of membership in the log
    else:
        node.addNodeToCluster(NEWCOMER)
