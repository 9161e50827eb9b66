version: 2
name: power-fault-nominal-ops-dry-run
description: nominal operations leave a fault to its policy, in a dry run as well
seeds: 1..5
include: phases.inc.yaml
cluster: {config: {initial_phase: NOMINAL_OPS, dry_run_mode: true}}
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.75, confidence: 0.9}}
expect:
  - {result: skipped_dry_run, action: reduce_power_load, count: 1}
  - {result: success, action: reduce_power_load, at_most: 0}
  - {target: power, at_most: 0}
  - {target: safety, at_most: 0}
  - {target: ground, at_most: 0}
  - {target: log, at_most: 0}
  - {at: 170s, state: {phase: NOMINAL_OPS}}
always: [dry_run_runs_nothing]
