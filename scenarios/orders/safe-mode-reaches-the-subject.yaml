# The leader runs enter_safe_mode for a follower. That follower must then obey SAFE_MODE, which forbids its own
# circuit_restart, also after a failover and after its own restart.
version: 2
name: safe-mode-reaches-the-subject
description: R16, the member for which safe mode was entered obeys it
tags: [orders, phases, anomalies, crash]
seeds: 1..10
duration: 4m
cluster:
  nodes: 3
  config:
    forward_anomalies: true
    thresholds: {circuit_open_duration: 10s}
    phases: {NOMINAL_OPS: {}, SAFE_MODE: {forbidden_actions: [RESTART_SERVICE]}}
timeline:
  - {at: 30s, name: follower, as: sick}
  - {at: 31s, anomaly: {type: power_fault, severity: 0.95, confidence: 0.95}, on: sick}
  - {at: 100s, health: {sick: {circuit_breaker: OPEN}}}
  - {at: 120s, for: 20s, crash: leader}
  - {at: 170s, for: 3s, crash: sick}
expect:
  - {by: 100s, event: action_started, action: enter_safe_mode, count: 1}
  - {at: 100s, state: {phase: SAFE_MODE}, of: all}
  - {event: action_started, action: circuit_restart, count: 0}
  - {after: 173s, by: 4m, result: skipped_phase_restriction, action: circuit_restart, of: sick}
always: [phase_reaches_all]
