# The store fails over while n3 stays with the old master, and a second n3 is started on the new one. Each
# joins, as neither can see the other. When they meet again, both have lived for a while: the higher
# incarnation refuses, the lower one stays.
version: 2
name: twins-on-two-stores
description: R9, of two that have both joined the lower incarnation stays
tags: [lease, twin, split]
seeds: 1..20
duration: 120s
cluster: {process: muster, nodes: 3}
store: {replicas: 1, lag: 5ms}
timeline:
  - {at: 30s, for: 30s, store: failover, stay: [n3]}
  - {at: 31s, twin: n3, as: second}
expect:
  - {by: 50s, event: joined, of: second, count: 1}
  - {event: duplicate_id, count: 1}
always: [twin_refuses]
assumptions: {unique_ids: true}  # it holds all the same
