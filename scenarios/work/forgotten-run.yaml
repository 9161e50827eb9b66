# A submitter dies with items that were just run, and the store forgets their results. Until it is back
# everybody has run hundreds of others, and there is a new leader, whose epoch the target knows. What
# the submitter puts back was perhaps run, and nobody remembers: it is not run again.
version: 2
name: forgotten-run
description: Work, who has forgotten whether he ran an item does not run it
tags: [work, crash, store]
include: [work.inc.yaml]
timeline:
  - {at: 30s, work: {id: a, action: cache_purge}, on: n1, every: 10ms, count: 30}
  - {at: 30.35s, crash: n1}
  - {at: 31s, store: flushall}
  - {at: 32s, work: {id: b, action: cache_purge}, on: n2, every: 40ms, count: 800}
  - {at: 66s, crash: leader, as: old}
  - {at: 100s, work: {id: c, action: cache_purge}, on: n3, every: 20ms, count: 40, optional: true}
  - {at: 100s, work: {id: d, action: cache_purge}, on: n4, every: 20ms, count: 40, optional: true}
  - {at: 120s, restart: n1}
  - {at: 120s, restart: old, optional: true}
expect:
  - {event: work_alert, of: n1, at_least: 1}
