version: 2
name: floor-above-the-leader
description: R19, after voter-init the leader takes an epoch that the new voter can back
tags: [availability]
seeds: 1..10
duration: 170s
assumptions: {durable_voters: true}
timeline:
  - {at: 20s, switchover: n1, optional: true}
  - {at: 30s, for: 5s, crash: n3, disk: lost}
  - {at: 50s, voter_init: n3, floor: 100}
  - {at: 140s, crash: n2}
expect:
  - {after: 30s, by: 170s, event: leader_lost, count: 1}
  - {during: [30s, 170s], leaderless: {longest: 1s}}
  - {at: 170s, leader: n1}
always: [voters_back_leader]
