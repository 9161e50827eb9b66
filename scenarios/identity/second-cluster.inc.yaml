# A first cluster is founded, and the disks of n2 and n4 are saved. A second one with the same names replaces it. Whoever gets a
# saved disk back is a member of the first cluster that meets the second one's Redis.
version: 2
tags: [identity, start]
seeds: 1..20
duration: 200s
cluster: {nodes: 4, voters: 3, config: {while_leading: [scheduler]}}
assumptions: {durable_voters: false}
timeline:
  - {at: 30s, pause_recovery: true}
  - {at: 35s, disk: dump, on: [n2, n4]}
  - {at: 40s, crash: all, disk: lost}
  - {at: 41s, store: flushall}
  - {at: 60s, restart: all, bootstrap: true}
