# The stranger neither joins nor passes its pause on.
include: second-cluster.inc.yaml
name: stranger-refuses
description: R24, a voter of another cluster refuses to join
timeline:
  - {at: 93s, stop: n2}
  - {at: 101s, disk: restore, on: n2}
  - {at: 105s, restart: n2}
expect:
  - {after: 105s, by: 106s, event: wrong_cluster, of: n2}
  - {event: wrong_cluster, count: 1}
  - {after: 100s, by: 200s, event: joined, count: 0}
  - {at: 199s, leader: {not: n2}}
  - {at: 199s, of: leader, state: {recovery: on}}
