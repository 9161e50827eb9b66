# A failover to a replica that is a few milliseconds behind. The connections break, the clients
# come to the new master, and the record is there: nothing changes.
include: ../lease.inc.yaml
name: failover-quick
description: R11, a failover that loses nothing costs no leadership
tags: [store, failover]
duration: 120s
store: {replicas: 2, lag: 2ms}
timeline:
  - {after: 30s, when: lease_extended, then: 500ms, store: failover}
  - {at: 60s, store: rejoin}
  - {after: 70s, when: lease_extended, then: 500ms, store: failover, replica: 2}
expect:
  - {event: leader_lost, count: 0}
  - {event: leader_elected, count: 1}
eventually: [leader_returns, members_listed, leadership_stable]
