# SPDX-License-Identifier: Apache-2.0
"""Serves the `queue` workload from both ends of a Deque. Odd items get their own file."""
import random

from diskcache import Deque

from embedded.workload import serve

deque = Deque(directory='/shared/deque')


def take() -> int | None:
    try:
        return random.choice([deque.pop, deque.popleft])()[0]
    except IndexError:
        return None


def perform(function: str, key: None, item: int) -> object:
    if function == 'enqueue':
        return random.choice([deque.append, deque.appendleft])((item, 'x' * 40_000 * (item % 2)))
    return take() if function == 'dequeue' else list(iter(take, None))


serve(perform)
