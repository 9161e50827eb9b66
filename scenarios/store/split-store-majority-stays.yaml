# The other way round: the followers stay with the old master, the leader goes to the new one. Its
# renewals are written there, nobody echoes them; the majority elects one of its own on the old
# side. Then the old master discards everything and the new leader's record with it.
include: ../lease.inc.yaml
name: split-store-majority-stays
description: R4, the majority decides, not the store
tags: [store, failover, split]
duration: 180s
store: {replicas: 1, lag: 5ms}
timeline:
  - {at: 30s, store: failover, stay: followers}
  - {at: 80s, store: rejoin}
expect:
  - {by: 42s, event: leader_lost}
  - {by: 60s, after: 44s, leader: any}
  - {by: 125s, after: 100s, leader: any}
eventually: [leader_returns, members_listed, leadership_stable]
