version: 2
name: one-at-a-time
description: a step waits for the action that runs, and is not lost
seeds: 1..5
include: policies.inc.yaml
targets: {power: {runs: reduce_power_load, takes: 20s}, cooling: {runs: activate_cooling}}
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.75}}
  - {at: 35s, anomaly: {type: thermal_fault, severity: 0.75}}
expect:
  - {result: skipped_concurrency, action: activate_cooling, count: 1}
  - {at: 50s, target: cooling, accepted: 0}
  - {at: 55s, target: cooling, accepted: 1}
always: [concurrency_kept]
eventually: [anomalies_answered]
