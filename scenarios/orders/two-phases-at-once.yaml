# The followers were told of SAFE_MODE, the leader of PAYLOAD_OPS. One of them follows it, and cannot
# know which word is the newer one: it goes on in PAYLOAD_OPS, and sheds no power, as SAFE_MODE has
# it, until somebody names a phase.
include: ../phases/phases.inc.yaml
name: two-phases-at-once
description: R16, of two phases whose order nobody knows both are obeyed
tags: [orders, phases, handover, operator]
seeds: 1..20
duration: 4m
cluster: {config: {initial_phase: NOMINAL_OPS}}
timeline:
  - {at: 20s, phase: SAFE_MODE, on: followers}
  - {at: 25s, phase: PAYLOAD_OPS, on: leader}
  - {at: 40s, switchover: followers}
  - {at: 80s, trigger: reduce_power_load, on: leader}
  - {at: 90s, phase: PAYLOAD_OPS, on: leader}
  - {at: 100s, trigger: reduce_power_load, on: leader}
expect:
  - {at: 80s, state: {phase: PAYLOAD_OPS, besides: SAFE_MODE}, of: leader}
  - {at: 90s, target: power, accepted: 0}
  - {target: power, accepted: 1}
always: [phase_restrictions_kept]
