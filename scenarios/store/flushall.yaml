# Somebody flushes the store: leader record, epoch counter and votes are gone. The leader finds its
# record missing and steps down; it is never written again. The voters still know the epoch and wait
# out the lease, so the next leader comes with epoch 2, not with 1.
include: ../lease.inc.yaml
name: flushall
description: R1 and R2, a record that is gone is lost, and epochs survive in the voters
tags: [store, loss]
duration: 120s
timeline:
  - {at: 30s, store: flushall}
expect:
  - {by: 33100ms, event: leader_lost}
  - {during: [34s, 42s], leader: none}
  - {by: 52s, after: 42s, leader: any}
  - {at: 110s, of: leader, state: {epoch: 2}}
always: [promise_only_rises]
eventually: [leader_returns, members_listed, leadership_stable]
