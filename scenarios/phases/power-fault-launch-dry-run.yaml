version: 2
name: power-fault-launch-dry-run
description: a launch alerts and touches nothing, in a dry run as well
seeds: 1..5
include: phases.inc.yaml
cluster: {config: {initial_phase: LAUNCH, dry_run_mode: true}}
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.75, confidence: 0.9}}
expect:
  - {result: skipped_dry_run, action: alert_ground, count: 1}
  - {result: success, action: alert_ground, at_most: 0}
  - {target: power, at_most: 0}
  - {target: safety, at_most: 0}
  - {target: ground, at_most: 0}
  - {target: log, at_most: 0}
  - {at: 170s, state: {phase: LAUNCH}}
always: [dry_run_runs_nothing]
