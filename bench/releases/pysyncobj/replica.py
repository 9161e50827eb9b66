# SPDX-License-Identifier: Apache-2.0
"""Usage: replica.py ADDRESS ALL_ADDRESSES. Replicates a checksum of random numbers."""
import os
import random
import sys
import time

from pysyncobj import SyncObj, SyncObjConf, SyncObjConsumer, replicated

LEADER = 2


class Checksum(SyncObjConsumer):
    def __init__(self) -> None:
        super().__init__()
        self.count = self.value = 0

    @replicated
    def add(self, number: int) -> None:
        self.count += 1
        self.value = (self.value * 31 + number) % 1000003
        print(f"applied {self.count} {self.value}")


def report_role(old: int, new: int) -> None:
    if LEADER in (old, new):
        print(f"leader in term {node.raftCurrentTerm}" if new == LEADER else "stepped down")


os.chdir(os.environ["MUSTER_STATE"])
config = SyncObjConf(autoTick=False, logCompactionMinEntries=20, connectionRetryTime=1,
                     dnsCacheTime=1, dnsFailCacheTime=1, onStateChanged=report_role,
                     journalFile="journal", fullDumpFile="dump")
checksum, me, due = Checksum(), sys.argv[1], 0.0
node = SyncObj(me, [peer for peer in sys.argv[2].split(",") if peer != me], config, [checksum])
while True:
    node.doTick(0.1)
    if time.monotonic() > due:
        checksum.add(random.randrange(1000000))
        due = time.monotonic() + 0.7
