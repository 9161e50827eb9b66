# Two members, so the store says who leads. It is put back to a time before the last action, while
# both are down. The former leader comes back alone: its own disk knows more than the store, which
# it has to ask.
include: ../enhanced/policies.inc.yaml
name: older-store-of-two
description: R16, an older ledger does not take the place of a newer one
tags: [handover, limits, crash, restore, authority]
seeds: 1..20
duration: 5m
cluster:
  nodes: 2
  config:
    authority: store
    advanced: {max_safe_mode_entries_per_day: 1, verify_recovery_success: false}
    cooldowns: {enter_safe_mode: 10}
targets: {safety: {runs: enter_safe_mode}}
timeline:
  - {at: 55s, for: 1ms, pause: leader, as: old}
  - {at: 60s, anomaly: {type: power_fault, severity: 0.75}}
  - {at: 70s, store: dump}
  - {at: 80s, anomaly: {type: power_fault, severity: 0.95}}
  - {at: 100s, crash: all}
  - {at: 101s, store: restore}
  - {at: 103s, restart: old}
  - {at: 200s, anomaly: {type: power_fault, severity: 0.95}}
expect:
  - {by: 199s, after: 103s, leader: old}
  - {by: 199s, after: 103s, event: ledger_inherited, of: old}
  - {result: skipped_rate_limit, action: enter_safe_mode, count: 1}
  - {target: safety, accepted: 1}
always: [history_held]
