# A disk has lost a bit of each of its files. What was said of the phase stands there twice, and the
# good one of the two is obeyed, although the member cannot ask the others.
include: ../phases/phases.inc.yaml
name: orders-rot
description: R16, what was kept of the phase outlives the loss of one of its two places
tags: [orders, disk, crash, rot]
seeds: 1..20
assumptions: {durable_voters: false}
cluster: {config: {initial_phase: NOMINAL_OPS, thresholds: {circuit_open_duration: 10}}}
health: {n2: [{at: 30s, circuit_breaker: OPEN}]}
targets: {breaker: {runs: circuit_restart}}
timeline:
  - {at: 19s, for: 70s, partition: [[n2], [store]]}
  - {at: 20s, phase: SAFE_MODE}
  - {at: 60s, for: 3s, crash: n2}
  - {at: 61s, disk: rot, of: n2}
  - {at: 100s, phase: NOMINAL_OPS}
expect:
  - {event: orders_lost, count: 0}
  - {at: 100s, target: breaker, accepted: 0}
  - {by: 100s, after: 63s, result: skipped_phase_restriction, action: circuit_restart, of: n2, at_least: 1}
  - {target: breaker, at_least: 1}
