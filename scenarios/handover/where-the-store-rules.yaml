# Two voters, so the store is the authority, and nobody promises anything. A switchover finds its successor all the same.
version: 2
name: where-the-store-rules
description: R12, a planned switchover where the store is the authority
seeds: 1..20
duration: 100s
cluster: {nodes: 2, config: {authority: store}}
network: {latency: 1ms..5ms}
timeline:
  - {at: 39s, for: 1ms, pause: leader, as: old}
  - {at: 40s, switchover: followers}
expect:
  - {event: handover_refused, count: 0}
  - {by: 43s, after: 40s, leader: {not: old}}
always: [handover_kept]
