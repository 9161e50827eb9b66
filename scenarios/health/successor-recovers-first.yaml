# The leader fails just after the others have recovered. They must stay healthy for health_recovery_time.
version: 2
name: successor-recovers-first
description: R12, a member that has just failed is no successor
tags: [health, handover]
seeds: 1..20
duration: 120s
cluster: {nodes: 3, config: {while_leading: [scheduler], health_failover: node}}
network: {latency: 1ms..5ms}
timeline:
  - {at: 1s, program: all, stops_in: 100ms}
  - {at: 45s, for: 5s, health: {followers: {system: FAILED}}}
  - {at: 51s, health: {leader: {system: FAILED}}}
expect:
  - {after: 60s, by: 63s, event: leader_elected, count: 1}
  - {event: leader_elected, count: 2}
eventually: [leader_returns, leadership_stable]
