version: 2
name: restored-on-the-wrong-side
description: R20, a leader that only reaches an empty Redis still steps down at its deadline
tags: [availability]
seeds: 1..10
duration: 100s
store: {replicas: 1}
timeline:
  - {at: 30s, store: flushall}
  - {at: 30050ms, for: 40s, store: failover, stay: leader}
expect:
  - {after: 30s, by: 40100ms, event: leader_lost}
  - {after: 40s, by: 52s, event: leader_elected}
always: [one_valid_lease]
