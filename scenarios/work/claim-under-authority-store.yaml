# Redis alone elects the leader here, so after data loss the next one may lack the period. No caller is told to start.
version: 2
include: claims.inc.yaml
name: claim-under-authority-store
description: "Claims, several voters with `authority: store` refuse them"
tags: [work, claims]
cluster: {nodes: 2, config: {authority: store}}
timeline:
  - {at: 10s, work: {id: report, action: muster.claim}, on: leader}
  - {at: 10s, for: 5s, partition: [followers, store]}
  - {at: 13s, crash: leader}
  - {at: 14s, store: flushall}
  - {at: 30s, work: {id: report, action: muster.claim}, on: all}
expect:
  - {event: target_started, count: 0}
  - {event: work_refused, count: 2}
