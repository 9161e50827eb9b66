# A leader stands still for longer than renew_deadline, and the very first thing that it hears then is a dry run. It
# does not lead any more, so no epoch dates that word, and no later one ends it. `dry_run_ends` dated it by the epoch
# that the leader was about to give up.
version: 2
name: dry-run-told-as-it-wakes
description: a word that is heard as a leadership ends has no date
seeds: 12..16
duration: 60s
cluster:
  nodes: 3
  config: {lease_ttl: 10s, renew_every: 2s, renew_deadline: 6667ms, request_timeout: 666ms, poll_every: 1s, heartbeat_every: 2s, poll_interval: 2s, recovery_policies: {}}
timeline:
  - {at: 15s, dry_run: false, on: leader, as: old}
  - {at: 20s, for: 7500ms, pause: old}
  - {at: 20s, dry_run: true, on: old}
  - {at: 40s, dry_run: false, on: leader}
  - {at: 45s, switchover: old, optional: true}
  - {at: 55s, trigger: safe_mode, on: leader}
