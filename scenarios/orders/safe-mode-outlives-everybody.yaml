# The leader alone has entered SAFE_MODE, by an action of its own. Everybody crashes. Whoever leads
# then is in SAFE_MODE, too, where no power is shed.
include: ../phases/phases.inc.yaml
name: safe-mode-outlives-everybody
description: R16, a phase that an action has entered survives the restart of all members
tags: [orders, phases, handover, crash]
seeds: 1..20
cluster: {config: {initial_phase: NOMINAL_OPS}}
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.95, confidence: 0.9}}
  - {at: 50s, for: 3s, crash: all}
  - {at: 2m, trigger: reduce_power_load, on: leader}
  - {at: 130s, phase: NOMINAL_OPS, on: leader}
  - {at: 140s, trigger: reduce_power_load, on: leader}
expect:
  - {by: 40s, event: orders_held, count: 1}
  - {by: 125s, result: skipped_phase_restriction, action: reduce_power_load, count: 1}
  - {at: 140s, target: power, accepted: 0}
  - {target: power, accepted: 1}
always: [phase_restrictions_kept]
