# n1 and n2 elect a leader while n3 is away. Then both lose their disks, one after the other, and Redis
# forgets everything. A blank disk gets no vote by itself where the others remember its member with another
# one: else two members without memory would elect a leader with an epoch that was given out before.
version: 2
name: two-disks-lost-in-turn
description: R7, a voter that lost its disk is no new member
tags: [voter, disk, loss, store]
seeds: 1..50
duration: 200s
cluster: {nodes: 3}
timeline:
  - {at: 60s, crash: n1, disk: lost}
  - {at: 61s, restart: n1, bootstrap: true}
  - {at: 100s, store: flushall}
  - {at: 100s, crash: n2, disk: lost}
  - {at: 101s, restart: n2, bootstrap: true}
expect:
  - {event: voter_admitted, count: 0}
  - {by: 90s, event: voter_unfit, of: n1}
always: [one_valid_lease, one_leader_per_epoch]
assumptions: {durable_voters: true}  # it holds all the same
