# Three hundred items, and one node of five is degraded. Rendezvous hashing gives it less than its
# equal share, and every other node some.
version: 2
name: spread-by-weight
description: Work, items are spread over live nodes by their health
tags: [work]
include: [work.inc.yaml]
health: {n5: [{at: 1s, system: DEGRADED, circuit_breaker: HALF_OPEN}]}
timeline:
  - {at: 30s, work: {id: w, action: cache_purge, idempotent: true}, on: any, every: 100ms, count: 300}
expect:
  - {event: work_ended, count: 300}
  - {target: cache, count: 300}
  - {event: work_started, of: n1, at_least: 40}
  - {event: work_started, of: n2, at_least: 40}
  - {event: work_started, of: n3, at_least: 40}
  - {event: work_started, of: n4, at_least: 40}
  - {event: work_started, of: n5, at_least: 10}
  - {event: work_started, of: n5, at_most: 58}
