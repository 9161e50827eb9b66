# The store is put back to a board that is half a minute old: items on it have ended long ago, others
# stand there as they once were. Journals and numbers are newer, and nothing runs again.
version: 2
name: older-board
description: Work, a number is granted once, whatever the store shows
tags: [work, store]
include: [work.inc.yaml]
targets: {cache: {takes: 1s}}
timeline:
  - {at: 30s, work: {id: a, action: cache_purge}, on: n1, every: 100ms, count: 40}
  - {at: 30s, work: {id: b, action: cache_purge}, on: n2, every: 100ms, count: 40}
  - {at: 31.3s, store: dump}
  - {at: 32.7s, store: restore}
  - {at: 60s, store: restore}
expect:
  - {event: work_ended, of: n1, count: 40}
  - {event: work_ended, of: n2, count: 40}
  - {target: cache, at_most: 80}
