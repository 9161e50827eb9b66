# SPDX-License-Identifier: Apache-2.0
"""An rq worker, or a producer that also counts the queued jobs that no list holds."""
import os
import time

from redis import Redis
from rq import Queue, SimpleWorker

redis = Redis.from_url(os.environ["REDIS_URL"], socket_timeout=2)
queue = Queue(connection=redis)

if os.environ["MUSTER_NODE"] == "worker":
    SimpleWorker([queue], connection=Redis.from_url(os.environ["REDIS_URL"])).work()
else:
    jobs = []
    while True:
        jobs.append(queue.enqueue("time.sleep", 0.1))
        time.sleep(1)
        snapshot = redis.pipeline()
        snapshot.lrange(queue.key, 0, -1).lrange(f"{queue.key}:intermediate", 0, -1)
        for job in jobs:
            snapshot.hget(job.key, "status")
        waiting, taken, *statuses = snapshot.execute()
        jobs = [job for job, status in zip(jobs, statuses) if status == b"queued"]
        print(sum(job.id.encode() not in waiting + taken for job in jobs), "missing")
