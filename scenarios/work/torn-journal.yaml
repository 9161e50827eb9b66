# The submitter's disk tears what was being written when it died. The version before still stands in
# the other half of the slot, and nothing was done yet about the torn one.
version: 2
name: torn-journal
description: Work, a torn line of the journal costs only itself
tags: [work, crash, disk]
include: [work.inc.yaml]
disk: {sync: 20ms..60ms}
timeline:
  - {at: 30s, work: {id: a, action: cache_purge}, on: n2, every: 10ms, count: 40, optional: true}
  - {at: 30.107s, crash: n2, disk: torn, for: 1s}
  - {at: 32s, work: {id: b, action: cache_purge}, on: n2, every: 10ms, count: 40, optional: true}
  - {at: 32.223s, crash: n2, disk: torn, for: 1s}
  - {at: 34s, work: {id: c, action: cache_purge, idempotent: true}, on: n2, every: 10ms, count: 40, optional: true}
  - {at: 34.339s, crash: n2, disk: torn, for: 1s}
