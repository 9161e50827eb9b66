# The stranger has joined an empty Redis, and campaigns. One voter returns alone. Together they would be a majority, but
# neither counts the other's vote, and that voter does not give way to a candidate.
include: second-cluster.inc.yaml
name: stranger-meets-one-voter
description: R24, members of two clusters elect no leader together
timeline:
  - {at: 93s, stop: n2}
  - {at: 101s, disk: restore, on: n2}
  - {at: 105s, for: 30s, partition: [[n1], [store]]}
  - {at: 105s, crash: [n3, n4]}
  - {at: 106s, store: flushall}
  - {at: 107s, restart: n2}
expect:
  - {during: [125s, 199s], leader: none}
  - {event: wrong_cluster, count: 0}
