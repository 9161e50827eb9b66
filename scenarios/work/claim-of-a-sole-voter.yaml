# A sole voter has two copies of the ledger, and may lose either.
version: 2
name: claim-of-a-sole-voter
description: Claims, a sole voter keeps a period without Redis's data, or without its disk
tags: [work, claims]
seeds: 1..5
duration: 70s
assumptions: {durable_voters: false}
cluster:
  nodes: 1
  config: {lease_ttl: 4s, heartbeat_every: 800ms, vote_ttl: 3s, work_items: 8}
timeline:
  - {at: 10s, work: {id: report, action: muster.claim}, on: n1}
  - {at: 15s, for: 2s, crash: n1}
  - {at: 16s, store: flushall}
  - {at: 30s, work: {id: report, action: muster.claim}, on: n1}
  - {at: 40s, for: 2s, crash: n1, disk: lost}
  - {at: 60s, work: {id: report, action: muster.claim}, on: n1}
expect:
  - {event: target_started, count: 1}
  - {during: [30s, 40s], event: work_ended, count: 1}
  - {after: 60s, event: work_ended, count: 1}
