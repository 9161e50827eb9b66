# The leadership moves every few seconds, so that a member leads again after others were given other orders. Each phase but
# the first forbids an action that the health calls for.
version: 2
name: stock-changing-leaders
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
      NOMINAL_OPS: &same {severity_thresholds: {CRITICAL: CONTROLLED_ACTION, HIGH: CONTROLLED_ACTION}}
      PAYLOAD_OPS: *same
      SAFE_MODE: *same
    transitions: {NOMINAL_OPS: [PAYLOAD_OPS, SAFE_MODE], PAYLOAD_OPS: [NOMINAL_OPS, SAFE_MODE], SAFE_MODE: [NOMINAL_OPS]}
    recovery_policies:
      power_fault:
        severity_threshold: 0.6
        escalation_chain: [{action: enter_safe_mode}]
    recovery_actions:
      safe_mode: {phase_restrictions: {SAFE_MODE: false}}
      cache_purge: {phase_restrictions: {PAYLOAD_OPS: false}}
    cooldowns: {safe_mode: 3, enter_safe_mode: 1, cache_purge: 4}
    advanced: {verify_recovery_success: false, max_actions_per_hour: 64, max_safe_mode_entries_per_day: 64}
health:
  n1: [{at: 4s, failures_1h: 60}]
  n2: [{at: 4s, failures_1h: 60, failed_components: 2}]
  n3: [{at: 4s, failures_1h: 60}]
targets:
  things: {runs: default, takes: 100ms}
  safety: {runs: enter_safe_mode, takes: 2s}
timeline:
  - {at: 8s..11s, every: 4s, count: 4, switchover: follower}
fuzz:
  surroundings: true
  count: 1..4
  length: 100ms..20s
  often: [phase, phase, partition, partition, switchover, dry_run, anomaly, crash, pause]
  without: [others]
eventually: [leader_returns, members_listed, intents_end, faults_answered]
