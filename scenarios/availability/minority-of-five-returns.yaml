version: 2
name: minority-of-five-returns
description: R18, two voters on the wrong side of a split do not promise each other
tags: [availability]
seeds: 1..10
duration: 150s
cluster: {nodes: 5}
store: {replicas: 1}
timeline:
  - {at: 20s, switchover: n1, optional: true}
  - {at: 40s, for: 40s, store: failover, stay: [n4, n5]}
  - {at: 125s, crash: [n2, n3]}
expect: [{at: 39s, leader: n1}, {after: 39s, by: 150s, event: leader_lost, count: 0}]
