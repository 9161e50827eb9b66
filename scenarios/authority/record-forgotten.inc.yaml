# The leader stands still, and the store loses the leader record.
version: 2
seeds: 1..20
duration: 80s
tags: [authority, pause, loss]
cluster: {nodes: 3, config: {authority: "${AUTHORITY}"}}
timeline:
  - {at: 30s, pause: leader, as: old, for: 20s}
  - {at: 31s, store: evict, key: leader}
