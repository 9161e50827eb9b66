version: 2
name: store-with-fewer-voters
description: "R21, a member that changes its authority and its voters at once also waits for the former voters"
seeds: 1..10
duration: 140s
cluster: {nodes: 3, next: [n1, n2], configs: {store: {authority: store}}}
timeline:
  - {at: 20s, switchover: n2, optional: true}
  - {at: 30s, stop: n1}
  - {at: 33s, for: 67s, partition: [[n2, n3], [store]]}
  - {at: 35s, restart: n1, config: store, electorate: next}
  - {at: 99s, partition: [[n1], [store]]}
  - {at: 99.5s, store: flushall}
always: [one_valid_lease, one_leader_per_epoch]
