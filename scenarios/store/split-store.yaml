# The store is split in two: a replica is promoted, but the leader stays with the old master,
# which goes on taking its writes. Both halves have a record and a counter of their own. The
# majority is with the new master; the old leader gets no echoes there and steps down before
# anybody else is elected.
include: ../lease.inc.yaml
name: split-store
description: R4, two stores do not make two leaders
tags: [store, failover, split]
duration: 150s
store: {replicas: 1, lag: 5ms}
timeline:
  - {at: 30s, store: failover, stay: leader}
  - {at: 31s, pause: leader, for: 1ms, as: old}
  - {at: 70s, store: rejoin}
expect:
  - {by: 42s, event: leader_lost, of: old}
  - {by: 54s, after: 43s, leader: {not: old}}
  - {during: [54s, 150s], leader: {not: old}}
eventually: [leader_returns, members_listed, leadership_stable]
