version: 2
name: power-fault-safe-mode-dry-run
description: in safe mode a fault is logged, and that is all, in a dry run as well
seeds: 1..5
include: phases.inc.yaml
cluster: {config: {initial_phase: SAFE_MODE, dry_run_mode: true}}
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.75, confidence: 0.9}}
expect:
  - {result: skipped_dry_run, action: log_detailed_state, count: 1}
  - {result: success, action: log_detailed_state, at_most: 0}
  - {target: power, at_most: 0}
  - {target: safety, at_most: 0}
  - {target: ground, at_most: 0}
  - {target: log, at_most: 0}
  - {at: 170s, state: {phase: SAFE_MODE}}
always: [dry_run_runs_nothing]
