version: 2
description: R4, R8, R9, a leader is lost, and another found, at any moment of a renewal and of a heartbeat
tags: [lease]
seeds: 1..100
duration: 150s
cluster: {start: 0s..3s}
timeline:
  - {at: 40s..43s, crash: leader, as: first}
  - {at: 55s..70s, restart: first}
  - {at: 90s..93s, for: 12s, partition: [[leader], [followers, store]]}
expect:
  - {by: 72s, after: 43s, leader: any}
  - {by: 122s, after: 105s, leader: any}
