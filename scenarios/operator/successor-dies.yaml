# The named successor dies right after the leader has released: the others hold back for a
# confirm_timeout, not for ever.
include: ../lease.inc.yaml
name: successor-dies
description: R12, the others hold back for a named successor for a confirm_timeout only
tags: [operator, lease, crash]
duration: 90s
timeline:
  - {at: 29s, for: 1ms, pause: followers, as: heir}
  - {at: 30s, switchover: heir}
  - {when: released, crash: heir, for: 30s}
expect:
  - {by: 45s, after: 36s, leader: {not: heir}}
  - {during: [31s, 36s], leader: none}
eventually: [leader_returns, leadership_stable]
