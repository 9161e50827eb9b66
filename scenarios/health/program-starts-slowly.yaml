# Health fails wherever the program does not run, and during its first 20 s on the successor.
version: 2
name: program-starts-slowly
description: R12, a starting program has health_start_period to pass
tags: [health, handover]
seeds: 1..20
duration: 120s
cluster: {nodes: 3, config: {while_leading: [scheduler], health_failover: program}}
network: {latency: 1ms..5ms}
timeline:
  - {at: 1s, program: all, stops_in: 100ms}
  - {at: 45s, for: 25s, health: {followers: {system: FAILED}}}
  - {at: 50s, health: {leader: {system: FAILED}}}
expect:
  - {after: 50s, by: 52s, event: leader_elected, count: 1}
  - {event: leader_elected, count: 2}
eventually: [leader_returns, leadership_stable]
