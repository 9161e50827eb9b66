# The store splits, and leaves n1 with a record that stands still. On the other side the leader renews it for a while, and dies.
# When n1 joins that side, the record differs from the one that it has read before, but its leader is long dead.
version: 2
name: renewed-on-the-other-side
description: R14, a record that has changed across a split of the store is not taken for a fresh one
tags: [authority, store, crash]
seeds: 1..10
duration: 40s
cluster: {nodes: 3, config: {authority: store, lease_ttl: 4s, heartbeat_every: 800ms}, configs: {voters: {authority: voters}}}
store: {replicas: 1}
assumptions: {consistent_store: true}
timeline:
  - {at: 4s, switchover: n3, optional: true}
  - {at: 7s, stop: [n1, n2]}
  - {at: 8s, restart: [n1, n2], config: voters}
  - {at: 14s, for: 10s, store: failover, stay: [n1]}
  - {at: 14s, for: 1s, crash: n2}
  - {at: 19500ms, crash: n3}
always: [decided_with_quorum]
