version: 2
name: two-at-a-time
description: max_concurrent_actions is a limit, not one
seeds: 1..5
include: policies.inc.yaml
cluster: {config: {advanced: {max_concurrent_actions: 2}}}
targets: {power: {runs: reduce_power_load, takes: 20s}, cooling: {runs: activate_cooling, takes: 20s}}
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.75}}
  - {at: 32s, anomaly: {type: thermal_fault, severity: 0.75}}
  - {at: 34s, anomaly: {type: comm_fault, severity: 0.9}}
expect:
  - {at: 33s, target: cooling, accepted: 1}
  - {result: skipped_concurrency, action: restart_radio, count: 1}
  - {result: success, action: restart_radio, count: 1}
always: [concurrency_kept]
