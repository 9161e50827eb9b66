# The store answers readings and refuses writes. A renewal that was not acknowledged extends no
# lease, although the record still stands there for all to read.
version: 2
name: store-refuses-writes
description: R4 and R11, only what the store has acknowledged extends a lease
tags: [authority, store, errors]
seeds: 1..20
duration: 120s
cluster: {nodes: 3, config: {authority: store}}
timeline:
  - {at: 30s, for: 25s, store: answer, error: MISCONF}
expect:
  - {at: 29s, leader: any}
  - {by: 40500ms, after: 30s, event: leader_lost}
  - {during: [41s, 55s], leader: none}
  - {by: 60s, after: 55s, leader: any}
always: [one_leader_per_epoch, one_valid_lease, store_spared]
eventually: [leader_returns, members_listed, leadership_stable]
