# An operator at work where the store says who leads: any voter may lead next, whoever is with it.
version: 2
name: stock-trusted-operator
description: what muster fuzz starts from holds without faults
duration: 36s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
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
  n2: [{at: 4s, failed_components: 2}]
targets:
  modes: {runs: safe_mode, takes: 100ms}
timeline:
  - {at: 8s, pause_recovery: true}
  - {at: 12s, pause_recovery: false}
  - {at: 19s, pause_recovery: true}
  - {at: 23s, pause_recovery: false}
fuzz:
  surroundings: true
  length: 500ms..20s
  often: [disk_read_only, disk_read_only, stop, stop, switchover, switchover, trigger, trigger,
          crash, pause, partition, disk_full, disk_slow, store_slow, step_down]
  without: [others]
eventually: [leader_returns, intents_end, faults_answered]
