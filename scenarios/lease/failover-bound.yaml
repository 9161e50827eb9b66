# The leader dies and stays dead. The voters wait a full lease_ttl after their last echo, then one
# of them is elected; the bound is lease_ttl + 2 x renew_every, 21 s with the defaults.
include: ../lease.inc.yaml
name: failover-bound
description: R5 and R12, a dead leader is replaced within lease_ttl + 2 x renew_every
tags: [lease, crash]
duration: 90s
timeline:
  - {at: 30s, crash: leader, as: old}
expect:
  - {by: 30s, leader: any}
  - {at: 40s, leader: none}
  - {by: 51500ms, after: 30s, leader: {not: old}}
  - {event: leader_elected, count: 2}
eventually: [leader_returns, members_listed, leadership_stable]
