# The store takes no writes for a minute. What nothing rests on, the health of each member, stops
# going there after five failures, and asks once in a while; the lease goes on asking at its own pace, and is
# back as soon as the store takes writes. So is the rest, within a recovery_timeout and a heartbeat.
version: 2
name: bulk-keeps-away
description: a breaker around bulk traffic to the store, and none around the lease
tags: [store, errors, breaker]
seeds: 1..20
duration: 200s
cluster: {process: muster, nodes: 3}
timeline:
  - {at: 40s, for: 60s, store: answer, error: OOM}
expect:
  - {at: 75s, state: {bulk_health: OPEN}, of: n1}
  - {event: bulk_circuit, of: n1, at_most: 12}
  - {by: 122s, after: 101s, leader: any}
  - {during: [145s, 200s], state: {bulk_health: CLOSED}, of: n1}
always: [store_spared]
eventually: [leader_returns]
