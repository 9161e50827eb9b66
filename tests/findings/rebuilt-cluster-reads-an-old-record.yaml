# A heartbeat of n1 reaches Redis long after the cluster has been built anew. It belongs to the
# former cluster, so the candidates of the new one owe nothing to its epoch.
# Found by muster fuzz.
version: 2
name: rebuilt-cluster-reads-an-old-record
description: a late record of a former cluster does not bind the new one
seeds: 1..10
duration: 35s
cluster: {nodes: 3, config: {lease_ttl: 4s, heartbeat_every: 800ms}}
assumptions: {durable_voters: false}
timeline:
  - {at: 10s, for: 12s, partition: [[n1], [store]]}
  - {at: 20s, crash: all, disk: lost}
  - {at: 20s, store: flushall}
  - {at: 20s, restart: all, bootstrap: true}
