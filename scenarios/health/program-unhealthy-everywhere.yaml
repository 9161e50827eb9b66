# Each voter tries the program once, and the last keeps it. Once it has worked there, the others are eligible again.
version: 2
name: program-unhealthy-everywhere
description: R12, a program that is unhealthy everywhere does not rotate forever
tags: [health, handover]
seeds: 1..20
duration: 180s
cluster: {nodes: 3, config: {while_leading: [scheduler], health_failover: program, health_start_period: 5s}}
network: {latency: 1ms..5ms}
timeline:
  - {at: 1s, program: all, stops_in: 100ms}
  - {at: 50s, for: 50s, health: {all: {system: FAILED}}}
  - {at: 140s, health: {leader: {system: FAILED}}}
expect:
  - {after: 50s, by: 60s, event: leader_elected, count: 2}
  - {after: 140s, by: 142s, event: leader_elected, count: 1}
  - {event: leader_elected, count: 4}
eventually: [leader_returns, leadership_stable]
