version: 2
name: restore-changes-the-counter
description: R20, a member that trusts Redis notices a record that was restored between two of its polls
tags: [availability]
seeds: 1..10
# n3 first starts just after an eviction, polls, and is cut off. It is the first to return after a second eviction.
duration: 100s
cluster: {configs: {store: {authority: store}}}
timeline:
  - {at: 0s, crash: n3}
  - {at: 53s, every: 35s, count: 2, store: evict, key: leader}
  - {at: 53s, every: 35s, count: 2, store: evict, key: settings}
  - {at: 53s, every: 35s, count: 2, store: evict, key: node}
  - {at: 53001ms, restart: n3, config: store}
  - {at: 53100ms, for: 34900ms, partition: [[n3], [store]]}
  - {at: 88s, for: 5s, partition: [[n1, n2], [store]]}
always: [one_valid_lease]
