# Two of three voters lose their disks. One voter is left that knows the past: no majority can be
# formed, and none may be. The cluster stays without a leader until an operator helps.
include: ../lease.inc.yaml
name: two-disks-lost
description: R7, a majority that has forgotten its promises elects nobody
tags: [voter, disk, loss]
duration: 150s
timeline:
  - {at: 30s, crash: n2, disk: lost}
  - {at: 30s, crash: n3, disk: lost}
  - {at: 40s, restart: n2}
  - {at: 40s, restart: n3}
expect:
  - {during: [46s, 150s], leader: none}
  - {by: 60s, event: voter_unfit, of: n2}
  - {by: 60s, event: voter_unfit, of: n3}
assumptions: {durable_voters: true}  # it holds all the same
