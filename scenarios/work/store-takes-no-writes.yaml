# The store answers every write with an error for twenty seconds. Nobody asks it more often than at his
# own pace, and everything ends when it is well again.
version: 2
name: store-takes-no-writes
description: Work, and R10, errors are answered at the own pace
tags: [work, store]
include: [work.inc.yaml]
timeline:
  - {at: 30s, work: {id: a, action: cache_purge}, on: n1, every: 100ms, count: 40}
  - {at: 31s, for: 20s, store: answer, error: MISCONF}
  - {at: 70s, store: forget_scripts}
  - {at: 71s, work: {id: b, action: cache_purge}, on: n1, every: 100ms, count: 10}
expect:
  - {event: work_ended, of: n1, count: 50}
  - {event: store_error, at_most: 800}
  - {event: work_alert, count: 0}
