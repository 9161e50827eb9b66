# SPDX-License-Identifier: Apache-2.0
"""After a segment cannot be closed, a restarted follower applies its entries a second time."""
import errno

from libraft_cluster import Cluster
from reproduction import reproduce


def steps(fault):
    leader, _, follower = Cluster()
    leader.commit('ab', follower)
    if fault:
        follower.inject(errno.EIO, 'fsync', '*/open-1')
    follower.snapshot()  # closes the segment
    leader.commit('cd', follower)
    follower.snapshot()
    follower.restart()
    leader.commit('ef')
    return follower.outcome(6)


reproduce(steps, bug='applied abcdab', correct='applied abcdef')
