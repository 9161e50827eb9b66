# A member was told of a phase that its next config does not have, and starts without Redis. What that phase forbids nobody can
# say any more: the member does not act until the cluster is in a phase that it knows. Ending the dry run does not help.
include: ../phases/phases.inc.yaml
name: orders-lost
description: R16, who cannot read what it was told does not act as if nothing was forbidden
tags: [orders, crash]
seeds: 1..20
cluster:
  config: {initial_phase: NOMINAL_OPS, thresholds: {circuit_open_duration: 10}}
  configs:
    with_eclipse:
      phases: {ECLIPSE: {forbidden_actions: [RESTART_SERVICE]}}
      transitions: {NOMINAL_OPS: [PAYLOAD_OPS, ECLIPSE, SAFE_MODE]}
health: {n2: [{at: 60s, circuit_breaker: OPEN}]}
targets: {breaker: {runs: circuit_restart}}
timeline:
  - {at: 20s, stop: n2}
  - {at: 22s, restart: n2, config: with_eclipse}
  - {at: 40s, phase: ECLIPSE, on: n2, optional: true}
  - {at: 50s, stop: n2}
  - {at: 51s, for: 50s, partition: [[n2], [store]]}
  - {at: 52s, restart: n2, config: first}
  - {at: 105s, dry_run: false, on: n2}
  - {at: 110s, phase: NOMINAL_OPS, on: n2}
expect:
  - {by: 41s, event: orders_kept, of: n2}
  - {by: 53s, event: orders_lost, of: n2}
  - {at: 110s, target: breaker, accepted: 0}
  - {by: 110s, result: skipped_dry_run, action: circuit_restart, of: n2, at_least: 1}
  - {target: breaker, at_least: 1}
