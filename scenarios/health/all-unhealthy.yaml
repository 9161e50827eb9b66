# All members fail at once, and later recover at once.
version: 2
name: all-unhealthy
description: R12, leadership does not flap among unhealthy members
tags: [health, handover]
seeds: 1..20
duration: 120s
cluster: {nodes: 3, config: {while_leading: [scheduler], health_failover: node}}
network: {latency: 1ms..5ms}
timeline:
  - {at: 50s, for: 40s, health: {all: {system: FAILED}}}
expect:
  - {event: leader_elected, count: 1}
  - {event: unhealthy, count: 1}
eventually: [leader_returns, leadership_stable]
