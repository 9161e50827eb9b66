# One member alone is healthy for a while, and runs more items than it remembers. Faults hit the other two. Then all
# submit items that take longer.
version: 2
name: stock-work-load
description: what muster fuzz starts from holds without faults
duration: 36s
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
    work_items: 64
    work_timeout: 1s
health:
  n1: [{at: 7s, system: FAILED, circuit_breaker: HALF_OPEN}, {at: 15s, healthy: true}]
  n2: [{at: 7s, system: FAILED, circuit_breaker: HALF_OPEN}, {at: 15s, healthy: true}]
targets:
  things: {runs: default, takes: 20ms}
  slow: {runs: circuit_restart, takes: 400ms}
timeline:
  - {at: 9s, work: {id: burst, action: cache_purge}, on: n3, every: 35ms, count: 140}
  - {at: 15s, work: {id: steady, action: circuit_restart}, on: all, every: 200ms, count: 4}
fuzz:
  surroundings: true
  length: 4s..12s
  count: 1..8
  nodes: [n1, n2]
  often: [pause, pause, store_flushall, store_flushall, crash, stop, partition, switchover]
  without: [others]
eventually: [leader_returns, work_ends]
