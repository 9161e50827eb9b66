# The submitter cannot reach the store when it accepts items, and for half a minute after. Accepted is
# accepted: they are offered when the store is back.
version: 2
name: submitter-cut-off
description: Work, accepted means journaled, whatever the store says
tags: [work, partition]
include: [work.inc.yaml]
timeline:
  - {at: 30s, for: 30s, partition: [[n2], [n1, n3, n4, n5, store]]}
  - {at: 31s, work: {id: a, action: cache_purge}, on: n2, every: 100ms, count: 64}
  - {at: 50s, work: {id: toomany, action: cache_purge}, on: n2}
expect:
  - {during: [31s, 59s], event: work_started, count: 0}
  - {event: work_refused, of: n2, count: 1}
  - {event: work_ended, of: n2, count: 64}
  - {target: cache, count: 64}
