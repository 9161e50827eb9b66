# Both members stop before they have reached Redis, and come back without `bootstrap`. Nobody may found the cluster,
# so the item waits; `work_ends` took the members for voters. Found by muster fuzz.
version: 2
name: work-in-a-cluster-never-founded
description: work is owed only where a leader can be elected
seeds: 1..10
lenient: true
duration: 40s
cluster:
  nodes: 2
  config: {authority: store, lease_ttl: 4s, heartbeat_every: 800ms, vote_ttl: 5s, work_items: 16, work_timeout: 1s}
  configs: {voters: {authority: voters}}
timeline:
  - {at: 2s, for: 10s, store: crash}
  - {at: 10s, stop: all}
  - {at: 14s, restart: n2, config: voters}
  - {at: 20s, restart: n1, config: voters}
  - {at: 20s, work: {id: w, action: cache_purge}, on: n2}
eventually: [work_ends]
