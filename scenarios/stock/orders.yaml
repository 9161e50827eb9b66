# A fault that lasts, and operators who say dry run and phase: what they said goes on to the next leader, and survives a
# restart. In SAFE_MODE the fault is not answered, and an anomaly may enter it. One member goes back to an older config,
# which does not know all phases.
version: 2
name: stock-orders
description: what muster fuzz starts from holds without faults
duration: 36s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config:
    lease_ttl: 4s
    renew_every: 800ms
    renew_deadline: 2600ms
    request_timeout: 250ms
    poll_every: 400ms
    heartbeat_every: 800ms
    vote_ttl: 4800ms
    health_ttl: 9600ms
    orchestrator: enhanced
    poll_interval: 1s
    initial_phase: NOMINAL_OPS
    phases:
      NOMINAL_OPS: &same {severity_thresholds: {CRITICAL: CONTROLLED_ACTION, HIGH: CONTROLLED_ACTION,
                                                MEDIUM: LOG_ONLY, LOW: LOG_ONLY}}
      PAYLOAD_OPS: *same
      SAFE_MODE: *same
      ECLIPSE: *same
    transitions: {NOMINAL_OPS: [PAYLOAD_OPS, ECLIPSE, SAFE_MODE], PAYLOAD_OPS: [NOMINAL_OPS, SAFE_MODE],
                  ECLIPSE: [NOMINAL_OPS, SAFE_MODE], SAFE_MODE: [NOMINAL_OPS]}
    thresholds: {circuit_open_duration: 1s}
    recovery_policies:
      power_fault:
        severity_threshold: 0.6
        escalation_chain: [{action: enter_safe_mode}]
    recovery_actions:
      safe_mode: {phase_restrictions: {SAFE_MODE: false}}
    cooldowns: {safe_mode: 2, enter_safe_mode: 1, circuit_restart: 2}
    advanced: {verify_recovery_success: false, max_actions_per_hour: 64, max_safe_mode_entries_per_day: 64,
               max_history_entries: 10}
    action_backoff: false
  configs:
    older: {phases: null, transitions: null}
health:
  n1: [{at: 4s, failed_components: 2}]
  n2: [{at: 4s, failed_components: 2, circuit_breaker: OPEN}]
  n3: [{at: 4s, failed_components: 2}]
targets:
  modes: {runs: default, takes: 200ms}
  safety: {runs: enter_safe_mode, takes: 3s}
timeline:
  - {at: 6s..22s, phase: ECLIPSE}
  - {at: 16s, stop: n2}
  - {at: 17s, restart: n2, config: older}
fuzz:
  surroundings: true
  length: 100ms..20s
  count: 1..12
  often: [phase, phase, dry_run, dry_run, anomaly, anomaly, switchover, switchover, crash,
          crash_torn, stop, pause, partition, link, disk_error, disk_slow, store_flushall,
          step_down]
  without: [others]
eventually: [leader_returns, members_listed, intents_end, faults_answered]
