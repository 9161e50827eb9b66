# A node is cut off from the store in the middle of its runs, and goes on with them. The leader gives
# the idempotent ones to others, and ends the others as unknown; the targets refuse the lower number,
# and when the node is back nobody waits for its results.
version: 2
name: assignee-cut-off
description: Work, the number of an item fences a former assignee
tags: [work, partition]
include: [work.inc.yaml]
targets: {cache: {takes: 1s}}
timeline:
  - {at: 30s, work: {id: a, action: cache_purge, idempotent: true}, on: n1, every: 50ms, count: 30}
  - {at: 30s, work: {id: b, action: cache_purge}, on: n2, every: 50ms, count: 30}
  - {after: 30s, when: work_started, of: n3, then: 200ms, for: 60s, partition: [[n3], [n1, n2, n4, n5, store]]}
expect:
  - {event: work_ended, of: n1, count: 30}
  - {event: work_ended, of: n2, count: 30}
