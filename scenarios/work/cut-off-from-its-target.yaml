# Two nodes reach the store but not the target, and die. Their effects arrive when the items have
# been run by others; the number tells the target that they are of yesterday.
version: 2
name: cut-off-from-its-target
description: Work, targets check the number of an item
tags: [work, partition]
include: [work.inc.yaml]
timeline:
  - {at: 30s, work: {id: a, action: cache_purge, idempotent: true}, on: n1, every: 50ms, count: 40}
  - {at: 30s, for: 90s, partition: [[n3, n4], [cache]]}
  - {at: 33s, crash: [n3, n4]}
expect:
  - {event: work_ended, of: n1, count: 40}
  - {event: target_refused, at_least: 1}
