# The store is out of reach when three new voters start. Nobody can tell them from voters that have
# lost their disks, and what these were told: until they have formed their first state they start
# nothing, no local action either.
version: 2
name: first-start-without-store
description: R16, a voter without a state waits for its first one before it acts
tags: [voter, store]
seeds: 1..5
duration: 4m
cluster:
  process: muster
  nodes: 3
  config: {orchestrator: enhanced, poll_interval: 5s, thresholds: {circuit_open_duration: 10}}
health: {n2: [{at: 30s, circuit_breaker: OPEN}]}
targets: {breaker: {runs: circuit_restart}}
timeline:
  - {at: 1ms, for: 2m, partition: [[n1, n2, n3], [store]]}
expect:
  - {by: 2m, result: skipped_paused, action: circuit_restart, of: n2, count: 1}
  - {at: 2m, target: breaker, accepted: 0}
  - {target: breaker, at_least: 1}
