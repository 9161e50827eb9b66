# SPDX-License-Identifier: Apache-2.0
"""A node crashes when it retries a failed log write."""
import resource

from libraft_cluster import Cluster
from reproduction import exhausted, reproduce, until


def steps(fault):
    node, = Cluster(1)
    node.commit('a')
    until(lambda: node.process.count('completed creation of open-3'))  # so only the write fails
    if fault:
        failed = node.logs('retry failed write')
        with exhausted(resource.RLIMIT_FSIZE, node.process.pid):
            node.append('b')
            until(failed)
    else:
        node.append('b')
    return node.outcome(2)


reproduce(steps, bug='SIGSEGV in .*uvAppendRetryTimerCb.*', correct='applied ab')
