# SPDX-License-Identifier: Apache-2.0
"""Takes read and write locks, and often gives up waiting."""
import contextlib
import random
import time

from filelock import SoftReadWriteLock, Timeout

lock = SoftReadWriteLock('/shared/lock', heartbeat_interval=1, stale_threshold=4)
while True:
    mode = random.choice(['read', 'write'])
    with contextlib.suppress(Timeout), getattr(lock, f'{mode}_lock')(random.choice([0, 0.3, 10])):
        print('entered', mode)
        time.sleep(random.uniform(0, 0.6))
        print('leaving')
    time.sleep(random.uniform(0, 1))
