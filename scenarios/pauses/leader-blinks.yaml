# The leader stands still for four seconds, shorter than its lease. It says that it stalled, renews,
# and goes on leading; nobody else campaigns.
include: ../lease.inc.yaml
name: leader-blinks
description: R13, a short stall costs a renewal, not the leadership
tags: [pause]
duration: 90s
timeline:
  - {at: 30s, for: 4s, pause: leader}
expect:
  - {by: 34100ms, event: stalled}
  - {event: leader_lost, count: 0}
  - {event: leader_elected, count: 1}
eventually: [leader_returns, members_listed, leadership_stable]
