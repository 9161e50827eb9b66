# A cluster on the origin's wire elects by its lock. The leader dies and keeps the lock until its TTL
# of 30 s has passed since the last renewal; whoever looks next takes it.
include: astra.inc.yaml
name: astra-failover
description: the origin's lock elects one leader, and another within its TTL and two looks at it
duration: 160s
health: {n2: [{at: 10s, circuit_breaker: OPEN}]}
timeline:
  - {at: 40s, crash: leader, as: old}
  - {at: 100s, restart: old}
expect:
  - {by: 4s, leader: any}
  - {event: wire_astra, at_least: 4}
  - {by: 76s, after: 41s, leader: {not: old}}
  - {during: [80s, 160s], leader: {not: old}}
always: [one_valid_lease, one_leader_per_epoch, decided_with_quorum]
eventually: [leader_returns, members_listed]
