# Nobody can take over from the leader, twice.
version: 2
name: unhealthy-twice
description: R12, each confirmed failure is reported and costs the eligibility at once
tags: [health, handover]
seeds: 1..5
duration: 160s
cluster: {nodes: 3, config: {while_leading: [scheduler], health_failover: node}}
network: {latency: 1ms..5ms}
timeline:
  - {at: 30s, health: {followers: {system: FAILED}}}
  - {at: 50s, for: 1300ms, health: {leader: {system: FAILED}}}
  - {at: 140s, for: 1300ms, health: {leader: {system: FAILED}}}
expect:
  - {event: leader_elected, count: 1}
  - {event: unhealthy, count: 2}
  - {after: 50s, by: 51s, event: eligibility, count: 2}   # degraded, then failed
