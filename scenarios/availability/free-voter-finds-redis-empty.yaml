version: 2
name: free-voter-finds-redis-empty
description: R20, a voter that returns to an empty Redis gives the leader time to restore its record
tags: [availability]
seeds: 1..10
duration: 90s
store: {persistence: none}
timeline:
  - {at: 20s, switchover: n1, optional: true}
  - {at: 30s, for: 31s, partition: [[n3], [store]]}
  - {at: 60s, for: 1s, store: crash}
expect: [{after: 59s, by: 90s, event: leader_lost, count: 0}]
