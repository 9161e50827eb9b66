# Two voters tolerate no loss: with one of them down there is no majority of two.
include: ../lease.inc.yaml
name: two-voters
description: R8, two voters tolerate no loss
tags: [voter, quorum]
duration: 120s
cluster: {nodes: 2, voters: 2, config: {authority: voters}}
timeline:
  - {at: 30s, for: 30s, crash: n2}
expect:
  - {by: 22s, leader: any}
  - {during: [46s, 60s], leader: none}
  - {by: 82s, after: 60s, leader: any}
eventually: [leader_returns, members_listed, leadership_stable]
