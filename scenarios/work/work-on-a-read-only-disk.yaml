# The submitter's disk is read-only: what it cannot journal it does not accept. Later its syncs fail while
# items run: no run is granted, and no end said, before the disk is well again.
version: 2
name: work-on-a-read-only-disk
description: Work, what is not journaled is neither accepted, granted nor ended
tags: [work, disk]
include: [work.inc.yaml]
timeline:
  - {at: 30s, for: 5s, disk: read_only, of: n2}
  - {at: 31s, work: {id: a, action: cache_purge}, on: n2, every: 100ms, count: 10}
  - {at: 40s, work: {id: b, action: cache_purge}, on: n2, every: 50ms, count: 40}
  - {at: 41s, for: 5s, disk: error, of: n2}
expect:
  - {at: 35s, event: work_refused, of: n2, count: 9} # the first may be on the disk: not before it is void
  - {at: 40s, event: work_refused, of: n2, count: 10}
  - {during: [41.2s, 46s], event: work_granted, count: 0}
