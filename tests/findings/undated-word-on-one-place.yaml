# The followers are told of a dry run, and that it is over, while their disks are slow: a crash leaves the first word in one of two places.
# It is read back, and no epoch dates it, so it counts. `dry_run_ends` had looked for it in both places.
version: 2
name: undated-word-on-one-place
description: a word that was lost before it was on disk is not held against a leader
seeds: 1..40
duration: 60s
cluster:
  nodes: 3
  config: {lease_ttl: 7s, renew_every: 1500ms, renew_deadline: 5s, poll_every: 700ms, heartbeat_every: 3s, poll_interval: 2s, recovery_policies: {}}
disk: {sync: 100ms}
timeline:
  - {at: 9s, phase: SAFE_MODE, on: leader}
  - {at: 11s, dry_run: false, on: leader}
  - {at: 15s, dry_run: true, on: followers}
  - {at: 15.15s, dry_run: false, on: followers}
  - {at: 15.25s, for: 10ms, crash: followers}
  - {at: 30s, for: 25s, crash: leader, optional: true}
  - {at: 48s, health: {n1: {accuracy: 0.5}, n2: {accuracy: 0.5}, n3: {accuracy: 0.5}}}
