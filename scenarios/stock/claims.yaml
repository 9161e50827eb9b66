# Cron jobs: callers on all members at once, callers that leave, and late ones. One member has failed.
version: 2
name: stock-claims
description: what muster fuzz starts from holds without faults
duration: 50s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config:
    lease_ttl: 4s
    renew_every: 800ms
    renew_deadline: 2600ms
    request_timeout: 250ms
    poll_every: 400ms
    heartbeat_every: 800ms
    vote_ttl: 3200ms
    health_ttl: 9600ms
    work_items: 16
    work_timeout: 1s
store: {persistence: everysec, replicas: 1}
health:
  n1: [{at: 3s, system: FAILED, circuit_breaker: HALF_OPEN}]
timeline:
  - {at: 3s, work: {id: together, action: muster.claim}, on: all, every: 4s, count: 5}
  - {at: 5s, work: {id: left, action: muster.claim, wait: 1ms}, on: any, every: 4s, count: 5}
  - {at: 5010ms, work: {id: left, action: muster.claim, wait: 2s}, on: any, every: 4s, count: 5}
  - {at: 11s, work: {id: left, action: muster.claim}, on: all, every: 4s, count: 5}
fuzz:
  surroundings: true
  length: 100ms..20s
  often: [work, crash, pause, partition]
eventually: [leader_returns, members_listed, leadership_stable, work_ends]
