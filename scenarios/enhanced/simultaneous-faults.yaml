version: 2
name: simultaneous-faults
description: conditions know how many anomalies are active
seeds: 1..5
include: policies.inc.yaml
timeline:
  - {at: 30s, anomaly: {type: thermal_fault, severity: 0.75}}    # alone
  - {at: 100s, anomaly: {type: power_fault, severity: 0.75}}
  - {at: 110s, anomaly: {type: thermal_fault, severity: 0.75}}
expect:
  - {at: 99s, result: success, action: reduce_processor_load, at_most: 0}
  - {at: 99s, result: condition_not_met, action: reduce_processor_load, count: 1}
  - {by: 170s, result: success, action: reduce_processor_load, count: 1}
