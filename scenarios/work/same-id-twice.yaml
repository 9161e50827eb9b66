# Two nodes accept an item with one id. One of them is run; the other is never, and its terminal record
# says so.
version: 2
name: same-id-twice
description: Work, an id on the board is one item
tags: [work]
include: [work.inc.yaml]
targets: {cache: {takes: 3s}}
timeline:
  - {at: 30s, work: {id: a, action: cache_purge}, on: n1}
  - {at: 30.5s, work: {id: a, action: cache_purge}, on: n2}
  - {at: 31s, work: {id: a, action: cache_purge}, on: n1}
expect:
  - {event: work_accepted, count: 2}
  - {event: work_refused, of: n1, count: 1}
  - {event: work_ended, count: 2}
  - {target: cache, count: 1}
