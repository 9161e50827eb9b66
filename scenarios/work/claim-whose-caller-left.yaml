# Before there is a leader, the caller on n1 times out and that on n2 loses its daemon. The caller on n3 waits behind
# their claims, and starts the job.
version: 2
include: claims.inc.yaml
name: claim-whose-caller-left
description: Claims, a period stays free until a caller is told to start
tags: [work, claims]
timeline:
  - {at: 1s, work: {id: report, action: muster.claim, wait: 1s}, on: n1}
  - {at: 2s, work: {id: report, action: muster.claim}, on: n2}
  - {at: 3s, for: 100ms, crash: n2}
  - {at: 3500ms, work: {id: report, action: muster.claim}, on: n3}
expect:
  - {event: target_started, of: n3, count: 1}
  - {event: target_started, count: 1}
