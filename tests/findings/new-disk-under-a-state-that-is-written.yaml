# n3 forms a new state above the floor that it was given. Its slow disk is replaced before the sync ends, so nothing of
# that is durable, though the sync says so. `new_state_above` took the next write, of an ordinary promise, for the
# forming.
version: 2
name: new-disk-under-a-state-that-is-written
description: a state is formed once, when it is written first
seeds: 1..3
duration: 28s
cluster:
  nodes: 3
  config: {lease_ttl: 6s, renew_every: 1200ms, renew_deadline: 4s, poll_every: 300ms, heartbeat_every: 1200ms, recovery_policies: {}}
assumptions: {durable_voters: false}
timeline:
  - {at: 8s, for: 100ms, crash: n3, disk: lost}
  - {at: 14s, disk: slow, latency: 2s, on: n3}
  - {at: 15s, voter_init: n3, floor: 1500}
  - {at: 18s, disk: lost, on: n3, optional: true}  # n3 does not notice
  - {at: 21s, step_down: leader}
  - {at: 23s, pause_recovery: true}
