version: 2
name: safe-mode-entries-a-day
description: max_safe_mode_entries_per_day is applied
seeds: 1..5
include: policies.inc.yaml
duration: 10m
cluster: {config: {advanced: {max_safe_mode_entries_per_day: 1, verify_recovery_success: false}}}
targets: {safety: {runs: enter_safe_mode}}
timeline:
  - {at: 1m, anomaly: {type: power_fault, severity: 0.95}}
  - {at: 4m, anomaly: {type: power_fault, severity: 0.95}}
expect:
  - {result: skipped_rate_limit, action: enter_safe_mode, count: 1}
  - {target: safety, accepted: 1}
always: [limits_kept]
