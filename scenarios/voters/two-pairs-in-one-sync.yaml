# Syncs take two seconds. While the voters write their first promise, its record is lost and a member that
# never saw it takes the next epoch. A voter finishes one promise before it thinks of another: what its
# disk then acknowledges is what was written, not what it has been asked for meanwhile.
version: 2
name: two-pairs-in-one-sync
description: R3, a voter publishes the pair that its disk has acknowledged
tags: [voter, disk, loss]
seeds: 1..20
duration: 90s
cluster: {process: muster, nodes: 5}
disk: {sync: 2s..2500ms}
timeline:
  - {when: acquired, then: 8ms, store: evict, key: leader}
expect:
  - {by: 60s, leader: any}
always: [lease_has_majority, promise_only_rises]
