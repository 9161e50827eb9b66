version: 2
include: claims.inc.yaml
name: claim-without-a-ledger
description: "Claims, with `hold_history: false` every caller is told that its job cannot start"
tags: [work, claims]
cluster: {config: {hold_history: false}}
timeline:
  - {at: 10s, work: {id: report, action: muster.claim}, on: all}
expect:
  - {event: target_started, count: 0}
  - {event: work_refused, count: 3}
