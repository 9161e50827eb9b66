# SPDX-License-Identifier: Apache-2.0
"""A crash just after a dump is saved loses committed commands. The control crashes later."""
import signal
from pathlib import Path

from pysyncobj_list import Node, commit, elect, run
from reproduction import CallFault, reproduce, reserve_port, run_until_killed, until

ADDRESS = f'127.0.0.1:{reserve_port()}'


def start():
    return elect([Node(ADDRESS, [], journalFile='journal', fullDumpFile='dump')])


def compact_and_crash(fault):
    node = start()
    assert commit([node], node, 'a')
    rename = CallFault('hold', 'rename', 'dump')  # in the process that writes the dump
    node.forceLogCompaction()
    run([node], rename.hit.exists)
    assert commit([node], node, 'b')
    length = node.getStatus()['log_len']
    rename.release()
    until(Path('dump').exists)
    if not fault:
        run([node], lambda: node.getStatus()['log_len'] < length)
    signal.raise_signal(signal.SIGKILL)


def steps(fault):
    run_until_killed(compact_and_crash, fault)
    node = start()
    assert commit([node], node, 'c')
    return f'applied {"".join(node.items)}'


reproduce(steps, bug='applied ac', correct='applied abc')
