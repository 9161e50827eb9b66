# Without `health_failover`, health never moves the leadership.
version: 2
name: unhealthy-leader-without-the-key
description: R12, failover on health is opt-in
tags: [health, handover]
seeds: 1..20
duration: 120s
cluster: {nodes: 3, config: {while_leading: [scheduler]}}
network: {latency: 1ms..5ms}
timeline:
  - {at: 50s, health: {leader: {system: FAILED}}}
expect:
  - {event: leader_elected, count: 1}
eventually: [leader_returns, leadership_stable]
