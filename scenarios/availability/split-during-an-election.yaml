version: 2
name: split-during-an-election
description: R19, both sides of a split promise, and one more election reunites them
tags: [availability]
seeds: 1..10
duration: 140s
cluster: {nodes: 5, config: {while_leading: [scheduler]}}
store: {replicas: 1, lag: 1ms}
timeline:
  - {at: 20s, switchover: n1, optional: true}
  - {at: 40s, step_down: n1}
  - {after: 40s, when: released, then: 2ms, for: 40s, store: failover, stay: [n4, n5]}
expect:
  - {after: 80s, by: 140s, event: leader_lost, at_most: 1}
  - {during: [80s, 139s], leaderless: {longest: 3s}}
always: [voters_back_leader]
