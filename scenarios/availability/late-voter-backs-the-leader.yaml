version: 2
name: late-voter-backs-the-leader
description: R19, a new voter backs the leader that it finds, without an election
tags: [availability]
seeds: 1..10
duration: 130s
timeline:
  - {at: 0s, for: 40s, partition: [[n3], [store]]}
  - {at: 25s, switchover: n1, optional: true}
  - {at: 100s, crash: n2}
expect: [{after: 30s, by: 130s, event: leader_lost, count: 0}]
always: [voters_back_leader]
