# SPDX-License-Identifier: Apache-2.0
"""Serves the `queue` workload from the file queue."""
import os

from persistqueue import Empty, Queue

from embedded.workload import serve

queue = Queue(os.path.expanduser('~/queue'), chunksize=5)


def take() -> int | None:
    try:
        return queue.get(block=False)[0]
    except Empty:
        return None


def perform(function: str, key: None, item: int) -> object:
    if function == 'enqueue':
        return queue.put((item, 'x' * (item * 397 % 3000)))
    taken = take() if function == 'dequeue' else list(iter(take, None))
    if taken:
        queue.task_done()
    return taken


serve(perform)
