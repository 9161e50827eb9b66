# The followers are told of SAFE_MODE, and at the same time the leader of PAYLOAD_OPS. Nobody can know
# which order is the newer one, so all obey both, and shed no power, until somebody names a phase.
include: ../phases/phases.inc.yaml
name: two-phases-at-once
description: R16, of two phases whose order nobody knows both are obeyed
tags: [orders, phases, handover, operator]
seeds: 1..20
duration: 4m
cluster: {config: {initial_phase: NOMINAL_OPS}}
timeline:
  - {at: 20s, phase: SAFE_MODE, on: followers}
  - {at: 20s, phase: PAYLOAD_OPS, on: leader}
  - {at: 40s, switchover: followers}
  - {at: 80s, trigger: reduce_power_load, on: leader}
  - {at: 90s, phase: PAYLOAD_OPS, on: leader}
  - {at: 100s, trigger: reduce_power_load, on: leader}
expect:
  - {at: 80s, state: {phase: SAFE_MODE, besides: PAYLOAD_OPS}, of: all}
  - {at: 90s, target: power, accepted: 0}
  - {target: power, accepted: 1}
always: [phase_restrictions_kept]
