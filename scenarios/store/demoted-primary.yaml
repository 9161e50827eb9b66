# A failover as operators do it: a replica is promoted, and the old primary follows it. It lives on,
# read-only, and cuts no connection; the address leads to the new one. Each member learns it from the
# first write that is refused, connects anew, and leads or follows as before.
include: ../lease.inc.yaml
name: demoted-primary
description: R10, members leave a primary that has become a read-only replica
tags: [store, failover]
duration: 120s
store: {replicas: 1}
timeline:
  - {after: 30s, when: lease_extended, then: 500ms, store: demote}
  - {at: 60s, store: demote}
expect:
  - {by: 40s, after: 30s, event: replica_left, count: 3}
  - {event: replica_left, count: 6}
  - {event: leader_lost, count: 0}
  - {event: leader_elected, count: 1}
eventually: [leader_returns, members_listed, leadership_stable]
