# 70 other types make `phase_answers` forget what it was told of this one, whose chain is still under way.
version: 2
name: phase-after-a-greater-crowd
description: a chain that is under way goes on, whatever else comes
seeds: 1..3
duration: 60s
cluster:
  nodes: 3
  config:
    orchestrator: enhanced
    initial_phase: NOMINAL_OPS
    phases: {NOMINAL_OPS: {}, SAFE_MODE: {}}
    recovery_policies: {power_fault: {severity_threshold: 0.6, escalation_chain: [{action: reduce_power_load}, {action: restart_radio}]}}
targets: {power: {runs: reduce_power_load, takes: 5s}}
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.75, confidence: 0.9}}
  - {at: 31s, anomaly: {type: odd, severity: 0.3, confidence: 0.6}, every: 10ms, count: 70}
  - {at: 33s, anomaly: {type: power_fault, severity: 0.3, confidence: 0.9}}
