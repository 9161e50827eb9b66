# Two of five members fail between two of the leader's cycles. It counts again before it answers the anomaly of a third.
version: 2
name: forwarded-anomaly-meets-a-storm
description: A forwarded anomaly starts nothing on an old count of the healthy members.
tags: [recovery]
seeds: 1..5
duration: 5m
cluster:
  nodes: 5
  voters: 1
  config:
    forward_anomalies: true
    poll_interval: 60s
    blast_radius: {share: 100%, min_healthy_share: 80%}
    recovery_actions: {enter_safe_mode: {scope: cluster}}
    phases: {NOMINAL_OPS: {}, SAFE_MODE: {}}
timeline:
  - {at: 130s, crash: [n4, n5]}
  - {at: 170s, anomaly: {type: power_fault, severity: 0.95, confidence: 0.95}, on: n2}
expect:
  - {after: 170s, event: storm, of: n1, at_least: 1}
  - {event: action_skipped, action: enter_safe_mode, of: n1, at_least: 1}
  - {event: action_started, action: enter_safe_mode, count: 0}
