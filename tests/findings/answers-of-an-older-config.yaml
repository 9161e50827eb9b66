# n2 is back with an older config, in which phases do not decide about anomalies. It is in LAUNCH, leads, and answers a
# fault by its policy, as that config says. `phase_answers` goes by the config that all began with.
version: 2
name: answers-of-an-older-config
description: a process is judged by the config that it was started with
seeds: 1..3
duration: 60s
cluster:
  nodes: 3
  config:
    orchestrator: enhanced
    initial_phase: NOMINAL_OPS
    phases:
      LAUNCH: {}
      DEPLOYMENT: {}
      NOMINAL_OPS: {}
      SAFE_MODE: {}
    recovery_policies: {power_fault: {severity_threshold: 0.6, escalation_chain: [{action: enter_safe_mode}]}}
  configs:
    older: {phases: null}
timeline:
  - {at: 20s, stop: n2}
  - {at: 21s, restart: n2, config: older}
  - {at: 30s, phase: SAFE_MODE, on: n2}
  - {at: 31s, phase: LAUNCH, on: n2}
  - {at: 45s, switchover: n2}
  - {at: 50s, anomaly: {type: power_fault, severity: 0.75, confidence: 0.9}, on: n2}
