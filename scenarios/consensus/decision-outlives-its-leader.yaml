# n3 is cut off when the others decide on SAFE, and they die before it is back. The leader record has
# expired by then, the decision has not: it is nobody's any more, and n3 goes on with what it sees itself.
version: 2
name: decision-outlives-its-leader
description: R14, without a leader there is no decision
tags: [consensus, partition, crash]
seeds: 1..20
duration: 100s
cluster: {process: muster, nodes: 3, config: {enabled: false}}
health:
  n1: &curve [{at: 42s, failed_components: 2}]
  n2: *curve
timeline:
  - {at: 2s, for: 20s, crash: n3}
  - {at: 40s, for: 40s, partition: [[n3], [store]]}
  - {at: 60s, crash: [n1, n2]}
expect:
  - {at: 59s, mode: SAFE, of: n1}
  - {at: 59s, mode: SAFE, of: n2}
  - {during: [40s, 100s], mode: PRIMARY, of: n3}
