# The store forgets the board again and again, while items are offered, assigned and run. The
# submitters put back what their journals say, and nothing runs a second time.
version: 2
name: store-loses-everything
description: Work, the submitter offers again after store loss
tags: [work, store]
include: [work.inc.yaml]
timeline:
  - {at: 30s, work: {id: a, action: cache_purge}, on: n1, every: 70ms, count: 60}
  - {at: 30s, work: {id: b, action: cache_purge, idempotent: true}, on: n4, every: 90ms, count: 60}
  - {at: 30.4s, store: flushall}
  - {at: 31.13s, store: flushall}
  - {at: 31.871s, store: flushall}
  - {at: 33.007s, store: flushall}
expect:
  - {event: work_ended, of: n1, count: 60}
  - {event: work_ended, of: n4, count: 60}
  - {event: work_alert, count: 0}
  - {target: cache, count: 120}
