# n2 is down, and the store forgets an item again and again just after n1 has accepted it. Where the store says who leads, n1
# goes on alone: it has to put back what its journal holds.
version: 2
name: item-lost-by-one-of-two
description: Work, an accepted item ends though the store forgets it and one of two voters is down
seeds: 1..10
duration: 300s
cluster: {nodes: 2, config: {authority: store, work_items: 8, heartbeat_every: 2s, vote_ttl: 10s, work_timeout: 4s}}
targets: {things: {runs: default, takes: 20s}}
timeline:
  - {at: 20s, crash: n2}
  - {at: 60s, work: {id: w1, action: cache_purge, idempotent: true}, on: n1}
  - {at: 60.003s, store: flushall}
  - {at: 60.02s, store: flushall}
  - {at: 60.05s, store: flushall}
  - {at: 60.1s, store: flushall}
  - {at: 61s, store: flushall}
eventually: [work_ends]
