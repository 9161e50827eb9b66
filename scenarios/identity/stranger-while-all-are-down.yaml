# The records of the members have expired, but their settings still show whose Redis this is.
include: second-cluster.inc.yaml
name: stranger-while-all-are-down
description: R24, a stranger does not take over the Redis of a stopped cluster
timeline:
  - {at: 93s, stop: all}
  - {at: 101s, disk: restore, on: n2}
  - {at: 140s, restart: n2}
  - {at: 160s, restart: [n1, n3, n4]}
expect:
  - {after: 140s, by: 141s, event: wrong_cluster, of: n2}
  - {event: wrong_cluster, count: 1}
  - {at: 199s, leader: {not: n2}}
