# The record of a dead leader must not expire: the follower would take that for a loss, and wait a second lease.
version: 2
name: two-voters-leader-crashes
description: R1, a failover under authority store takes one lease
tags: [authority, crash]
seeds: 1..20
duration: 70s
cluster: {nodes: 2, voters: 2, config: {authority: store}}
timeline:
  - {at: 30s..33s, crash: leader}
expect: [{leaderless: {longest: 18s}}]
