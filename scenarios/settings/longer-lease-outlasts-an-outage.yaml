# Only lease_ttl is set. The other times follow, so that the leader of a longer lease also waits longer
# for Redis before it steps down.
version: 2
name: longer-lease-outlasts-an-outage
description: renew_deadline follows from lease_ttl
tags: [settings]
seeds: 1..10
duration: 5m
cluster: {process: muster, nodes: 3, config: {lease_ttl: 30s}}
timeline:
  - {at: 100s, every: 62s, count: 3, for: 10s, partition: [[n1, n2, n3], [store]]}
expect:
  - {event: leader_elected, count: 1}
  - {event: leader_lost, count: 0}
