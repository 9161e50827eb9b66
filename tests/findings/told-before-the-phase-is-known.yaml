# n3 was started anew and hears of an anomaly before it is told of a phase: the new phase is asked of that report.
# `phase_answers` had not kept it, as it did not know the phase. Found by muster fuzz.
version: 2
name: told-before-the-phase-is-known
description: a report that came before the phase is known counts for it
seeds: 5..15
duration: 30s
cluster:
  nodes: 3
  config:
    lease_ttl: 6s
    renew_every: 1200ms
    renew_deadline: 4s
    poll_every: 600ms
    heartbeat_every: 1s
    recovery_policies: {power_fault: {escalation_chain: [{action: reduce_power_load}]}}
    phases:
      NOMINAL_OPS: {severity_thresholds: {CRITICAL: CONTROLLED_ACTION}}
      PAYLOAD_OPS: {severity_thresholds: {CRITICAL: CONTROLLED_ACTION, HIGH: ALERT_OPERATORS}}
timeline:
  - {whenever: lease_extended, anomaly: {type: power_fault, severity: 0.75}}
  - {at: 2.3s, for: 5s, stop: followers}
  - {at: 13s, anomaly: {type: power_fault, severity: 0.9, confidence: 1}, on: n3}
  - {at: 17s, clock: store, step: +313.534s}
  - {at: 20s, phase: PAYLOAD_OPS}
