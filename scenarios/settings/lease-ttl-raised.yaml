# An operator raises lease_ttl from 15s to 30s by a rolling restart. While members differ, the one with
# the long lease leads, stands still for longer than the others' lease_ttl, and Redis loses its record:
# only what the voters know of its lease keeps a second leader away.
include: ../lease.inc.yaml
name: lease-ttl-raised
description: R5, a voter waits for as long as the lease lasts that it backs, whatever its own lease_ttl
tags: [settings, pause, store]
seeds: 1..50
duration: 300s
cluster: {configs: {longer: {lease_ttl: 30s}}}
timeline:
  - {at: 50s, stop: n1, for: 1s}
  - {at: 60s, stop: n1}
  - {at: 61s, restart: n1, config: longer}
  - {at: 100s, switchover: n1, optional: true}
  - {at: 110s, pause: leader, for: 28s}
  - {at: 111s, store: evict, key: leader}
  - {at: 160s, stop: n2}
  - {at: 161s, restart: n2, config: longer}
  - {at: 210s, stop: n3}
  - {at: 211s, restart: n3, config: longer}
  - {at: 250s, crash: leader, as: last}
expect:
  - {by: 290s, after: 251s, leader: {not: last}}
eventually: [leader_returns]
