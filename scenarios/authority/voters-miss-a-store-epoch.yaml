# n3 already has `authority: store`, and hears nothing from the paused others. If it took an epoch now, died, and Redis lost
# everything, nothing would be left to tell them of that epoch. Found by muster fuzz.
version: 2
name: voters-miss-a-store-epoch
description: R21, a former voter takes no epoch from Redis while the others may still be a majority of voters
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
expect: [{event: campaign, of: n3, count: 0}]
always: [one_leader_per_epoch]
