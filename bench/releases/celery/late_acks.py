# SPDX-License-Identifier: Apache-2.0
"""A Celery worker with late acknowledgements, and a thread that submits tasks."""
import os
import random
import socket
import sys
import threading
import time

from celery import Celery

app = Celery("tasks", broker=os.environ["REDIS_URL"])
app.conf.update(task_acks_late=True, worker_redirect_stdouts=False, broker_transport_options={
    "visibility_timeout": int(os.environ.get("VISIBILITY_TIMEOUT", 10)),
    "unacked_mutex_expire": 10,  # an abandoned mutex delays redelivery for this long
    "socket_timeout": 2,
    "socket_connect_timeout": 2,
    "socket_keepalive": "NO_KEEPALIVE" not in os.environ,
    "socket_keepalive_options": {socket.TCP_KEEPIDLE: 5, socket.TCP_KEEPINTVL: 1},
})


@app.task
def work(name: str) -> None:
    time.sleep(1)
    os.write(1, f"done {name}\n".encode())


def submit() -> None:
    while True:
        time.sleep(4)
        kind, countdown = random.choice([("plain", None), ("delayed", 2)])
        name = f"{kind} {random.randrange(10**9)}"
        try:
            work.apply_async([name], countdown=countdown)
            os.write(1, f"accepted {name}\n".encode())
        except Exception as error:
            print(f"not submitted: {error}")


threading.Thread(target=submit, daemon=True).start()
app.worker_main(["--quiet", "worker", "--loglevel=WARNING", *(sys.argv[1:] or ["--pool=solo"])])
