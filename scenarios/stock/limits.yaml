# Bounds on recovery itself: so many actions an hour, few entries into safe mode, a blast radius.
version: 2
name: stock-limits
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
    recovery_policies:
      power_fault:
        severity_threshold: 0.6
        escalation_chain:
          - {action: reduce_power_load}
          - {action: enter_safe_mode, condition: "severity >= HIGH"}
    recovery_actions:
      reduce_power_load: {timeout: 3, max_retries: 2}
    action_backoff: false
    cooldowns: {reduce_power_load: 1, enter_safe_mode: 1, safe_mode: 1, circuit_restart: 1, cache_purge: 1, alert_ground: 1}
    advanced: {max_actions_per_hour: 5, max_safe_mode_entries_per_day: 1, verify_recovery_success: false,
               max_concurrent_actions: 3}
    blast_radius: {share: 10%, min_healthy_share: 60%, clear_after: 4}
targets:
  things: {runs: default, takes: 300ms}
  power: {runs: reduce_power_load, result: fail, takes: 300ms}
timeline:
  - {at: 20s..30s, every: 2s, count: 6, trigger: alert_ground}
fuzz: {surroundings: true, count: 1..12, often: [anomaly, health]}
eventually: [leader_returns, members_listed, leadership_stable, intents_end, faults_answered, anomalies_answered, chains_followed]
