version: 2
name: reelection-keeps-the-program
description: R19, the re-election after a voter is replaced is no handover of a failing program
tags: [duty]
seeds: 1..10
duration: 150s
assumptions: {durable_voters: true}
cluster: {config: {while_leading: [scheduler]}}
timeline:
  - {at: 20s, name: follower, as: replaced}
  - {at: 20s, name: leader, as: first}
  - {at: 30s, for: 5s, crash: replaced, disk: lost}
  - {at: 50s, voter_init: replaced, floor: 100}
expect:
  - {after: 50s, event: handover, of: first, count: 1}
  - {after: 50s, event: program_started, of: first}
