version: 2
name: at-the-threshold
description: a severity of exactly the threshold is enough
seeds: 1..5
include: policies.inc.yaml
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.7}}
expect: [{result: success, action: reduce_power_load, count: 1}]
