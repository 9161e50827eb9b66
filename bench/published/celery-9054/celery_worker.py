# SPDX-License-Identifier: Apache-2.0
"""A Celery worker, and a thread that submits a task every 3 s."""
import gc
import os
import threading
import time

from celery import Celery

app = Celery("worker", broker=os.environ["REDIS_URL"])
app.conf.worker_redirect_stdouts = False
app.conf.broker_transport_options = {"socket_timeout": 2, "socket_connect_timeout": 2}


@app.task
def work() -> None:
    gc.collect()  # a real worker gets a full collection every few minutes
    print("task done")


def submit() -> None:
    while True:
        time.sleep(3)
        try:
            work.delay()
        except Exception as error:
            print(f"not submitted: {error}")


threading.Thread(target=submit, daemon=True).start()
app.worker_main(["worker", "--pool=solo", "--loglevel=INFO"])
