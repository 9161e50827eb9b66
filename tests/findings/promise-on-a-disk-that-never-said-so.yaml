# A disk syncs what it had refused to sync before, while it refuses the next write: a promise stands there that its voter was told had failed,
# and writes over later. `state_kept` went by the disk, and not by what the voter had heard. Found by muster fuzz.
version: 2
name: promise-on-a-disk-that-never-said-so
description: a promise is kept from when its voter knows that it is
seeds: 1..50
duration: 40s
cluster:
  nodes: 3
  config: {lease_ttl: 6s, renew_every: 1200ms, renew_deadline: 4s, poll_every: 600ms, heartbeat_every: 1200ms, recovery_policies: {}}
timeline:
  - {at: 5s, disk: error, on: any}
  - {at: 10s, trigger: circuit_restart, on: followers}
  - {at: 10.6s, slow: leader, by: 3s}
  - {at: 16s, for: 1s, disk: read_only}
  - {at: 16s, stop: n1}
  - {at: 18s, for: 2s, pause: followers}
  - {at: 30s, restart: all}
