# A voter is replaced, and the others start with the next electorate one after the other. One was away when the leader acted.
version: 2
name: stock-replaced-voter
description: what muster fuzz starts from holds without faults
duration: 58s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: 4
  voters: 3
  next: [n1, n2, n4]
  config:
    lease_ttl: 6s
    renew_every: 1200ms
    renew_deadline: 4s
    request_timeout: 400ms
    poll_every: 600ms
    heartbeat_every: 1200ms
    vote_ttl: 8s
    health_ttl: 16s
    poll_interval: 1200ms
    cooldowns: {safe_mode: 60s}
health:
  n1: [{at: 26s, failed_components: 2}]
  n2: [{at: 26s, failed_components: 2}]
  n4: [{at: 26s, failed_components: 2}]
targets:
  modes: {runs: safe_mode, takes: 100ms}
timeline:
  - {at: 2s, stop: n4}
  - {at: 3s, restart: n4, electorate: next}
  - {at: 10s, voter_init: n4, floor: 100, optional: true}
  - {at: 18s, switchover: n1, optional: true}
  - {at: 25s, stop: n2}
  - {at: 32s, restart: n2, electorate: next}
  - {at: 34s, stop: n3}
  - {at: 35s, restart: n3, electorate: next}
fuzz:
  surroundings: true
  from: 35s
  until: 42s
  count: 2..8
  length: 1ms..6s
  often: [store_evict, store_evict, store_flushall, store_flushall, crash, partition, pause]
  without: [others]
eventually: [leader_returns]
