# The leader has handed enter_safe_mode out and dies before it hears of its success. Its successor
# cannot know whether the mission is in SAFE_MODE, and sheds no power, as if it was.
include: ../phases/phases.inc.yaml
name: leader-dies-entering-safe-mode
description: R16, a phase that is being entered when the leader dies counts as entered
tags: [orders, phases, handover, crash]
seeds: 1..20
cluster: {config: {initial_phase: NOMINAL_OPS}}
targets: {safety: {runs: enter_safe_mode, takes: 2s}}
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.95, confidence: 0.9}, on: leader}
  - {at: 31s, for: 3s, crash: leader}
  - {at: 80s, trigger: reduce_power_load, on: leader}
  - {at: 90s, phase: NOMINAL_OPS, on: leader}
  - {at: 100s, trigger: reduce_power_load, on: leader}
expect:
  - {by: 40s, target: safety, accepted: 1}
  - {at: 80s, state: {phase: SAFE_MODE, besides: NOMINAL_OPS}, of: leader}
  - {at: 90s, target: power, accepted: 0}
  - {target: power, accepted: 1}
always: [phase_restrictions_kept]
