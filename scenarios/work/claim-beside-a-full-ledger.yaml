version: 2
include: claims.inc.yaml
name: claim-beside-a-full-ledger
description: "Claims, one-off jobs fill the ledger: a daily job still starts, and under the next leader none starts again"
tags: [work, claims]
seeds: 1..5
duration: 70s
cluster: {config: {work_items: 32}}
timeline:
  - {at: 10s, work: {id: migrate, action: muster.claim, period: 100d}, on: n1, every: 100ms, count: 102}
  - {at: 25s, work: {id: bill, action: muster.claim, period: 1d}, on: all}
  - {at: 30s, crash: leader, for: 1s}
  - {at: 45s, work: {id: migrate, action: muster.claim, period: 100d}, on: n2, every: 100ms, count: 102}
  - {at: 60s, work: {id: report, action: muster.claim, period: 7d}, on: all}
expect:
  - {event: target_started, by: 25s, count: 100}
  - {event: target_started, after: 25s, by: 30s, count: 1}
  - {event: target_started, after: 30s, by: 60s, count: 0}
  - {event: target_started, after: 60s, count: 1}
always: [claim_once, claim_has_room]
