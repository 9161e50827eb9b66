# Of two members, the leader loses its health source.
version: 2
name: leader-without-a-sample
description: R12, unknown health counts as unhealthy
tags: [health, handover]
seeds: 1..20
duration: 120s
cluster: {nodes: 2, config: {authority: store, while_leading: [scheduler], health_failover: node}}
network: {latency: 1ms..5ms}
timeline:
  - {at: 1s, program: all, stops_in: 100ms}
  - {at: 50s, for: 20s, partition: [[leader], [health]]}
expect:
  - {after: 50s, by: 54s, event: leader_elected, count: 1}
  - {event: leader_elected, count: 2}
eventually: [leader_returns, leadership_stable]
