version: 2
name: anomaly-of-a-follower
description: With forward_anomalies, a follower runs the local steps of its chain, and the leader the others.
tags: [recovery]
seeds: 1..10
duration: 3m
cluster:
  config:
    forward_anomalies: true
    poll_interval: 5s
    recovery_actions: {reduce_power_load: {scope: local}, enter_safe_mode: {scope: cluster}}
    recovery_policies:
      power_fault:
        severity_threshold: 0.6
        escalation_chain: [{action: reduce_power_load}, {action: enter_safe_mode}]
timeline:
  - {at: 40s, anomaly: {type: power_fault, severity: 0.7, metadata: {bus: 2}}, on: follower}
expect:
  - {event: target_started, action: reduce_power_load, of: leader, count: 0}
  - {event: target_started, action: reduce_power_load, count: 1}
  - {by: 80s, event: target_started, action: enter_safe_mode, of: leader, subject: followers}
always: [anomalies_forwarded]
