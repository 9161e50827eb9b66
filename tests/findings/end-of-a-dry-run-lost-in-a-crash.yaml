# n1 crashes while it writes down that the dry run is over, and starts again with the older word, which no epoch dates: it counts. `dry_run_ends`
# took n1 for a leader who knew better. Found by muster fuzz.
version: 2
name: end-of-a-dry-run-lost-in-a-crash
description: a word that was lost before it was on disk is not held against a leader
seeds: 1..50
duration: 30s
cluster:
  nodes: 3
  config: {lease_ttl: 7s, renew_every: 1500ms, renew_deadline: 5s, poll_every: 700ms, heartbeat_every: 3s, poll_interval: 10s, recovery_policies: {}}
timeline:
  - {at: 4s, dry_run: true}
  - {at: 10s, health: {n1: {accuracy: 0.5}}}
  - {after: 10s, when: out.disk, for: 1s, crash: n1}  # as it writes
  - {at: 17s, dry_run: false}
  - {at: 20s, crash: leader, optional: true}
