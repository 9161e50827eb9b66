# The epoch counter alone is evicted, then the leader dies. The store would count from 1 again; the
# candidate brings the floor that the voters know.
include: ../lease.inc.yaml
name: counter-evicted
description: R2, the epoch is above every one the candidate knows of
tags: [store, loss]
duration: 120s
timeline:
  - {at: 30s, store: evict, key: epoch}
  - {at: 32s, crash: leader}
expect:
  - {by: 53500ms, after: 33s, leader: any}
  - {at: 110s, of: leader, state: {epoch: 2}}
always: [promise_only_rises]
eventually: [leader_returns, leadership_stable]
