# Long enough for the limit of an hour, cooldowns of minutes and the window of recurrences to end.
version: 2
name: stock-hour-and-a-half
description: what muster fuzz starts from holds without faults
duration: 90m
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config:
    lease_ttl: 30s
    orchestrator: enhanced
    recovery_policies:
      power_fault:
        severity_threshold: 0.6
        escalation_chain:
          - {action: reduce_power_load}
          - {action: enter_safe_mode, condition: "recurrence_count >= 2"}
    recovery_actions:
      reduce_power_load: {timeout: 30, max_retries: 1}
    advanced: {max_actions_per_hour: 4, max_safe_mode_entries_per_day: 1, verify_recovery_success: false,
               anomaly_active_seconds: 8m}
health:
  n2: [{at: 10m, failed_components: 2}, {at: 80m, healthy: true}]
disk: {file_kib: 1024}
targets:
  power: {runs: reduce_power_load, result: fail, takes: 3s}
timeline:
  - {at: 1m, anomaly: {type: power_fault, severity: 0.9, persists: true}, on: all, every: 9m, count: 9}
fuzz: {surroundings: true, often: [anomaly, health, crash], length: 1s..10m, config: {lease_ttl: [30s, 3m]}}
eventually: [leader_returns, members_listed, leadership_stable, intents_end, anomalies_answered, chains_followed]
