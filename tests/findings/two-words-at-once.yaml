# The clocks of the followers jump, so they elect another leader beside the first. That one is told that a dry run is
# over, and the first, which still believes to lead, of one.
version: 2
name: two-words-at-once
description: of two words to leaders the one of the later epoch counts, whenever it was said
seeds: 12..19
duration: 60s
assumptions: {drift: false}
cluster:
  nodes: 3
  config: {lease_ttl: 10s, renew_every: 2s, renew_deadline: 6667ms, request_timeout: 666ms, poll_every: 1s, heartbeat_every: 2s, poll_interval: 2s, jitter: 100ms, recovery_policies: {}}
timeline:
  - {at: 15s, dry_run: false, on: leader, as: old}
  - {at: 22.5s, for: 1s, partition: [[old], [store]]}
  - {at: 22.5s, clock: followers, step: +20s}
  - {after: 22.5s, when: leader_elected, then: 5ms, dry_run: false, on: leader, optional: true}
  - {after: 22.5s, when: leader_elected, then: 6ms, dry_run: true, on: old, optional: true}
  - {at: 40s, switchover: old}
  - {at: 50s, trigger: safe_mode, on: old}
