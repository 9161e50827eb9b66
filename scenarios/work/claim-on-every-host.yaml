# Every host calls in each of three periods. Then only n3 calls, whose health has long failed.
version: 2
include: claims.inc.yaml
name: claim-on-every-host
description: Claims, one caller starts in each period, whatever the health of its member
tags: [work, claims]
health: {n3: [{at: 1s, system: FAILED, circuit_breaker: HALF_OPEN}]}
timeline:
  - {at: 10s, work: {id: report, action: muster.claim}, on: all, every: 5s, count: 3}
  - {at: 25s, work: {id: report, action: muster.claim}, on: n3}
expect:
  - {at: 24s, event: target_started, count: 3}
  - {event: target_started, count: 4}
  - {event: work_ended, count: 10}
