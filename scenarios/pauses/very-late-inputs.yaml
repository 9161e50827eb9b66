# Every input of every node comes three seconds late: later than any request may take. Nobody can
# renew in time, so nobody leads for long; afterwards the cluster recovers without help.
include: ../lease.inc.yaml
name: very-late-inputs
description: R11 and R13, who is too slow to know does not lead
tags: [pause, slow]
duration: 150s
timeline:
  - {at: 30s, for: 60s, slow: all, by: 3s}
expect:
  - {by: 50s, event: leader_lost}
  - {by: 112s, after: 91s, leader: any}
eventually: [leader_returns, members_listed, leadership_stable]
