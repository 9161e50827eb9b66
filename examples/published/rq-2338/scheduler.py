# SPDX-License-Identifier: Apache-2.0
"""The steps of RQ's scheduler loop. A standby tries the lock in every round."""
import os
import time

import redis
from rq.scheduler import RQScheduler

store = redis.Redis.from_url(os.environ["REDIS_URL"], socket_timeout=5)
scheduler = RQScheduler(["mail"], connection=store, interval=5)
while True:
    try:
        if scheduler.acquired_locks:
            scheduler.heartbeat()
        if scheduler.acquired_locks or scheduler.acquire_locks():
            scheduler.enqueue_scheduled_jobs()
            print("scheduling")
    except redis.RedisError as error:
        print(f"error: {error}")
    time.sleep(scheduler.interval)
