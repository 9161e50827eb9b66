# Redis restarts without persistence while the leader stands still. The store is the authority, so nothing
# but the epoch that they know tells the others that it has forgotten somebody: they wait until that lease
# must have ended.
version: 2
name: store-forgets-paused-leader
description: R1, nobody campaigns at a store whose epoch is below the known one before the old lease has ended
tags: [authority, store, pause]
seeds: 1..50
duration: 120s
cluster: {nodes: 3, config: {authority: store}}
store: {persistence: none}
timeline:
  - {at: 40s, pause: leader, for: 12s}
  - {at: 40500ms, store: crash}
  - {at: 41s, store: restart}
expect:
  - {by: 75s, after: 56s, leader: any}
always: [one_valid_lease, one_leader_per_epoch]
eventually: [leader_returns]
