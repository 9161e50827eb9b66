# The subject runs enter_safe_mode itself, and is cut off before it can report the success. It obeys SAFE_MODE at
# once, and the others follow when the leader gives up on the result.
version: 2
name: subject-enters-safe-mode-alone
description: R16, a subject obeys the safe mode that it has entered, although the leader never hears the result
tags: [orders, phases, anomalies, partition]
seeds: 1..10
duration: 150s
cluster:
  nodes: 3
  config:
    forward_anomalies: true
    phases: {NOMINAL_OPS: {}, SAFE_MODE: {forbidden_actions: [RESTART_SERVICE]}}
    recovery_actions: {enter_safe_mode: {runs_on: subject}}
targets: {safety: {runs: enter_safe_mode, takes: 1s}}
timeline:
  - {at: 30s, name: follower, as: sick}
  - {at: 31s, anomaly: {type: power_fault, severity: 0.95, confidence: 0.95}, on: sick}
  - {when: delegation_accepted, then: 200ms, for: 40s, partition: [[sick], [store]]}
expect:
  - {at: 60s, state: {phase: SAFE_MODE}, of: sick}
  - {at: 140s, state: {phase: SAFE_MODE}, of: all}
always: [phase_reaches_all]
