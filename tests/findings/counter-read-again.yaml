# A store goes back to its past and forth again, so n3 reads a renewal of the dead leader a second time, which it had echoed long before.
# `voter_waits` took that for a new echo. Found by muster fuzz.
version: 2
name: counter-read-again
description: a voter waits for what it echoed, from when it read it first
seeds: 1..20
duration: 20s
cluster:
  nodes: 3
  config: {lease_ttl: 6s, renew_every: 1200ms, renew_deadline: 4s, poll_every: 600ms, heartbeat_every: 2s}
store: {persistence: everysec}
timeline:
  - {at: 8s, for: 1s, store: crash}
  - {at: 8s, pause: leader}
  - {at: 8s, store: dump}
  - {at: 10s, store: restore}
