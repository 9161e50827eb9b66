# n3 is dead, and the store away for 11 of every 25 seconds. What could not be heard is no silence, but n3 is gone all the same.
version: 2
name: flaky-and-one-dead
description: R8, a member that is dead is gone, whatever the store does
seeds: 1..20
duration: 400s
cluster: {nodes: 3}
timeline:
  - {at: 50s, crash: n3}
  - {at: 60s, for: 11s, partition: [[n1, n2], [store]]}
  - {at: 85s, for: 11s, partition: [[n1, n2], [store]]}
  - {at: 110s, for: 11s, partition: [[n1, n2], [store]]}
  - {at: 135s, for: 11s, partition: [[n1, n2], [store]]}
  - {at: 160s, for: 11s, partition: [[n1, n2], [store]]}
expect:
  - {by: 170s, event: member_gone, of: n1, at_least: 1}
