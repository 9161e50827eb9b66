# A member without a vote would get work and follow decisions, so it has the identity, too.
include: second-cluster.inc.yaml
name: stranger-without-a-vote
description: R24, a non-voter of another cluster refuses to join
timeline:
  - {at: 100s, stop: n4}
  - {at: 101s, disk: restore, on: n4}
  - {at: 105s, restart: n4}
expect:
  - {after: 105s, by: 106s, event: wrong_cluster, of: n4}
  - {after: 100s, by: 200s, event: joined, count: 0}
