# SPDX-License-Identifier: Apache-2.0
"""One failed put makes the queue deliver the refused item, and lose a later one."""
import contextlib
import resource

from persistqueue import Queue

from reproduction import exhausted, reproduce


def steps(fault):
    queue = Queue('queue')
    if fault:
        with exhausted(resource.RLIMIT_FSIZE), contextlib.suppress(OSError):
            queue.put(-1)
    accepted = set(range(200))
    for number in sorted(accepted):
        queue.put(number)
    delivered = {queue.get() for _ in range(queue.qsize())}
    return f'lost {sorted(accepted - delivered)}, extra {sorted(delivered - accepted)}'


reproduce(steps, bug=r'lost \[99], extra \[-1]', correct=r'lost \[], extra \[]')
