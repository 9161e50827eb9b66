# Only the disks of the voters know the period. The next period of the job is free.
version: 2
include: claims.inc.yaml
name: claim-outlives-everybody
description: Claims, a period stays used up when all members and Redis lose power
tags: [work, claims]
timeline:
  - {at: 10s, work: {id: "report:e10:7", action: muster.claim}, on: all}
  - {at: 15s, for: 2s, crash: all}
  - {at: 16s, store: flushall}
  - {at: 28s, work: {id: "report:e10:7", action: muster.claim}, on: all}
  - {at: 38s, work: {id: "report:e10:8", action: muster.claim}, on: all}
expect:
  - {at: 15s, event: target_started, count: 1}
  - {at: 38s, event: target_started, count: 1}
  - {event: target_started, count: 2}
