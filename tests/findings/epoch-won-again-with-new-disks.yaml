# Every disk rots and the store loses its counter, so the first epoch is won once more, by somebody else. `decided_with_quorum` asked whether the
# first one to win it was still there. Found by muster fuzz.
version: 2
name: epoch-won-again-with-new-disks
description: a decision is its leader's, also where all that was promised is lost
seeds: 1..20
duration: 60s
cluster:
  nodes: 3
  config: {lease_ttl: 7s, renew_every: 1s, renew_deadline: 5s, poll_every: 300ms, heartbeat_every: 1500ms, vote_ttl: 9s}
assumptions: {durable_voters: false}
timeline:
  - {at: 20s, stop: all}
  - {at: 20s, store: evict, key: epoch}
  - {at: 30s, disk: rot}
  - {at: 40s, restart: all}
