# A leader hears that a dry run is over as the first thing after it stood still: no epoch dates that.
version: 2
name: end-told-as-it-wakes
description: a word that is heard as a leadership ends has no date
seeds: 1..5
duration: 60s
cluster:
  nodes: 3
  config: {lease_ttl: 10s, renew_every: 2s, renew_deadline: 6667ms, request_timeout: 666ms, poll_every: 1s, heartbeat_every: 2s, poll_interval: 2s, recovery_policies: {}}
timeline:
  - {at: 14s, dry_run: true, on: leader, as: old}
  - {at: 16s, for: 12s, pause: old}
  - {at: 35s, for: 1s, pause: leader}
  - {at: 35s, dry_run: false, on: leader}
  - {at: 45s, switchover: old, optional: true}
  - {at: 55s, trigger: safe_mode, on: leader}
