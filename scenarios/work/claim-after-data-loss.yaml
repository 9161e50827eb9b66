# The ledger has the period, so a late caller does not start the job again.
version: 2
include: claims.inc.yaml
name: claim-after-data-loss
description: Claims, a period stays used up when Redis loses everything
tags: [work, claims]
timeline:
  - {at: 10s, work: {id: report, action: muster.claim}, on: n2}
  - {at: 14s, store: flushall}
  - {at: 20s, work: {id: report, action: muster.claim}, on: n3}
expect:
  - {at: 14s, event: target_started, count: 1}
  - {event: target_started, count: 1}
  - {event: work_ended, of: n3, count: 1}
