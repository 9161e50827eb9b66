# n3 restarts on the old primary, which rejoins when `for` ends. The leader record that n3 reads then changes without a
# renewal, as after `store: rejoin`.
version: 2
name: record-changed-by-a-rejoin
description: decided_with_quorum
seeds: 1..5
duration: 30s
cluster: {nodes: 3, config: {renew_deadline: 3s}}
store: {replicas: 1}
timeline:
  - {at: 26s, for: 2s, store: failover, stay: [n3]}
  - {at: 27s, for: 500ms, crash: all}
