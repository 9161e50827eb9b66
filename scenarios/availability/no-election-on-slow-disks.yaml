version: 2
name: no-election-on-slow-disks
description: "R19, a leader keeps its epoch while promises would take too long for an election"
seeds: 1..10
duration: 300s
assumptions: {durable_voters: true}
timeline:
  - {at: 20s, switchover: n1, optional: true}
  - {at: 30s, for: 5s, crash: n3, disk: lost}
  - {at: 49s, disk: slow, on: all, latency: 3s}
  - {at: 50s, voter_init: n3, floor: 100}
expect: [{after: 30s, by: 300s, event: leader_lost, count: 0}]
