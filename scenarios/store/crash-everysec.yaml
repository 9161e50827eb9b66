# The store dies and loses the last second of writes (appendfsync everysec). The record may come
# back with an older renewal counter; the leader sees it and renews at once. It never loses the
# lease.
include: ../lease.inc.yaml
name: crash-everysec
description: R4, a renewal that the store forgot is repeated
tags: [store, crash]
duration: 120s
store: {persistence: everysec}
timeline:
  - {after: 30s, when: lease_extended, then: 20ms, for: 3s, store: crash}
  - {after: 60s, when: lease_extended, then: 20ms, for: 3s, store: crash}
expect:
  - {event: leader_lost, count: 0}
  - {event: leader_elected, count: 1}
eventually: [leader_returns, members_listed, leadership_stable]
