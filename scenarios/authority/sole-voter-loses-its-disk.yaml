# The only voter returns with an empty disk, while the member without a vote is down. It waits out a lease, and goes on from
# the epoch and the identity in Redis, so the other member can join it later.
version: 2
name: sole-voter-loses-its-disk
description: R7, a sole voter needs no bootstrap and no operator
tags: [authority, crash, disk]
seeds: 1..20
duration: 150s
cluster: {nodes: 2, voters: 1}
assumptions: {durable_voters: false}
timeline:
  - {at: 30s, for: 90s, crash: n2}
  - {at: 30s, for: 50s, crash: n1, disk: lost}
expect:
  - {by: 17s, leader: n1}
  - {during: [31s, 95s], leader: none}
  - {at: 98s, of: n1, state: {epoch: 2}}
  - {after: 120s, by: 135s, event: joined, of: n2}
  - {event: wrong_cluster, count: 0}
