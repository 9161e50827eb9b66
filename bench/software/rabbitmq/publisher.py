# SPDX-License-Identifier: Apache-2.0
"""Publishes to a quorum queue every second, and moves to the next broker after an error."""
import itertools
import time

import pika

for host in itertools.cycle(["mq1", "mq2", "mq3"]):
    try:
        broker = pika.ConnectionParameters(host, heartbeat=2, socket_timeout=1)
        channel = pika.BlockingConnection(broker).channel()
        channel.queue_declare("q", durable=True, arguments={"x-queue-type": "quorum"})
        channel.confirm_delivery()
        while True:
            channel.basic_publish("", "q", b"x")
            print("confirmed by", host)
            time.sleep(1)
    except Exception as error:
        print(host, repr(error))
        time.sleep(1)
