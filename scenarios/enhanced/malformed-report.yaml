version: 2
name: malformed-report
description: what a report does not tell is unknown, and nothing acts on that
seeds: 1..5
include: policies.inc.yaml
targets: {power: {runs: reduce_power_load}}
timeline:
  - {at: 30s, anomaly: {type: power_fault}}
  - {at: 40s, anomaly: {type: power_fault, confidence: 1}}
expect:
  - {result: condition_not_met, action: reduce_power_load, count: 1}
  - {target: power, accepted: 0}
