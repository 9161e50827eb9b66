version: 2
name: power-fault-deployment-dry-run
description: a fault that comes back during deployment ends in safe mode, in a dry run as well
seeds: 1..5
include: phases.inc.yaml
cluster: {config: {initial_phase: DEPLOYMENT, dry_run_mode: true}}
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.75, confidence: 0.9}}
  - {at: 60s, anomaly: {type: power_fault, severity: 0.75, confidence: 0.9}}
expect:
  - {result: skipped_dry_run, action: enter_safe_mode, count: 1}
  - {result: success, action: enter_safe_mode, at_most: 0}
  - {target: power, at_most: 0}
  - {target: safety, at_most: 0}
  - {target: ground, at_most: 0}
  - {target: log, at_most: 0}
  - {at: 170s, state: {phase: DEPLOYMENT}}
always: [dry_run_runs_nothing]
