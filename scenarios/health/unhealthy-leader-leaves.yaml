# The leader's health fails. Another member leads within two seconds, and stays when the first recovers.
version: 2
name: unhealthy-leader-leaves
description: R12, an unhealthy leader hands over
tags: [health, handover]
seeds: 1..20
duration: 120s
cluster: {nodes: 3, config: {while_leading: [scheduler], health_failover: node}}
network: {latency: 1ms..5ms}
timeline:
  - {at: 1s, program: all, stops_in: 100ms}
  - {at: 50s, for: 20s, health: {leader: {system: FAILED}}}
expect:
  - {after: 50s, by: 52s, event: leader_elected, count: 1}
  - {event: leader_elected, count: 2}
eventually: [leader_returns, leadership_stable]
