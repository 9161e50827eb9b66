# The leader stands still for 25 s, longer than its lease, and wakes up believing what it believed.
# The others have elected somebody by then. It notices that it was gone and steps down before it
# does anything.
include: ../lease.inc.yaml
name: leader-paused
description: R13, after a stall nothing is done before a majority has echoed again
tags: [pause]
duration: 120s
timeline:
  - {at: 30s, for: 25s, pause: leader, as: old}
expect:
  - {by: 52s, after: 46s, leader: {not: old}}
  - {by: 55100ms, after: 55s, event: stalled, of: old}
  - {by: 55100ms, after: 55s, event: leader_lost, of: old}
  - {during: [52s, 120s], leader: {not: old}}
eventually: [leader_returns, members_listed, leadership_stable]
