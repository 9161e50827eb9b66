# A member was told of SAFE_MODE and starts again, cut off from Redis. Its own actions need no leader:
# what the phase forbids it must know from its own disk, before its first cycle.
include: ../phases/phases.inc.yaml
name: phase-outlives-a-restart
description: R16, a restart allows no action that the phase forbids
tags: [orders, phases, crash]
seeds: 1..20
cluster: {config: {initial_phase: NOMINAL_OPS, thresholds: {circuit_open_duration: 10}}}
health: {n2: [{at: 30s, circuit_breaker: OPEN}]}
targets: {breaker: {runs: circuit_restart}}
timeline:
  - {at: 20s, phase: SAFE_MODE}
  - {at: 59s, for: 30s, partition: [[n2], [store]]}
  - {at: 60s, for: 3s, crash: n2}
  - {at: 100s, phase: NOMINAL_OPS}
expect:
  - {at: 100s, target: breaker, accepted: 0}
  - {by: 100s, after: 63s, result: skipped_phase_restriction, action: circuit_restart, of: n2, at_least: 1}
  - {target: breaker, at_least: 1}
always: [phase_restrictions_kept]
