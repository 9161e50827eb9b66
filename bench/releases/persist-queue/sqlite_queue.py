# SPDX-License-Identifier: Apache-2.0
"""Serves the `queue` workload from the SQLite queue with acknowledgments."""
import os
import random

from persistqueue import Empty, SQLiteAckQueue

from embedded.workload import serve

queue = SQLiteAckQueue(os.environ['MUSTER_STATE'], multithreading=True)


def take() -> int | None:
    try:
        if random.random() < 0.3:
            queue.nack(queue.get(block=False))
        entry = queue.get(block=False)
    except Empty:
        return None
    queue.ack(entry)
    return entry[0]


def perform(function: str, key: None, item: int) -> object:
    if function != 'enqueue':
        return take() if function == 'dequeue' else list(iter(take, None))
    if item % 4 == 0:
        queue.clear_acked_data(keep_latest=1)
        queue.shrink_disk_usage()
    queue.put((item, 'x' * (item * 397 % 9000)))
    return item


serve(perform)
