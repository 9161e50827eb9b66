# Five voters; n3 and n4 are away while n1 is elected by n1, n2 and n5. Then n1 stands still, and
# what binds n5 is lost with its disk. n3 and n4 are free to promise, so that n5 would make a second
# leader beside n1, whose lease has not ended, if it voted as soon as the operator says so.
version: 2
name: voter-init-waits
description: R7 and R5, a new state waits until no lease rests on what was lost
tags: [voter, disk, loss, pause, operator]
seeds: 1..20
duration: 120s
cluster: {nodes: 5, config: {heartbeat_every: 1s}}
timeline:
  - {at: 2s, crash: [n3, n4]}
  - {at: 3s, for: 100ms, crash: [n2, n5]}
  - {at: 26s, restart: [n3, n4]}
  - {at: 40s, pause: n1, for: 20s}
  - {at: 40100ms, crash: n5, disk: lost}
  - {at: 40200ms, restart: n5}
  - {at: 40300ms, voter_init: n5, floor: 50}
  - {at: 40500ms, store: evict, key: leader}
expect:
  - {at: 39999ms, leader: n1}
  - {during: [40s, 47s], leader: none}
  - {by: 61s, after: 47s, leader: {not: n1}}
  - {by: 75s, after: 55s, event: voter_initialised, of: n5, count: 1}
always: [one_valid_lease, promise_only_rises]
eventually: [leader_returns, members_listed]
assumptions: {durable_voters: true}  # it holds all the same
