# SPDX-License-Identifier: Apache-2.0
"""While a slow disk removes old files, a leader sends its snapshot with the previous term."""
from libraft_cluster import Cluster
from reproduction import reproduce


def steps(fault):
    old, new, late = cluster = Cluster()
    old.commit('ab', late)
    cluster.leave_behind()
    new.snapshot()
    old.restart()
    new.campaign()
    new.commit('ijkl')
    if fault:
        removal = new.inject('hold', 'unlink', 'data/0*')
        new.send('snapshot')
        removal.wait()
    else:
        new.snapshot()
    late.inbound.heal()
    late.outcome(12)
    new.commit('m')
    late.outcome(13, is_stuck=late.logs('conflicting terms', 5))
    sent, saved = (max(int(path.name.split('-')[1]) for path in node.directory.glob('*/snapshot-*'))
                   for node in (new, late))
    return f'saved {"the right" if saved == sent else "a wrong"} term; {late.outcome(12)}'


reproduce(steps, bug='saved a wrong term; (SIGABRT in .*recvCb.*|applied abcdefghijkl)',
          correct='saved the right term; applied abcdefghijklm')
