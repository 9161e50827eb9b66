version: 2
name: recurrence
description: what comes back often enough is told the ground
seeds: 1..5
include: policies.inc.yaml
duration: 6m
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.75}}
  - {at: 2m, anomaly: {type: power_fault, severity: 0.75}}
  - {at: 4m, anomaly: {type: power_fault, severity: 0.75}}
expect:
  - {at: 3m, result: success, action: alert_ground, at_most: 0}
  - {result: success, action: alert_ground, count: 1}
