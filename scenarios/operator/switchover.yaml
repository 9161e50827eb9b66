# An operator names a successor. The leader releases with a tombstone that says who is to follow;
# that one campaigns without jitter, the others hold back. There is a leader again in less than one
# renew_every, and it is the named one, every time; and back again.
include: ../lease.inc.yaml
name: switchover
description: R12, a planned handover takes less than one renew_every, and the named voter follows
tags: [operator, lease]
duration: 90s
timeline:
  - {at: 28s, for: 1ms, pause: leader, as: old}
  - {at: 29s, for: 1ms, pause: followers, as: heir}
  - {at: 30s, switchover: heir}
  - {at: 50s, switchover: old}
expect:
  - {event: handover, count: 2}
  - {event: handover_refused, count: 0}
  - {by: 33s, after: 30s, leader: heir}
  - {during: [33s, 49900ms], leader: heir}
  - {by: 53s, after: 50s, leader: old}
  - {during: [53s, 90s], leader: old}
  - {event: acquired, count: 3}
eventually: [leader_returns, members_listed, leadership_stable]
