# Members that take work items all the time, some of them idempotent; one has failed at first.
version: 2
name: stock-work
description: what muster fuzz starts from holds without faults
duration: 39s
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
store: {persistence: everysec}
health:
  n1: [{at: 3s, system: FAILED, circuit_breaker: HALF_OPEN}, {at: 8s, healthy: true}]
targets:
  things: {runs: default, takes: 500ms}
timeline:
  - {at: 3s, work: {id: once, action: cache_purge}, on: all, every: 1500ms, count: 6}
  - {at: 3s, work: {id: often, action: cache_purge, idempotent: true}, on: all, every: 2s, count: 4}
fuzz:
  surroundings: true
  length: 100ms..20s
  often: [work, work, partition, partition, store_restore, store_restore, disk_error, disk_error,
          crash, crash_torn, stop, pause, link, store_flushall, store_crash, store_dump,
          store_lose_reply, disk_full, switchover]
  without: [others]
eventually: [leader_returns, members_listed, leadership_stable, work_ends]
