# A detector says again and again that a fault still stands. Operators name phases and begin dry runs, which answer it
# differently or not at all.
version: 2
name: stock-detector
description: what muster fuzz starts from holds without faults
duration: 60s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config:
    lease_ttl: 6s
    renew_every: 1200ms
    renew_deadline: 4s
    request_timeout: 400ms
    poll_every: 600ms
    heartbeat_every: 1200ms
    vote_ttl: 8s
    health_ttl: 16s
    orchestrator: enhanced
    poll_interval: 2s
    initial_phase: NOMINAL_OPS
    recovery_policies:
      power_fault:
        severity_threshold: 0.6
        escalation_chain: [{action: reduce_power_load}]
    phases:
      NOMINAL_OPS:
        severity_thresholds: {CRITICAL: CONTROLLED_ACTION, HIGH: CONTROLLED_ACTION,
                              MEDIUM: LOG_ONLY, LOW: LOG_ONLY}
      PAYLOAD_OPS:
        severity_thresholds: {CRITICAL: CONTROLLED_ACTION, HIGH: ALERT_OPERATORS,
                              MEDIUM: NO_ACTION, LOW: NO_ACTION}
    cooldowns: {reduce_power_load: 2, alert_ground: 2, log_detailed_state: 1}
    advanced: {verify_recovery_success: false, max_actions_per_hour: 64}
targets:
  things: {runs: default, takes: 100ms}
timeline:
  - {after: 4s, whenever: lease_extended, anomaly: {type: power_fault, severity: 0.75, confidence: 0.9, stands: true}}
fuzz: {surroundings: true, often: [dry_run, phase, crash_torn]}
eventually: [leader_returns, members_listed, leadership_stable, intents_end, anomalies_answered]
