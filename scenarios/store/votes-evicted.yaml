# What the nodes publish of themselves is evicted, the leader's record stays. Everybody finds out
# and publishes again before the next renewal is due: the lease does not notice.
include: ../lease.inc.yaml
name: votes-evicted
description: R4, a lost echo is published again
tags: [store, loss]
duration: 90s
timeline:
  - {at: 30s, store: evict, key: node}
  - {at: 44s, store: evict, key: node}
expect:
  - {event: leader_lost, count: 0}
eventually: [leader_returns, members_listed, leadership_stable]
