# A member is cut off while the other one leads, decides and dies. When it is back, Redis still has the record.
version: 2
name: record-outlives-its-leader
description: R14, no decision is applied for a record that may be older than its lease
tags: [authority, crash, partition]
seeds: 1..20
duration: 80s
cluster: {nodes: 2, voters: 2, config: {authority: store}}
timeline:
  - {at: 14s, name: follower, as: away}
  - {at: 14s, for: 25s, partition: [[away], [store]]}
  - {at: 19s, crash: leader}
always: [decided_with_quorum]
