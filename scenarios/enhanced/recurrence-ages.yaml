# The same three faults as in recurrence.yaml, but the first is out of the window when the third comes.
version: 2
name: recurrence-ages
description: a fault from before the window is no recurrence
seeds: 1..5
include: policies.inc.yaml
duration: 6m
cluster: {config: {global: {recurrence_window_seconds: 150}}}
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.75}}
  - {at: 2m, anomaly: {type: power_fault, severity: 0.75}}
  - {at: 4m, anomaly: {type: power_fault, severity: 0.75}}
expect:
  - {result: success, action: alert_ground, at_most: 0}
always: [recurrence_counted]
