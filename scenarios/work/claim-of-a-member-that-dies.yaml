# Redis may have lost a grant, so the leader cannot free the period. The rival learns that its result is unknown.
version: 2
include: claims.inc.yaml
name: claim-of-a-member-that-dies
description: Claims, a member that dies with a reserved period does not make its rivals report a run
tags: [work, claims]
timeline:
  - {at: 10s, work: {id: report, action: muster.claim}, on: n2}
  - {when: ledger_durable, crash: n2}
  - {at: 11s, work: {id: report, action: muster.claim}, on: n3}
expect:
  - {event: target_started, count: 0}
  - {event: work_alert, of: n3, count: 1}
