# The leader sees a failure for half a second.
version: 2
name: one-bad-sample
description: R12, a single bad sample moves nothing
tags: [health, handover]
seeds: 1..20
duration: 120s
cluster: {nodes: 3, config: {while_leading: [scheduler], health_failover: node}}
network: {latency: 1ms..5ms}
timeline:
  - {at: 50s, for: 500ms, health: {leader: {system: FAILED}}}
expect:
  - {event: leader_elected, count: 1}
eventually: [leader_returns, leadership_stable]
