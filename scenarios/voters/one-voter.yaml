# A single voter is its own majority: it leads alone, dies, and leads again after its own wait.
include: ../lease.inc.yaml
name: one-voter
description: R3, one voter is a majority of one
tags: [voter]
duration: 120s
cluster: {nodes: 1, config: {authority: voters}}
timeline:
  - {at: 30s, for: 5s, crash: n1}
expect:
  - {by: 22s, leader: n1}
  - {by: 57s, after: 35s, leader: n1}
  - {event: leader_elected, count: 2}
eventually: [leader_returns, leadership_stable]
