# After two orders at once the cluster is in PAYLOAD_OPS, and obeys NOMINAL_OPS besides, which here forbids the answer
# to a power fault. An operator says that PAYLOAD_OPS is the one. The phase is the same as before, but the fault, which
# still stands, can be answered now.
version: 2
name: fault-outlasts-a-second-phase
description: a fault that stands is answered when what forbade the answer ends
tags: [orders, phases, anomalies, handover, operator]
seeds: 1..20
duration: 2m
cluster:
  nodes: 3
  config:
    phases: {LAUNCH: {}, NOMINAL_OPS: {}, PAYLOAD_OPS: {}}
    transitions: {LAUNCH: [NOMINAL_OPS, PAYLOAD_OPS]}
    recovery_policies: {power_fault: {severity_threshold: 0.7, escalation_chain: [{action: reduce_power_load}]}}
    recovery_actions: {reduce_power_load: {phase_restrictions: {NOMINAL_OPS: false}}}
targets: {power: {runs: reduce_power_load}}
timeline:
  - {at: 20s, phase: NOMINAL_OPS, on: followers}
  - {at: 20s, phase: PAYLOAD_OPS, on: leader}
  - {at: 40s, switchover: followers}
  - {at: 80s, anomaly: {type: power_fault, severity: 0.75, confidence: 0.9}, on: leader}
  - {at: 90s, phase: PAYLOAD_OPS, on: leader}
  - {at: 100s, anomaly: {type: power_fault, severity: 0.75, confidence: 0.9, stands: true}, on: leader}
expect:
  - {at: 80s, state: {phase: PAYLOAD_OPS, besides: NOMINAL_OPS}, of: leader}
  - {at: 100s, target: power, accepted: 0}
  - {by: 110s, target: power, accepted: 1}
always: [phase_restrictions_kept]
