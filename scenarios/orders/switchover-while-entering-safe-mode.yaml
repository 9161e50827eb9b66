# A switchover waits for the enter_safe_mode that runs, but not until the others know of its success:
# the named one learns from the ledger that it was under way.
include: ../phases/phases.inc.yaml
name: switchover-while-entering-safe-mode
description: R16, a planned switchover does not end SAFE_MODE
tags: [orders, phases, handover, operator]
seeds: 1..20
cluster: {config: {initial_phase: NOMINAL_OPS}}
targets: {safety: {runs: enter_safe_mode, takes: 2s}}
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.95, confidence: 0.9}, on: leader}
  - {at: 31s, switchover: followers}
  - {at: 80s, trigger: reduce_power_load, on: leader}
expect:
  - {by: 40s, target: safety, accepted: 1}
  - {target: power, accepted: 0}
  - {result: skipped_phase_restriction, action: reduce_power_load, count: 1}
