# n4 takes the place of n3 while the store does what it can: a dump from before the change is put
# back in the middle of it, so that records of the old electorate stand there again; it is flushed
# when the first candidate of the next one holds the record; and the leader stands still meanwhile.
include: ../lease.inc.yaml
name: change-in-a-bad-store
description: R8, a store that shows the old electorate again brings it no leader
tags: [electorate, store, restore, loss, pause]
duration: 330s
cluster: {nodes: 4, voters: 3, next: [n1, n2, n4]}
timeline:
  - {at: 25s, stop: n4}
  - {at: 27s, restart: n4, electorate: next}
  - {at: 28s, voter_init: n4, floor: 100}
  - {at: 78s, store: dump}
  - {at: 80s, pause: leader, for: 30s}
  - {at: 81s, crash: followers}
  - {at: 82s, restart: n2, electorate: next, optional: true}
  - {at: 82s, restart: n3, electorate: next, optional: true}
  - {at: 82s, restart: n4}
  - {at: 84s, store: restore}
  - {after: 90s, when: acquired, store: flushall, optional: true}
  - {at: 130s, store: restore}
  - {at: 160s, crash: all}
  - {at: 161s, restart: [n1, n2, n3, n4], electorate: next}
  - {at: 215s, store: restore}
expect:
  - {by: 79s, after: 29s, event: voter_initialised, of: n4}
  - {by: 205s, after: 161s, leader: {not: n3}}
  - {by: 290s, after: 216s, leader: {not: n3}}
always: [promise_only_rises]
