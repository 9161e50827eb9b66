# As chain-outlives-phase, but the phase that follows leaves such a fault to its policy, too: the chain
# goes on where it stood.
version: 2
name: chain-goes-on
description: a chain goes on in a phase that leaves the fault to its policy
tags: [phases, escalation]
seeds: 1..20
duration: 120s
cluster:
  nodes: 1
  config:
    coordinator: {type: local}
    advanced: {verify_recovery_success: false}
    initial_phase: NOMINAL_OPS
    phases:
      NOMINAL_OPS: {severity_thresholds: {CRITICAL: CONTROLLED_ACTION}}
      SAFE_MODE: {severity_thresholds: {CRITICAL: CONTROLLED_ACTION}}
    recovery_policies:
      power_fault: {escalation_chain: [{action: circuit_restart}, {action: cache_purge}, {action: reduce_power_load}]}
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.95, confidence: 0.95}}
  - {at: 31s, phase: SAFE_MODE}
expect:
  - {event: action_started, count: 3}
