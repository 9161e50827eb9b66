# The leader stands still and its record is evicted. n3 has been away and has promised it nothing, so
# it campaigns at once, waits for a majority in vain and leaves a tombstone, again and again. The
# tombstone frees n3 from its own promise, not n2 from the one it gave to the leader: n2 waits out
# the full lease before it promises anything else.
version: 2
name: tombstone-of-another
description: R5, only the tombstone of the very pair it promised frees a voter from its wait
tags: [voter, pause, store]
seeds: 1..20
duration: 100s
cluster: {process: muster, nodes: 3}
timeline:
  - {at: 2s, crash: n3}
  - {at: 31s, restart: n3}
  - {at: 45s, pause: leader, as: old, for: 25s}
  - {at: 45500ms, store: evict, key: leader}
expect:
  - {by: 57s, after: 46s, event: released, of: n3}
  - {by: 66s, after: 56s, leader: {not: old}}
always: [one_valid_lease]
