# Whoever has accepted items dies and comes back: once just after it has accepted one, once just
# after it has granted a run. Its journal knows them all.
version: 2
name: submitter-restarts
description: Work, accepted means journaled
tags: [work, crash]
include: [work.inc.yaml]
timeline:
  - {at: 30s, work: {id: a, action: cache_purge}, on: n2, every: 100ms, count: 10}
  - {at: 31s, work: {id: z, action: cache_purge}, on: n2}
  - {after: 31s, when: work_accepted, of: n2, crash: n2}
  - {at: 33s, restart: n2}
  - {at: 40s, work: {id: b, action: cache_purge, idempotent: true}, on: n2, every: 20ms, count: 10}
  - {after: 40s, when: work_granted, of: n2, crash: n2, for: 5s}
expect:
  - {event: work_ended, of: n2, at_least: 12}
