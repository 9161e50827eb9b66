# The store runs with an eviction policy, against all advice, and evicts the leader's record. The
# leader finds it missing at the next poll or renewal and steps down.
include: ../lease.inc.yaml
name: record-evicted
description: R1, a record missing at renewal is lost, never recreated
tags: [store, loss]
duration: 120s
timeline:
  - {at: 30s, store: evict, key: leader}
expect:
  - {by: 33100ms, event: leader_lost}
  - {by: 52s, after: 42s, leader: any}
  - {at: 110s, of: leader, state: {epoch: 2}}
eventually: [leader_returns, members_listed, leadership_stable]
