# The enhanced orchestrator: policies, retries that wait, a breaker, a look whether it has helped.
# No radio answers, and what is done on n1 or n2 does not help. A detector reports to the leader, twice of the radio.
version: 2
name: stock-policies
description: what muster fuzz starts from holds without faults
duration: 50s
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
    recovery_policies:
      power_fault:
        severity_threshold: 0.7
        escalation_chain:
          - {action: reduce_power_load, condition: "severity >= 0.7", params: {percent: 30}}
          - {action: alert_ground, condition: "severity >= 0.8 or recurrence_count >= 3"}
          - {action: enter_safe_mode, condition: "severity >= CRITICAL"}
      comm_fault:
        severity_threshold: 0.6
        escalation_chain:
          - {action: restart_radio}
          - {action: switch_to_backup_radio, condition: "restart_failed"}
          - {action: alert_ground, condition: "severity >= CRITICAL"}
      unknown_anomaly:
        severity_threshold: 0.85
        escalation_chain:
          - {action: log_detailed_state}
          - {action: alert_ground, condition: "confidence >= 0.8"}
    cooldowns: {reduce_power_load: 4, restart_radio: 4, switch_to_backup_radio: 4, alert_ground: 2,
                log_detailed_state: 1, enter_safe_mode: 6}
    recovery_actions:
      reduce_power_load: {timeout: 5, max_retries: 2}
      restart_radio: {timeout: 3, max_retries: 3}
      enter_safe_mode: {timeout: 4}
    advanced: {verification_delay_seconds: 3, max_verification_attempts: 2,
               escalation_failure_threshold: 1, action_timeout_multiplier: 1}
    action_backoff: {base: 1, cap: 4, jitter: equal}
    action_breaker: {failure_threshold: 3, success_threshold: 1, recovery_timeout: 8}
targets:
  things: {runs: default, takes: 100ms}
  power: {runs: reduce_power_load, takes: 1500ms}
  radio: {runs: restart_radio, result: fail, takes: 200ms}
  backup: {runs: switch_to_backup_radio, result: fail, takes: 200ms}
health: {n1: [{at: 10s, system: FAILED}], n2: [{at: 15s, system: FAILED}]}
timeline:
  - {at: 8s..25s, anomaly: {type: power_fault, severity: 0.75}}
  - {at: 8s..16s, anomaly: {type: comm_fault, severity: 0.75}}
  - {at: 20s..30s, anomaly: {type: comm_fault, severity: 0.75}}
fuzz:
  surroundings: true
  often: [anomaly, target, pause]
  config:
    advanced: {escalation_failure_threshold: [1, 3]}
    action_breaker: {recovery_timeout: [8, 20]}
    global: {recurrence_window_seconds: [5, 3600]}
eventually: [leader_returns, members_listed, leadership_stable, intents_end, faults_answered, anomalies_answered, chains_followed]
