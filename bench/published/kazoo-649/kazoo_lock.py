# SPDX-License-Identifier: Apache-2.0
"""Takes kazoo's read or write lock about once a second. Any error ends the process."""
import os
import random
import time

from kazoo.client import KazooClient

client = KazooClient("zookeeper", timeout=2, connection_retry={"max_tries": -1, "max_delay": 0.5})
client.start()
kind = client.ReadLock if os.environ["MUSTER_NODE"] == "reader" else client.WriteLock
while True:
    time.sleep(random.uniform(0.5, 1.5))
    print("waiting")
    with kind("/lock"):
        print("locked")
        time.sleep(0.05)
