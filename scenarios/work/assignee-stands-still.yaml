# A node stands still for a minute with items in its hands. When it goes on it begins nothing from
# what it read before, and what it had begun is another's by now.
version: 2
name: assignee-stands-still
description: Work, and R13, after a stall nothing is begun on old grounds
tags: [work, pause]
include: [work.inc.yaml]
timeline:
  - {at: 30s, work: {id: a, action: cache_purge, idempotent: true}, on: n1, every: 20ms, count: 60}
  - {at: 30s, work: {id: b, action: cache_purge}, on: n2, every: 20ms, count: 60}
  - {after: 30.3s, when: work_started, of: n3, for: 60s, pause: n3}
expect:
  - {event: work_ended, of: n1, count: 60}
  - {event: work_ended, of: n2, count: 60}
