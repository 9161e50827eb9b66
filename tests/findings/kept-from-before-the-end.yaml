# Its first leader has kept a dry run, reads in the ledger that it is over, and is told of a new one; it crashes when
# the end is on its disk, and the new one is not.
version: 2
name: kept-from-before-the-end
description: only the word that was said to be kept outlives a crash
seeds: 1..5
duration: 60s
cluster:
  nodes: 3
  config: {lease_ttl: 10s, renew_every: 2s, renew_deadline: 6667ms, request_timeout: 666ms, poll_every: 1s, heartbeat_every: 2s, poll_interval: 2s, recovery_policies: {}}
timeline:
  - {at: 14s, dry_run: true, on: leader, as: old}
  - {at: 16s, for: 12s, pause: old}
  - {at: 32s, dry_run: false, on: leader}
  - {at: 34s, for: 15s, disk: slow, of: old, latency: 300ms}
  - {at: 35s, switchover: old}
  - {after: 35s, when: ledger_inherited, of: old, then: 400ms, dry_run: true, on: old}
  - {after: 35s, when: ledger_inherited, of: old, then: 900ms, for: 1s, crash: old}
  - {at: 55s, trigger: circuit_restart, on: old}
