# The system of n2 has failed, but its breaker is closed and its retries are stable. Those two must not outweigh it.
version: 2
name: failed-system-gets-nothing
description: Work, a member whose system is FAILED gets no item, whatever the rest of its health says
tags: [work, health]
include: [work.inc.yaml]
health: {n2: [{at: 5s, system: FAILED}]}
timeline:
  - {at: 30s, work: {id: a, action: cache_purge}, on: n2, every: 100ms, count: 40}
expect:
  - {event: work_started, of: n2, count: 0}
  - {event: work_ended, of: n2, count: 40}
