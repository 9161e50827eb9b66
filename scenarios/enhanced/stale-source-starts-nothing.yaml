version: 2
name: stale-source-starts-nothing
description: The anomalies of a stale health file start nothing after a pause, on the leader or for a follower.
tags: [recovery]
seeds: 1..10
duration: 3m
cluster:
  config:
    forward_anomalies: true
    poll_interval: 5s
    recovery_actions: {fix: {cooldown: 1s}}
    recovery_policies:
      power_fault: {severity_threshold: 0.6, escalation_chain: [{action: fix}]}
timeline:
  - {at: 25s, name: follower, as: sick}
  - {at: 30s, pause_recovery: true}
  - {at: 35s, anomaly: {type: power_fault, severity: 0.9}, on: leader}
  - {at: 35s, anomaly: {type: power_fault, severity: 0.9}, on: sick}
  - {at: 70s, anomaly: {type: power_fault, over: true}, on: all}
  - {at: 70s, health: {sick: {system: UNKNOWN}}}
  - {at: 100s, pause_recovery: false}
  - {at: 130s, anomaly: {type: power_fault, severity: 0.9, stands: true}, on: leader}
expect:
  - {by: 70s, event: anomaly_forwarded}
  - {by: 130s, event: target_started, count: 0}
  - {after: 130s, event: target_started, count: 1}
always: [anomalies_forwarded]
eventually: [anomalies_answered]
