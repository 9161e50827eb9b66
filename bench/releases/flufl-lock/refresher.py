# SPDX-License-Identifier: Apache-2.0
"""Refreshes the lock while it holds it. Short waits keep its claim from expiring."""
import random
import time

from flufl.lock import Lock, TimeOutError

lock = Lock('/shared/lock', lifetime=15)
while True:
    try:
        lock.lock(timeout=random.choice([1, 5]))
    except TimeOutError:
        continue
    print('entered')
    for _ in range(random.randint(1, 3)):
        time.sleep(0.3)
        lock.refresh()
    print('leaving')
    lock.unlock()
    time.sleep(0.5)
