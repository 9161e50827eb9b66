# n2 is told to stop as it grants its claim. It cancels the claim for good, and refuses another one.
version: 2
include: claims.inc.yaml
name: claim-of-a-stopping-member
description: Claims, a claim that is handed back ends, and frees its period
tags: [work, claims]
timeline:
  - {at: 10s, work: {id: report, action: muster.claim}, on: n2}
  - {when: work_granted, stop: n2}
  - {at: 10200ms, work: {id: report, action: muster.claim}, on: n2}
  - {at: 11s, work: {id: report, action: muster.claim}, on: n3}
expect:
  - {event: work_ended, of: n2, count: 1}
  - {event: work_refused, of: n2, count: 1}
  - {event: target_started, of: n3, count: 1}
