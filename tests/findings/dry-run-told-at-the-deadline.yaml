# The first leader is slow by less than stop_time, so nothing tells of a stall. It hears of a dry run when its
# renew_deadline has passed, and its timer has not come yet.
version: 2
name: dry-run-told-at-the-deadline
description: a word that is heard as a leadership ends has no date
seeds: 1..5
duration: 60s
cluster:
  nodes: 3
  config: {lease_ttl: 10s, renew_every: 2s, renew_deadline: 6667ms, request_timeout: 666ms, poll_every: 1s, heartbeat_every: 2s, poll_interval: 2s, recovery_policies: {}}
timeline:
  - {at: 15s, dry_run: false, on: leader, as: old}
  - {at: 18s, for: 12s, slow: old, by: 90ms}
  - {at: 20s, for: 8s, partition: [[old], [store]]}
  - {at: 24.7s, dry_run: true, on: old}
  - {at: 40s, dry_run: false, on: leader}
  - {at: 45s, switchover: old}
  - {at: 55s, trigger: safe_mode, on: leader}
