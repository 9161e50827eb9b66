# From 30 s on every command waits twelve seconds in the store, longer than any request does. No
# renewal is answered in time: the leader steps down at renew_deadline, before its record can end.
# When the store is quick again, what still lies in its buffers must not make anybody lead twice.
include: ../lease.inc.yaml
name: slow-store
description: R11, a leader that cannot renew steps down at renew_deadline
tags: [lease, store]
duration: 120s
timeline:
  - {at: 30s, for: 30s, store: slow, latency: 12s}
expect:
  - {by: 30s, leader: any}
  - {by: 41s, after: 30s, leader: none}
  - {event: leader_lost, at_least: 1}
  - {by: 120s, after: 72s, leader: any}
eventually: [leader_returns, members_listed]
