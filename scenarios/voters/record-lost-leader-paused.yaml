# The leader stands still, and the store loses the leader record: nothing but the voters keeps a
# second leader from coming at once. They wait a full lease after their last echo, by clocks that
# no wall clock disturbs: those of the others jump an hour ahead at the same time.
version: 2
name: record-lost-leader-paused
description: R5, a voter waits a full lease after its last echo, whatever store and wall clocks say
tags: [voters, pause, clock, store]
seeds: 1..20
duration: 80s
cluster: {nodes: 3}
timeline:
  - {at: 30s, pause: leader, as: old, for: 25s}
  - {at: 31s, clock: followers, which: wall, step: +1h}
  - {at: 32s, store: evict, key: leader}
expect:
  - {by: 55s, leader: {not: old}}
always: [one_valid_lease]
eventually: [leader_returns]
