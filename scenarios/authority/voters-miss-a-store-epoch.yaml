# A limitation: see docs/musterd/guarantees.md. n3 already has `authority: store`, and gets an epoch from Redis while the others are
# paused. It dies, and Redis loses everything. Nothing is left to tell the others of n3's setting, its epoch or its lease. Found by muster fuzz.
version: 1
name: voters-miss-a-store-epoch
description: while the authority changes, voters can repeat an epoch that Redis has lost (a limitation)
seeds: 1..20
duration: 20s
cluster:
  nodes: 3
  config: {lease_ttl: 4s, poll_every: 200ms, heartbeat_every: 800ms, vote_ttl: 5s}
  configs: {store: {authority: store}}
timeline:
  - {at: 3s, stop: n3}
  - {at: 4s, for: 9s, pause: n2}
  - {at: 4.5s, for: 6.8s, pause: n1}
  - {at: 5s, restart: n3, config: store}
  - {at: 6s, store: evict, key: leader}
  - {at: 11s, crash: n3}
  - {at: 11.1s, store: flushall}
expect_failure: {one_leader_per_epoch: sometimes}
