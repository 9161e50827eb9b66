# Both places of n4's orders are damaged while it is cut off. It cannot know what was commanded, so it stays in dry run until
# it has heard the voters.
include: ../phases/phases.inc.yaml
name: orders-rot-twice
description: R16, a member that cannot read its orders acts only when it has learned them again
tags: [orders, disk, crash, rot]
seeds: 1..20
assumptions: {durable_voters: false}
cluster: {nodes: 4, voters: 3, config: {initial_phase: NOMINAL_OPS, thresholds: {circuit_open_duration: 10}}}
health: {n4: [{at: 30s, circuit_breaker: OPEN}]}
targets: {breaker: {runs: circuit_restart}}
timeline:
  - {at: 20s, phase: SAFE_MODE, on: n1}
  - {at: 50s, for: 40s, partition: [[n4], [store]]}
  - {at: 60s, for: 3s, crash: n4}
  - {at: 61s, disk: rot, of: n4, every: 10ms, count: 60}
  - {at: 100s, phase: NOMINAL_OPS, on: n1}
expect:
  - {at: 100s, target: breaker, accepted: 0}
  - {event: orders_lost, of: n4, count: 1}
  - {by: 90s, result: skipped_dry_run, action: circuit_restart, of: n4, at_least: 1}
  - {target: breaker, at_least: 1}
