# SPDX-License-Identifier: Apache-2.0
"""Waits for the end of a process that is not a child of the test."""
import ctypes
import os
import select

PIDFD_OPEN = 434  # on every architecture; some builds of Python lack os.pidfd_open


def open_process(pid: int) -> int:
    """Returns a descriptor for `ends`. It keeps its meaning if the pid is used again."""
    handle: int = ctypes.CDLL(None, use_errno=True).syscall(PIDFD_OPEN, pid, 0)
    if handle < 0:
        raise OSError(ctypes.get_errno(), f'cannot open process {pid}')
    return handle


def ends(handle: int) -> bool:
    """Whether the process ends within a minute. Closes the descriptor."""
    has_ended = bool(select.select([handle], [], [], 60)[0])
    os.close(handle)
    return has_ended
