# SPDX-License-Identifier: Apache-2.0
"""A follower crashes after it fails to save the term of a message with entries."""
import errno

from libraft_cluster import Cluster
from reproduction import reproduce, until


def steps(fault):
    old, new, late = Cluster()
    old.commit('a', new, late)
    late.inbound.partition()
    old.restart()
    new.campaign()
    new.commit('b')
    if fault:
        late.inject(errno.EIO, 'pwrite', '*/metadata*')
    late.inbound.heal()
    until(lambda: late.status('last') == new.status('last'))
    new.commit('cd')
    return late.outcome(4)


# The append reads past its array of entries. If that only makes it fail, recvCb frees them twice.
reproduce(steps, bug='SIGSEGV in .*UvAppend.*|SIGABRT in recvCb.*', correct='applied abcd')
