# A change of voters: one of three leaves, and has its say until it is restarted. An operator pauses meanwhile.
version: 2
name: stock-smaller-electorate
description: what muster fuzz starts from holds without faults
duration: 42s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  voters: 3
  next: [n1, n2]
  config:
    authority: store
    lease_ttl: 4s
    renew_every: 800ms
    renew_deadline: 2600ms
    request_timeout: 250ms
    poll_every: 400ms
    heartbeat_every: 800ms
    vote_ttl: 3200ms
    health_ttl: 6400ms
    poll_interval: 1s
    cooldowns: {safe_mode: 2}
health:
  n1: [{at: 4s, failed_components: 2}]
  n3: [{at: 4s, failed_components: 2}]
targets:
  modes: {runs: safe_mode, takes: 100ms}
timeline:
  - {at: 8s, stop: n1}
  - {at: 9s, restart: n1, electorate: next}
  - {at: 12s, stop: n2}
  - {at: 13s, restart: n2, electorate: next}
  - {at: 16s, pause_recovery: true}
  - {at: 26s, pause_recovery: false}
  - {at: 28s, stop: n3}
  - {at: 29s, restart: n3, electorate: next}
fuzz:
  surroundings: true
  from: 12s
  length: 500ms..12s
  often: [crash, stop, pause, partition, disk_full, disk_slow, store_slow, step_down, switchover]
  without: [others]
eventually: [leader_returns, intents_end]
