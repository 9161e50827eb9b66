# The store runs with an eviction policy, against all advice, and evicts the leader's record. The leader finds it missing at
# the next poll or renewal, and writes it again.
include: ../lease.inc.yaml
name: record-evicted
description: R20, a leader that the voters back restores its record by default
tags: [store, loss]
duration: 120s
timeline:
  - {at: 30s, store: evict, key: leader}
expect:
  - {by: 33100ms, event: record_restored}
  - {event: leader_lost, count: 0}
  - {at: 110s, of: leader, state: {epoch: 1}}
eventually: [leader_returns, members_listed, leadership_stable]
