# Everybody crashes while the second word on the phase is on its way to the disks. Nobody was told
# that it is kept, and the first one is still there: nobody needs an operator to go on.
include: ../phases/phases.inc.yaml
name: orders-torn
description: R16, a torn write of what nobody was told is kept costs nothing
tags: [orders, disk, crash]
seeds: 1..40
cluster: {config: {initial_phase: NOMINAL_OPS, thresholds: {circuit_open_duration: 10}}}
health: {n1: [{at: 60s, circuit_breaker: OPEN}]}
targets: {breaker: {runs: circuit_restart}}
timeline:
  - {at: 20s, phase: PAYLOAD_OPS}
  - {at: 30s, phase: NOMINAL_OPS}
  - {at: 30000300us, for: 3s, crash: all, disk: torn}
expect:
  - {event: orders_lost, count: 0}
  - {target: breaker, at_least: 1}
