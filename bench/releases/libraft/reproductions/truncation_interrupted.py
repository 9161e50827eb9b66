# SPDX-License-Identifier: Apache-2.0
"""A node does not start after a crash during a truncation. The control crashes after it."""
from libraft_cluster import Cluster
from reproduction import reproduce, until


def steps(fault):
    old, new, other = cluster = Cluster()
    old.commit('ab', new, other)
    cluster.depose(uncommitted='XY')
    new.commit('cd')
    if fault:
        old.inject('kill', 'unlink', 'data/0*')
    old.inbound.heal()
    until(lambda: old.process.ended or new.status('replicated') == 'yes')
    old.restart()
    return old.outcome(4)


reproduce(steps, bug='.*unexpected closed segment.*', correct='applied abcd')
