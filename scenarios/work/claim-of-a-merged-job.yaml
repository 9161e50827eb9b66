version: 2
include: claims.inc.yaml
name: claim-of-a-merged-job
description: "Claims, jobs that were merged to make room do not start again, even when the ledger could give them a place"
tags: [work, claims]
seeds: 1..3
duration: 45s
cluster: {config: {work_items: 32}}
timeline:
  - {at: 10s, work: {id: migrate, action: muster.claim, period: 100d}, on: n1, every: 100ms, count: 100}
  - {at: 22s, work: {id: daily, action: muster.claim, period: 1d}, on: n1, every: 100ms, count: 50}
  - {at: 30s, work: {id: hourly, action: muster.claim, period: 1h}, on: n1}
  - {at: 35s, work: {id: migrate, action: muster.claim, period: 100d}, on: n2, every: 100ms, count: 5}
expect:
  - {event: target_started, by: 35s, count: 151}
  - {event: target_started, after: 35s, count: 0}
always: [claim_once]
