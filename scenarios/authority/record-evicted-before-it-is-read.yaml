# Two followers have read a tombstone, and campaign over slow links. The record of the winner is evicted before the
# other one has read it.
version: 2
name: record-evicted-before-it-is-read
description: R1, an acquire fails if a lease was granted since the last poll
tags: [authority, pause, loss]
seeds: 1..20
duration: 70s
cluster: {nodes: 3, config: {authority: store}}
network: {latency: 40ms..50ms}
timeline:
  - {at: 30s, stop: leader}
  - {after: 30s, when: leader_elected, pause: leader, for: 8s}
  - {after: 30s, when: leader_elected, store: evict, key: leader}
always: [one_valid_lease]
expect: [{after: 38s, by: 60s, leader: any}]
