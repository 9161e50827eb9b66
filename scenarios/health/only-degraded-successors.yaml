# The leader fails while the others are degraded. It waits until they are healthy.
version: 2
name: only-degraded-successors
description: R12, only a fully healthy voter takes over
tags: [health, handover]
seeds: 1..20
duration: 120s
cluster: {nodes: 3, config: {while_leading: [scheduler], health_failover: node}}
network: {latency: 1ms..5ms}
timeline:
  - {at: 1s, program: all, stops_in: 100ms}
  - {at: 45s, for: 25s, health: {followers: {system: DEGRADED}}}
  - {at: 50s, health: {leader: {system: FAILED}}}
expect:
  - {after: 70s, by: 85s, event: leader_elected, count: 1}
  - {event: leader_elected, count: 2}
eventually: [leader_returns, leadership_stable]
