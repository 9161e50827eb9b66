# The follower has copied the ledger, so it knows the period without Redis and without the leader.
version: 2
include: claims.inc.yaml
name: claim-outlives-a-store-leader
description: "Claims, under `authority: store` a successor repeats no job that it has learned of"
tags: [work, claims]
cluster: {nodes: 2, config: {authority: store}}
timeline:
  - {at: 10s, work: {id: report, action: muster.claim}, on: leader}
  - {at: 15s, crash: leader}
  - {at: 16s, store: flushall}
  - {at: 30s, work: {id: report, action: muster.claim}, on: leader}
expect:
  - {event: target_started, count: 1}
  - {event: work_ended, count: 2}
  - {event: work_refused, count: 0}
