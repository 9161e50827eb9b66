# SPDX-License-Identifier: Apache-2.0
"""One pop by a process that has no file descriptors left empties a Deque."""
import contextlib
import resource

from diskcache import Deque

from reproduction import exhausted, reproduce


def steps(fault):
    deque = Deque(['x' * 40_000] * 100, 'deque')  # large enough for files of their own
    with exhausted(resource.RLIMIT_NOFILE) if fault else contextlib.nullcontext():
        with contextlib.suppress(IndexError, OSError):
            deque.popleft()
    return f'{len(deque)} of 100 items are left'


reproduce(steps, bug='0 of .*', correct='(99|100) of .*')
