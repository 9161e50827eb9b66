# Somebody flushes the store while the leader is paused: leader record, epoch counter and votes are gone. The voters still
# know the epoch and wait out the lease, so the next leader comes with epoch 2, not with 1.
include: ../lease.inc.yaml
name: flushall
description: R2, epochs survive in the voters
tags: [store, loss]
duration: 120s
timeline:
  - {at: 30s, for: 20s, pause: leader}
  - {at: 30s, store: flushall}
expect:
  - {after: 30s, by: 42s, event: leader_elected, count: 0}
  - {by: 52s, after: 42s, leader: any}
  - {at: 110s, of: leader, state: {epoch: 2}}
always: [promise_only_rises]
eventually: [leader_returns, members_listed, leadership_stable]
