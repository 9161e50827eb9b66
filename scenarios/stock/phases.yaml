# Mission phases that answer the same fault differently, and forbid what would do harm in them.
version: 2
name: stock-phases
description: what muster fuzz starts from holds without faults
duration: 45s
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
        escalation_chain: [{action: reduce_power_load}, {action: restart_radio}, {action: cache_purge}]
      thermal_fault:
        severity_threshold: 0.6
        escalation_chain: [{action: activate_cooling}]
    phases:
      NOMINAL_OPS:
        severity_thresholds: {CRITICAL: ESCALATE_SAFE_MODE, HIGH: CONTROLLED_ACTION,
                              MEDIUM: CONTROLLED_ACTION, LOW: LOG_ONLY}
      PAYLOAD_OPS:
        severity_thresholds: {CRITICAL: ALERT_OPERATORS, HIGH: NO_ACTION,
                              MEDIUM: NO_ACTION, LOW: NO_ACTION}
      SAFE_MODE:
        severity_thresholds: {CRITICAL: CONTROLLED_ACTION, HIGH: LOG_ONLY, MEDIUM: LOG_ONLY,
                              LOW: LOG_ONLY}
    cooldowns: {reduce_power_load: 2, restart_radio: 2, cache_purge: 2, activate_cooling: 2,
                alert_ground: 1, log_detailed_state: 1, enter_safe_mode: 2}
    recovery_actions:
      reduce_power_load: {timeout: 5, max_retries: 2, phase_restrictions: {SAFE_MODE: false}}
      activate_cooling: {timeout: 5, max_retries: 3, phase_restrictions: {PAYLOAD_OPS: false, SAFE_MODE: false}}
      alert_ground: {phase_restrictions: {SAFE_MODE: false}}
    advanced: {verification_delay_seconds: 6, max_verification_attempts: 2, max_actions_per_hour: 64}
    action_backoff: {base: 1, cap: 4, jitter: equal}
targets:
  things: {runs: default, takes: 100ms}
  power: {runs: reduce_power_load, takes: 1500ms}
  cooling: {runs: activate_cooling, result: fail, takes: 500ms}
timeline:
  - {at: 8s..18s, anomaly: {type: power_fault, severity: 0.75, confidence: 0.9}}
  - {at: 8s..25s, anomaly: {type: thermal_fault, severity: 0.75, confidence: 0.9}}
fuzz: {surroundings: true, often: [anomaly, phase, dry_run, crash_torn]}
eventually: [leader_returns, members_listed, leadership_stable, intents_end, faults_answered, anomalies_answered]
