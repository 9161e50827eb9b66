# One voter crashes every seven seconds and is back after one. It never is up for a lease, so it
# never promises; it echoes no new lease either. The other two do not need it.
include: ../lease.inc.yaml
name: crash-loop
description: R5, a voter that restarts all the time does no harm
tags: [voter, crash, flapping]
duration: 150s
timeline:
  - {at: 30s, for: 1s, crash: n1}
  - {at: 37s, for: 1s, crash: n1}
  - {at: 44s, for: 1s, crash: n1}
  - {at: 51s, for: 1s, crash: n1}
  - {at: 58s, for: 1s, crash: n1}
  - {at: 65s, for: 1s, crash: n1}
  - {at: 72s, for: 1s, crash: n1}
  - {at: 79s, for: 1s, crash: n1}
expect:
  - {by: 52s, after: 46s, leader: {not: n1}}
  - {during: [52s, 150s], leader: {not: n1}}
eventually: [leader_returns, members_listed, leadership_stable]
