version: 2
name: minority-returns
description: R18, a voter on the wrong side of a split promises nothing, and backs the leader afterwards
tags: [availability]
seeds: 1..10
duration: 150s
store: {replicas: 1}
timeline:
  - {at: 20s, switchover: n1, optional: true}
  - {at: 40s, for: 40s, store: failover, stay: [n3]}
  - {at: 125s, crash: n2}
expect: [{at: 39s, leader: n1}, {after: 39s, by: 150s, event: leader_lost, count: 0}]
