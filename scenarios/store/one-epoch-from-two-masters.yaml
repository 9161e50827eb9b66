# The store fails over while n1 stays with the old master, which goes on taking its writes; on the
# other side the leader record is lost. Both sides elect, and both masters hand out epoch 2. When
# they meet again, n1 has promised it to at most one of the two attempts.
version: 2
name: one-epoch-from-two-masters
description: R3, a voter repeats the pair it has promised, and gives no epoch to a second attempt
tags: [voters, store]
seeds: 1..20
duration: 100s
cluster: {nodes: 3}
store: {replicas: 1, lag: 20ms}
timeline:
  - {at: 30s, for: 18s, store: failover, stay: [n1]}
  - {at: 31s, for: 11s, pause: leader}
  - {at: 31s, store: evict, key: leader}
expect: [{by: 52s, after: 48s, leader: any}]
always: [one_leader_per_epoch, promise_only_rises]
eventually: [leader_returns]
