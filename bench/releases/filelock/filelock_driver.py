# SPDX-License-Identifier: Apache-2.0
"""Takes the lock that $LOCK names, again and again."""
import os
import random
import time

from filelock import SoftFileLock, SoftReadWriteLock, StrictSoftFileLock

PATH, KIND = '/shared/lock', os.environ['LOCK']
if KIND == 'read-write':
    lock = SoftReadWriteLock(PATH, heartbeat_interval=1, stale_threshold=4)
elif KIND == 'strict':
    lock = StrictSoftFileLock(PATH, poll_interval=0.25)
else:
    lock = SoftFileLock(PATH, lifetime=1, poll_interval=0.25)
while True:
    with lock.write_lock() if KIND == 'read-write' else lock:
        print('entered', getattr(lock, 'generation', ''))
        time.sleep(random.uniform(0, 0.6))
        print('leaving')
    time.sleep(random.uniform(0, 2))
