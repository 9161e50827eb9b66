version: 2
name: phase-change-while-acting
description: a phase that forbids an action ends its retries
seeds: 1..5
include: phases.inc.yaml
cluster: {config: {initial_phase: NOMINAL_OPS, action_backoff: false,
                   recovery_actions: {reduce_power_load: {max_retries: 5}}}}
targets: {power: {runs: reduce_power_load, result: fail, takes: 10s}}
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.75, confidence: 0.9}}
  - {at: 35s, phase: SAFE_MODE}
expect:
  - {target: power, accepted: 1}
  - {result: failed, action: reduce_power_load, count: 1}
always: [phase_restrictions_kept]
