version: 2
name: phase-restriction
description: an action that its config forbids in a phase is not run in it
seeds: 1..5
include: phases.inc.yaml
cluster: {config: {initial_phase: NOMINAL_OPS,
                   recovery_actions: {reduce_power_load: {phase_restrictions: {NOMINAL_OPS: false}}}}}
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.85, confidence: 0.9}}
  - {at: 60s, phase: PAYLOAD_OPS}
  - {at: 70s, trigger: reduce_power_load, on: leader}
expect:
  - {result: skipped_phase_restriction, action: reduce_power_load, count: 1}
  - {result: success, action: alert_ground, count: 1}            # the next step
  - {result: success, action: reduce_power_load, count: 1}
always: [phase_restrictions_kept]
