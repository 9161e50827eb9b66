# The disk returns with an older ledger, which must not replace the newer one in Redis.
version: 2
name: claim-after-a-restored-disk
description: Claims, a sole voter keeps a period that its restored disk lacks
tags: [work, claims]
seeds: 1..5
duration: 60s
assumptions: {durable_voters: false}
cluster:
  nodes: 1
  config: {lease_ttl: 4s, heartbeat_every: 800ms, vote_ttl: 3s, work_items: 8}
timeline:
  - {at: 10s, work: {id: backup, action: muster.claim}, on: n1}
  - {at: 15s, disk: dump, on: n1}
  - {at: 20s, work: {id: report, action: muster.claim}, on: n1}
  - {at: 30s, for: 2s, crash: n1}
  - {at: 31s, disk: restore, on: n1}
  - {at: 50s, work: {id: report, action: muster.claim}, on: n1}
expect:
  - {event: target_started, count: 2}
  - {after: 50s, event: work_ended, count: 1}
