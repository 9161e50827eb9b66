# Somebody sets the wall clocks: the leader's an hour ahead, a follower's an hour back, and back
# again. No decision is made by a wall clock, so nothing happens.
include: ../lease.inc.yaml
name: wall-clock-jumps
description: R6, wall clocks decide nothing
tags: [clock, origin]
duration: 90s
clocks: {n1: {wall_offset: +30s}, n2: {wall_offset: -7s}}
timeline:
  - {at: 30s, clock: leader, which: wall, step: +1h}
  - {at: 32s, clock: followers, which: wall, step: -1h}
  - {at: 50s, clock: all, which: wall, step: -24h}
expect:
  - {event: leader_lost, count: 0}
  - {event: leader_elected, count: 1}
  - {event: stalled, count: 0}
eventually: [leader_returns, members_listed, leadership_stable]
