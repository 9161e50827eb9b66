# A loaded machine: every input of the leader comes 400 ms late for a minute. Renewals are slow but
# in time; nothing is lost and nothing done late.
include: ../lease.inc.yaml
name: late-inputs
description: R6, the lease has room for a slow process
tags: [pause, slow]
duration: 120s
timeline:
  - {at: 30s, for: 60s, slow: leader, by: 400ms}
expect:
  - {event: leader_lost, count: 0}
  - {event: leader_elected, count: 1}
eventually: [leader_returns, members_listed, leadership_stable]
