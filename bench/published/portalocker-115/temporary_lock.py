# SPDX-License-Identifier: Apache-2.0
"""Takes a lock on a shared volume, works for a moment and releases it."""
import random
import time

import portalocker

# One object that never times out: discarding one also removes the file, which is another bug.
lock = portalocker.TemporaryFileLock("/shared/resource.lock", timeout=1e9, fail_when_locked=False)
while True:
    time.sleep(random.uniform(0, 2))
    with lock:
        print("entered")
        time.sleep(0.2)
        print("leaving")
