# No transition leads from CRUISE to SAFE_MODE. That binds the operator, but not enter_safe_mode.
version: 2
name: safe-mode-needs-no-transition
description: R16, enter_safe_mode reaches SAFE_MODE from any phase
tags: [orders, phases, anomalies]
seeds: 1..5
duration: 120s
cluster:
  nodes: 3
  config:
    forward_anomalies: true
    recovery_actions: {enter_safe_mode: {runs_on: subject}}
    phases: {CRUISE: {severity_thresholds: {CRITICAL: ESCALATE_SAFE_MODE}}, DOCKED: {}, SAFE_MODE: {}}
    transitions: {CRUISE: [DOCKED], DOCKED: [CRUISE, SAFE_MODE]}
timeline:
  - {at: 40s, on: follower, anomaly: {type: power_fault, severity: 0.95, confidence: 1}}
expect:
  - {at: 39s, state: {phase: CRUISE}, of: all}
  - {at: 80s, state: {phase: SAFE_MODE}, of: all}
always: [phase_reaches_all]
