# The primary dies, a replica is promoted, and for 20 s the name still leads to the dead one. When it
# comes back, it follows: nobody is to stay with it.
include: ../lease.inc.yaml
name: dead-primary-in-dns
description: R10, members ask again, with pauses, until the address leads to a server that lives
tags: [store, failover, crash]
duration: 120s
store: {replicas: 2}
timeline:
  - {at: 30s, for: 30s, store: stale_address}
  - {at: 30s, for: 50s, store: crash}
  - {at: 40s, store: demote}
expect:
  - {by: 41s, after: 40s, leader: none}
  - {by: 70s, after: 60s, leader: any}
  - {event: replica_left, count: 0}
  - {event: reconnect_pause, at_least: 30}
eventually: [leader_returns, members_listed, leadership_stable]
