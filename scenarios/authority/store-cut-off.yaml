# The leader loses the store; nobody else does. It steps down by its own clock, before the record's
# TTL has ended and another takes it.
version: 2
name: store-cut-off
description: R4 and R6, a lease ends before the store lets it go
tags: [authority, partition]
seeds: 1..20
duration: 100s
cluster: {nodes: 3, config: {authority: store}}
timeline:
  - {at: 30s, partition: [[leader], [store]], for: 30s}
expect:
  - {by: 41s, after: 30s, event: leader_lost}
  - {by: 50s, after: 42s, leader: any}
  - {event: leader_elected, count: 2}
always: [one_leader_per_epoch, one_valid_lease]
eventually: [leader_returns, members_listed, leadership_stable]
