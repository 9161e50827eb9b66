# One entry into safe mode a day, and it was made. Everybody crashes; whoever leads then says so.
include: ../enhanced/policies.inc.yaml
name: limits-survive-everybody
description: R16, a limit survives the restart of all members
tags: [handover, limits, crash]
seeds: 1..20
duration: 6m
cluster:
  config:
    advanced: {max_safe_mode_entries_per_day: 1, verify_recovery_success: false}
    cooldowns: {enter_safe_mode: 10}
targets: {safety: {runs: enter_safe_mode}}
timeline:
  - {at: 1m, anomaly: {type: power_fault, severity: 0.95}}
  - {at: 2m, for: 3s, crash: all}
  - {at: 4m, anomaly: {type: power_fault, severity: 0.95}}
expect:
  - {by: 3m, after: 2m, event: ledger_inherited, count: 1}
  - {result: skipped_rate_limit, action: enter_safe_mode, count: 1}
  - {target: safety, accepted: 1}
always: [limits_kept, history_held]
