# The voters' disks are slow, so the action waits for the ledger. Meanwhile the health file goes stale, which ends the anomaly.
version: 2
name: anomaly-ends-before-its-action
description: An action whose anomaly ends while it waits for the ledger is cancelled, and costs no cooldown.
tags: [recovery]
seeds: 1..10
duration: 90s
cluster:
  config:
    recovery_actions: {fix: {}}
    recovery_policies:
      power_fault: {escalation_chain: [{action: fix}]}
timeline:
  - {at: 30s, for: 10s, disk: slow, latency: 3s, on: followers}
  - {at: 31s, anomaly: {type: power_fault, severity: 0.9}, on: leader}
  - {at: 32s, anomaly: {type: power_fault, over: true}, on: leader}
  - {at: 60s, anomaly: {type: power_fault, severity: 0.9}, on: leader}
expect:
  - {by: 60s, action: fix, result: cancelled, count: 1}
  - {by: 60s, event: target_started, count: 0}
  - {after: 60s, event: target_started, count: 1}
always: [steps_called_for]
