# The leader decides from its ledger, and needs no other voter for that.
version: 2
include: claims.inc.yaml
name: claim-under-authority-store
description: "Claims, one of two voters with `authority: store` starts jobs alone, and repeats none after data loss"
tags: [work, claims]
cluster: {nodes: 2, config: {authority: store}}
timeline:
  - {at: 10s, work: {id: report, action: muster.claim}, on: all}
  - {at: 14s, crash: followers}
  - {at: 20s, work: {id: backup, action: muster.claim}, on: leader}
  - {at: 24s, store: flushall}
  - {at: 34s, work: {id: report, action: muster.claim}, on: leader}
  - {at: 34s, work: {id: backup, action: muster.claim}, on: leader}
expect:
  - {at: 14s, event: target_started, count: 1}
  - {at: 24s, event: target_started, count: 2}
  - {event: target_started, count: 2}
  - {event: work_ended, count: 5}
  - {event: work_refused, count: 0}
