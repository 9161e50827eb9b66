version: 2
name: no-election-without-disks
description: R19, a leader keeps its epoch while its backers could not promise a new one
tags: [availability]
seeds: 1..10
duration: 150s
assumptions: {durable_voters: true}
timeline:
  - {at: 20s, switchover: n1, optional: true}
  - {at: 30s, for: 5s, crash: n3, disk: lost}
  - {at: 45s, for: 75s, disk: read_only, on: n2}
  - {at: 50s, voter_init: n3, floor: 100}
expect:
  - {after: 30s, by: 120s, event: leader_lost, count: 0}
  - {after: 120s, by: 150s, event: leader_elected, count: 1}
