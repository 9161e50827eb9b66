# The limit of `authority: store`: the only copy of the period is on the disk of a dead leader.
version: 2
include: claims.inc.yaml
name: claim-unknown-to-a-store-leader
description: "Claims, under `authority: store` a successor that could not learn the ledger repeats a job"
tags: [work, claims]
cluster: {nodes: 2, config: {authority: store}}
timeline:
  - {at: 9s, for: 6s, partition: [followers, store]}
  - {at: 10s, work: {id: report, action: muster.claim}, on: leader}
  - {at: 13s, crash: leader}
  - {at: 14s, store: flushall}
  - {at: 30s, work: {id: report, action: muster.claim}, on: leader}
expect:
  - {event: target_started, count: 2}
