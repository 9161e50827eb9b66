version: 2
name: dry-run-switched-on
description: a dry run hands out no further attempt of what runs
seeds: 1..5
include: policies.inc.yaml
cluster: {config: {recovery_actions: {activate_cooling: {max_retries: 5}}, action_backoff: false}}
targets: {cooling: {runs: activate_cooling, result: fail, takes: 5s}}
timeline:
  - {at: 30s, anomaly: {type: thermal_fault, severity: 0.75}}
  - {at: 33s, dry_run: true}
  - {at: 60s, anomaly: {type: power_fault, severity: 0.95}}
  - {at: 90s, dry_run: false}
  - {at: 120s, anomaly: {type: power_fault, severity: 0.75}}
expect:
  - {target: cooling, accepted: 1}
  - {result: failed, action: activate_cooling, count: 1}
  - {result: skipped_dry_run, action: reduce_power_load, count: 1}
  - {result: skipped_dry_run, action: enter_safe_mode, count: 1}     # the whole chain is shown
  - {result: success, action: reduce_power_load, count: 1}           # without a cooldown
always: [dry_run_runs_nothing]
