# Voters come and go around the majority, out of step with the lease: one down, two down, all up
# again. Whoever leads has a majority at that time, and a leader is back after the last change.
include: ../lease.inc.yaml
name: near-quorum
description: R3 and R5, every leader had a majority whose members all were up for a lease
tags: [partition, quorum, crash]
duration: 180s
timeline:
  - {at: 30s, for: 25s, crash: n1}
  - {at: 40s, for: 25s, crash: n2}
  - {at: 72s, for: 10s, crash: n3}
  - {at: 78s, for: 20s, crash: n1}
  - {at: 101s, for: 4s, crash: leader, optional: true}
expect:
  - {by: 150s, after: 110s, leader: any}
eventually: [leader_returns, members_listed, leadership_stable]
