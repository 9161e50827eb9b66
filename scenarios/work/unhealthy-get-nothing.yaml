# Two nodes have failed, by their health; then all of them have. Nobody who has failed gets an item,
# and what is offered meanwhile waits for a node that is well.
version: 2
name: unhealthy-get-nothing
description: Work, only a live, healthy node gets an item
tags: [work, health]
include: [work.inc.yaml]
health:
  n2: [{at: 5s, system: FAILED, circuit_breaker: OPEN, failed_components: 1}]
  n3: [{at: 5s, system: FAILED, circuit_breaker: OPEN, failed_components: 1}]
timeline:
  - {at: 30s, work: {id: a, action: cache_purge}, on: n2, every: 100ms, count: 50}
  - at: 40s
    health:
      n1: {system: FAILED, circuit_breaker: OPEN}
      n4: {system: FAILED, circuit_breaker: OPEN}
      n5: {system: FAILED, circuit_breaker: OPEN}
  - {at: 60s, work: {id: b, action: cache_purge}, on: n1, every: 100ms, count: 10}
  - {at: 80s, health: {n4: {healthy: true}}}
expect:
  - {event: work_started, of: n2, count: 0}
  - {event: work_started, of: n3, count: 0}
  - {during: [55s, 80s], event: work_started, count: 0}
  - {event: work_ended, of: n2, count: 50}
  - {event: work_ended, of: n1, count: 10}
