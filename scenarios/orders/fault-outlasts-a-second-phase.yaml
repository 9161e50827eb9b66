# A new leader is in NOMINAL_OPS and obeys SAFE_MODE besides, which forbids the answer to a power fault.
# An operator says that NOMINAL_OPS is the one. The phase is the same as before, but the fault, which
# still stands, can be answered now.
include: ../phases/phases.inc.yaml
name: fault-outlasts-a-second-phase
description: a fault that stands is answered when what forbade the answer ends
tags: [orders, phases, anomalies, handover, operator]
seeds: 1..20
cluster: {config: {initial_phase: DEPLOYMENT}}
timeline:
  - {at: 20s, phase: SAFE_MODE, on: followers}
  - {at: 25s, phase: NOMINAL_OPS, on: leader}
  - {at: 40s, switchover: followers}
  - {at: 80s, anomaly: {type: power_fault, severity: 0.75, confidence: 0.9}, on: leader}
  - {at: 90s, phase: NOMINAL_OPS, on: leader}
  - {at: 100s, anomaly: {type: power_fault, severity: 0.75, confidence: 0.9, stands: true}, on: leader}
expect:
  - {at: 80s, state: {phase: NOMINAL_OPS, besides: SAFE_MODE}, of: leader}
  - {at: 100s, target: power, accepted: 0}
  - {by: 110s, target: power, accepted: 1}
always: [phase_restrictions_kept]
