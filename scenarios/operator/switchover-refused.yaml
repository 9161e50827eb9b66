# A switchover to whom cannot follow at once is refused, and the leader goes on: to a member without
# a vote, to itself, to one that is down, to one that has just come back; and by a member that does
# not lead.
include: ../lease.inc.yaml
name: switchover-refused
description: R12, a planned handover goes to a voter that can follow at once, or does not begin
tags: [operator, lease]
duration: 90s
cluster: {nodes: 4, voters: 3}
timeline:
  - {at: 29s, for: 1ms, pause: followers, as: down}
  - {at: 30s, switchover: n4}
  - {at: 31s, switchover: leader}
  - {at: 32s, switchover: leader, on: n4}
  - {at: 33s, for: 25s, crash: down}
  - {at: 50s, switchover: down}
  - {at: 60s, switchover: down}
expect:
  - {by: 33s, event: handover_refused, at_least: 3}
  - {event: handover_refused, count: 5}
  - {event: handover, count: 0}
  - {event: leader_lost, count: 0}
eventually: [leadership_stable]
