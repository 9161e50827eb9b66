# Everybody crashes and comes back, and the store has lost everything meanwhile.
version: 2
seeds: 1..20
duration: 80s
tags: [authority, crash, loss]
cluster: {nodes: 3, config: {authority: "${AUTHORITY}"}}
timeline:
  - {at: 30s, for: 3s, crash: all}
  - {at: 31s, store: flushall}
expect:
  - {by: 55s, after: 33s, leader: any}
