# Disks get lost, and with them the journals of work items. One member alone is healthy, so it soon has run more items than
# it remembers.
version: 2
name: stock-lost-journal
description: what muster fuzz starts from holds without faults
duration: 60s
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
    health_ttl: 6400ms
    work_items: 32
    work_timeout: 1s
assumptions: {durable_voters: false}
health:
  n1: [{at: 0s, system: FAILED, circuit_breaker: HALF_OPEN}]
  n2: [{at: 0s, system: FAILED, circuit_breaker: HALF_OPEN}]
targets:
  things: {runs: default, takes: 20ms}
timeline:
  - {at: 6s, work: {id: burst, action: cache_purge}, on: n1, every: 60ms, count: 160}
  - {at: 18s, work: {id: later, action: cache_purge}, on: n1, every: 3s, count: 11}
fuzz:
  surroundings: true
  count: 1..3
  length: 100ms..5s
  often: [crash_lost, crash_lost, crash, disk_dump, disk_restore, step_down]
  without: [others]
eventually: [leader_returns, work_ends]
