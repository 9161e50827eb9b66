# Redis returns to a backup in which the last lease is released, while a later leader is paused. No record is missing,
# but the counter is below the epoch that the others have read.
version: 2
name: store-returns-to-a-tombstone
description: R1, nobody campaigns at a store whose epoch is below the known one before the old lease has ended
tags: [authority, store, pause]
seeds: 1..20
duration: 80s
cluster: {nodes: 3, config: {authority: store}}
timeline:
  - {at: 20s, stop: all}
  - {at: 22s, store: dump}
  - {at: 23s, restart: all}
  - {at: 45s, pause: leader, for: 20s}
  - {at: 46s, store: restore}
expect: [{after: 61s, by: 70s, event: leader_elected}]
always: [one_valid_lease]
