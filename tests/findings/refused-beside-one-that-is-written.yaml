# n3's first voter-init has heard the others and is being written to a slow disk. A second one, with too low a floor, is
# refused, and a third one is taken. `init_informed` took the refusal for one of the first, and missed what had been
# heard before the third.
version: 2
name: refused-beside-one-that-is-written
description: an order that is refused says nothing of the one that is being carried out
seeds: 1..3
duration: 25s
cluster:
  nodes: 3
  config: {lease_ttl: 6s, renew_every: 1200ms, renew_deadline: 4s, poll_every: 300ms, heartbeat_every: 1200ms, recovery_policies: {}}
assumptions: {durable_voters: false}
timeline:
  - {at: 8s, for: 100ms, crash: n3, disk: lost}
  - {at: 14s, disk: slow, latency: 2s, on: n3, for: 8s}
  - {at: 15s, voter_init: n3, floor: 1500}
  - {at: 19.5s, voter_init: n3, floor: 0}
  - {at: 19.6s, voter_init: n3, floor: 1500}
