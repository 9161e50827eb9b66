# SPDX-License-Identifier: Apache-2.0
"""Takes the lock again and again, each time for much less than its lifetime."""
import time

from flufl.lock import Lock

lock = Lock('/shared/lock', lifetime=15)
while True:
    with lock:
        print('entered')
        time.sleep(0.9)
        print('leaving')
    time.sleep(0.5)
