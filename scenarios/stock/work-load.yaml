# Work items that take a while, and then so many quick ones that no member remembers all that it has run.
version: 1
name: stock-work-load
defends: what muster fuzz starts from holds without faults
duration: 52s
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
targets:
  things: {runs: default, takes: 20ms}
  slow: {runs: circuit_restart, takes: 400ms}
timeline:
  - {at: 5s, work: {id: steady, action: circuit_restart}, on: all, every: 200ms, count: 50}
  - {at: 15s, work: {id: burst, action: cache_purge}, on: all, every: 40ms, count: 160}
fuzz:
  surroundings: true
  length: 8s..25s
  count: 1..8
  faults: [crash, stop, pause, partition, store_flushall]
eventually: [leader_returns, work_ends]
