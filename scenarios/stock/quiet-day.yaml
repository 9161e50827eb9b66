# A day and two hours in which little happens, with slow renewals: the daily limit of safe mode ends.
version: 2
name: stock-quiet-day
description: what muster fuzz starts from holds without faults
duration: 26h
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config:
    lease_ttl: 10m
    heartbeat_every: 2m
    vote_ttl: 12m
    health_ttl: 24m
    poll_interval: 2m
    orchestrator: enhanced
    recovery_policies:
      power_fault:
        severity_threshold: 0.6
        escalation_chain:
          - {action: reduce_power_load}
          - {action: enter_safe_mode, condition: "recurrence_count >= 2"}
    recovery_actions:
      reduce_power_load: {timeout: 30, max_retries: 1}
    advanced: {max_actions_per_hour: 4, max_safe_mode_entries_per_day: 1, verify_recovery_success: false}
health:
  n2: [{at: 30m, failed_components: 2}]
disk: {file_kib: 1024}
targets:
  power: {runs: reduce_power_load, result: fail, takes: 3s}
timeline:
  - {at: 1m, anomaly: {type: power_fault, severity: 0.9, persists: true}, on: all, every: 50m, count: 30}
fuzz: {surroundings: true, often: [anomaly, health, crash], length: 1s..1h}
eventually: [leader_returns, members_listed, leadership_stable, intents_end, anomalies_answered, chains_followed]
