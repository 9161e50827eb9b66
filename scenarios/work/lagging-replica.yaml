# A replica that lags by half a second becomes the master: the newest assignments and results are
# lost with the old one.
version: 2
name: lagging-replica
description: Work, what the store acknowledged is not what the submitter trusts
tags: [work, store]
include: [work.inc.yaml]
store: {replicas: 1, lag: 500ms}
timeline:
  - {at: 30s, work: {id: a, action: cache_purge}, on: n1, every: 50ms, count: 40}
  - {at: 30s, work: {id: b, action: cache_purge, idempotent: true}, on: n5, every: 50ms, count: 40}
  - {at: 31.2s, store: failover}
expect:
  - {event: work_ended, of: n1, count: 40}
  - {event: work_ended, of: n5, count: 40}
