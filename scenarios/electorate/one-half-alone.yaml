# n4 takes the place of n3. n2 and n4 hold the next electorate and are two of its three; n1 and n3
# still hold the old one, of which they are two of three, and n1 leads with it. It stands still, and
# its record is lost. Nothing but the old half of the majority keeps n2 and n4 from a second leader.
include: ../lease.inc.yaml
name: one-half-alone
description: R8, a majority of the next electorate alone leads nobody
tags: [electorate, pause, store]
duration: 200s
cluster: {nodes: 4, voters: 3, next: [n1, n2, n4]}
timeline:
  - {at: 3s, for: 1s, crash: [n2, n3]}
  - {at: 25s, stop: n4}
  - {at: 27s, restart: n4, electorate: next}
  - {at: 28s, voter_init: n4, floor: 100}
  - {at: 30s, stop: n2}
  - {at: 31s, restart: n2, electorate: next}
  - {at: 80s, pause: n1, for: 30s}
  - {at: 81s, store: evict, key: leader}
  - {at: 150s, stop: n1}
  - {at: 152s, restart: n1, electorate: next}
expect:
  - {at: 79s, leader: n1}
  - {by: 78s, after: 28s, event: voter_initialised, of: n4}
  - {during: [96s, 110s], leader: none}
  - {by: 195s, after: 152s, leader: any}
always: [promise_only_rises]
