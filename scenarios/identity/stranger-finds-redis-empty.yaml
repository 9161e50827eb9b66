# Redis is emptied while the others cannot reach it, so the stranger joins. They return, ignore its record and its pause, and
# it leaves because they are more.
include: second-cluster.inc.yaml
name: stranger-finds-redis-empty
description: R24, a stranger that has joined is ignored, and leaves
timeline:
  - {at: 93s, stop: n2}
  - {at: 101s, disk: restore, on: n2}
  - {at: 105s, for: 30s, partition: [[n1, n3, n4], [store]]}
  - {at: 106s, store: flushall}
  - {at: 107s, restart: n2}
expect:
  - {after: 107s, by: 125s, event: joined, of: n2}
  - {after: 135s, by: 165s, event: wrong_cluster, of: n2}
  - {event: wrong_cluster, count: 1}
  - {after: 135s, by: 160s, leader: any}
  - {at: 199s, leader: {not: n2}}
  - {at: 199s, of: leader, state: {recovery: on}}
