# A limitation: Redis loses the id of a period, so a late caller starts the job again.
version: 2
include: claims.inc.yaml
name: claim-after-data-loss
description: Claims, only Redis remembers that a period is used up
tags: [work, claims]
timeline:
  - {at: 10s, work: {id: report, action: muster.claim}, on: n2}
  - {at: 12s, store: flushall}
  - {at: 20s, work: {id: report, action: muster.claim}, on: n3}
expect:
  - {event: target_started, count: 2}
