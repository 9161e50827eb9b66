version: 2
name: power-fault-payload-ops-dry-run
description: payload operations end where power fails, in a dry run as well
seeds: 1..5
include: phases.inc.yaml
cluster: {config: {initial_phase: PAYLOAD_OPS, dry_run_mode: true}}
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.75, confidence: 0.9}}
expect:
  - {result: skipped_dry_run, action: enter_safe_mode, count: 1}
  - {result: success, action: enter_safe_mode, at_most: 0}
  - {target: power, at_most: 0}
  - {target: safety, at_most: 0}
  - {target: ground, at_most: 0}
  - {target: log, at_most: 0}
  - {at: 170s, state: {phase: PAYLOAD_OPS}}
always: [dry_run_runs_nothing]
