# SPDX-License-Identifier: Apache-2.0
"""A crash inside a transaction destroys the old value. The control crashes after it."""
import signal

from diskcache import Index

from reproduction import reproduce, run_until_killed


def overwrite(fault):
    index = Index('index')
    index['key'] = 'old'.ljust(40_000)  # large enough for a file of its own
    with index.transact():
        index['key'] = 'new'
        if fault:
            signal.raise_signal(signal.SIGKILL)
    signal.raise_signal(signal.SIGKILL)


def steps(fault):
    run_until_killed(overwrite, fault)
    return f'the value is {Index("index").get("key", "missing").strip()}'


reproduce(steps, bug='the value is missing', correct='the value is (old|new)')
