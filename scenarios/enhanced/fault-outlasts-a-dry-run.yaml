# A fault comes during a dry run, and still stands when that is over. Then it is answered.
include: policies.inc.yaml
name: fault-outlasts-a-dry-run
description: a fault that stands is answered when the dry run ends
tags: [anomalies, dry-run]
seeds: 1..5
timeline:
  - {at: 20s, dry_run: true}
  - {at: 30s, anomaly: {type: power_fault, severity: 0.75}}
  - {at: 50s, dry_run: false}
  - {at: 60s, anomaly: {type: power_fault, severity: 0.75, stands: true}}
targets: {power: {runs: reduce_power_load}}
expect:
  - {at: 60s, target: power, accepted: 0}
  - {by: 70s, target: power, accepted: 1}
always: [dry_run_runs_nothing]
