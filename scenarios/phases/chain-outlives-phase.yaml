# A fault is taken up in an hour of work; its chain has three steps. After the first the mission goes to a
# phase that answers such a fault with nothing: the steps that are left are not taken there.
version: 2
name: chain-outlives-phase
description: a chain that is under way asks the phase of now before its next step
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
      SAFE_MODE: {severity_thresholds: {LOW: NO_ACTION, MEDIUM: NO_ACTION, HIGH: NO_ACTION, CRITICAL: NO_ACTION}}
    recovery_policies:
      power_fault: {escalation_chain: [{action: circuit_restart}, {action: cache_purge}, {action: reduce_power_load}]}
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.95, confidence: 0.95}}
  - {at: 31s, phase: SAFE_MODE}
expect:
  - {event: action_started, count: 1}
  - {result: condition_not_met, action: cache_purge, at_least: 1}
