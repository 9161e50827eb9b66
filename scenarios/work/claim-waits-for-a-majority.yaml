# The followers cannot store the period, and the leader dies with the only copy. Had it told its caller to start, the
# next leader would give the period out again.
version: 2
include: claims.inc.yaml
name: claim-waits-for-a-majority
description: Claims, no job starts before a majority has stored its period
tags: [work, claims]
timeline:
  - {at: 10s, for: 3s, partition: [followers, store]}
  - {at: 10s, work: {id: report, action: muster.claim}, on: leader}
  - {at: 11s, crash: leader}
  - {at: 12s, store: flushall}
  - {at: 25s, work: {id: report, action: muster.claim}, on: all}
expect:
  - {at: 25s, event: target_started, count: 0}
  - {event: target_started, count: 1}
