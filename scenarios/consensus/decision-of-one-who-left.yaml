# n3 is cut off when the others decide on SAFE, and they are shut down before it is back. What it finds
# is the leader's tombstone, and its decision, of the same epoch. Who has left decides nothing.
version: 2
name: decision-of-one-who-left
description: R14, a decision is not applied once its leader has released the record
tags: [consensus, partition, shutdown]
seeds: 1..20
duration: 100s
cluster: {process: muster, nodes: 3, config: {enabled: false}}
health:
  n1: &curve [{at: 42s, failed_components: 2}]
  n2: *curve
timeline:
  - {at: 2s, for: 20s, crash: n3}
  - {at: 40s, for: 25s, partition: [[n3], [store]]}
  - {at: 60s, stop: [n1, n2]}
expect:
  - {at: 59s, mode: SAFE, of: n1}
  - {at: 59s, mode: SAFE, of: n2}
  - {during: [40s, 100s], mode: PRIMARY, of: n3}
