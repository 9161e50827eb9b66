# The machine that runs all three nodes is suspended for a minute; the store goes on. All wake up
# at once, each with an old view. Every lease and every vote is void; a leader is back within the
# bound.
include: ../lease.inc.yaml
name: everybody-paused
description: R13, nobody trusts what it knew before a stall
tags: [pause]
duration: 150s
timeline:
  - {at: 30s, for: 60s, pause: all}
expect:
  - {event: stalled, at_least: 3}
  - {by: 90100ms, event: leader_lost}
  - {by: 112s, after: 91s, leader: any}
eventually: [leader_returns, members_listed, leadership_stable]
