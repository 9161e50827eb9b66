# A voter dies again before it has joined, so its record and its settings are of different incarnations. Then Redis
# evicts the record of a dead leader. Found by muster fuzz.
version: 2
name: record-lost-while-a-voter-restarts
description: R1, a restarting voter does not double the wait for a lost lease
seeds: 1..10
duration: 70s
cluster: {nodes: 3, config: {authority: store}}
timeline:
  - {at: 29s, crash: follower, as: restarted, for: 100ms}
  - {at: 30s, crash: restarted}
  - {at: 31s, crash: leader}
  - {at: 31s, store: evict, key: leader}
expect: [{after: 46s, by: 50s, event: leader_elected}]
