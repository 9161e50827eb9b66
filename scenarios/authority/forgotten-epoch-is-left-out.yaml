# Redis makes a member the leader while it is alone, is cut off from it, and forgets everything. Nobody has read this
# epoch, so the next leader leaves many out: with the same one, a target could not tell the two apart.
version: 2
name: forgotten-epoch-is-left-out
description: R1, no two leaders have one epoch, though the store has forgotten one that nobody else knows
tags: [authority, store, partition]
seeds: 1..50
duration: 150s
cluster: {nodes: 3, config: {authority: store}}
store: {persistence: none}
timeline:
  - {at: 30s, crash: followers}
  - {at: 31s, crash: leader, as: alone}
  - {at: 32s, restart: alone}
  - {after: 33s, when: leader_elected, partition: [[alone], [store]], for: 60s}
  - {after: 33s, when: leader_elected, store: flushall}
  - {after: 33s, when: leader_elected, then: 5s, restart: all}
expect:
  - {by: 90s, after: 60s, leader: {not: alone}}
always: [one_leader_per_epoch, one_valid_lease]
