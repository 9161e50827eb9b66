# A leader is told that a dry run is over, and once more just after a stall, when it is not sure that it leads. The former
# leader was away and has missed both commands. Its dry run must not come back.
version: 2
name: dry-run-ended-twice
description: R16, a dry run that a leader was told is over does not come back
seeds: 1..10
duration: 60s
cluster:
  nodes: 3
  config: {lease_ttl: 10s, renew_every: 2s, renew_deadline: 6667ms, request_timeout: 666ms, poll_every: 1s, heartbeat_every: 2s, poll_interval: 2s, recovery_policies: {}}
timeline:
  - {at: 14s, dry_run: true, on: leader, as: old}
  - {at: 16s, for: 12s, pause: old}
  - {at: 32s, dry_run: false, on: leader}
  - {at: 35s, for: 1s, pause: leader}
  - {at: 35.5s, dry_run: false, on: leader}
  - {at: 45s, switchover: old, optional: true}
  - {at: 55s, trigger: safe_mode, on: leader}
