# The command takes effect, but its member crashes before it learns that. The leader records `unknown`, and must
# assume that safe mode has begun.
version: 2
name: subject-dies-entering-safe-mode
description: R16, an unknown result of enter_safe_mode puts the cluster into SAFE_MODE
tags: [orders, phases, anomalies, crash]
seeds: 1..5
duration: 120s
cluster:
  nodes: 3
  config:
    forward_anomalies: true
    recovery_actions: {enter_safe_mode: {runs_on: subject}}
    phases: {CRUISE: {severity_thresholds: {CRITICAL: ESCALATE_SAFE_MODE}}, SAFE_MODE: {}}
timeline:
  - {at: 40s, on: follower, anomaly: {type: power_fault, severity: 0.95, confidence: 1}}
  - {when: target_ended, action: enter_safe_mode, crash: subject, for: 5s}
expect:
  - {action: enter_safe_mode, result: unknown}
  - {at: 110s, state: {phase: SAFE_MODE, besides: CRUISE}, of: all}
always: [phase_reaches_all]
