# All members report the same database fault, and the leader hears of each. The action has one cooldown for all of them,
# which holds from the first success on, although that is verified for much longer.
version: 2
name: one-fault-on-all-members
description: The leader promotes once per cooldown, also while it verifies the first run.
tags: [recovery]
seeds: 1..20
duration: 4m
cluster:
  config:
    forward_anomalies: true
    poll_interval: 2s
    recovery_actions: {promote: {cooldown: 2m}}
    recovery_policies:
      db_fault: {escalation_chain: [{action: promote}]}
targets: {database: {runs: promote, takes: 1s}}
timeline:
  - {at: 40s, anomaly: {type: db_fault, severity: 0.95, confidence: 0.9}, on: all}
expect:
  - {by: 60s, action: promote, result: skipped_cooldown}
  - {by: 160s, event: target_started, count: 1}
  - {after: 160s, event: target_started, count: 1}
always: [limits_at_target]
