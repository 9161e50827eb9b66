# An operator at work: recovery is paused and resumed, leaders are asked to go, while faults last.
version: 2
name: stock-operator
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
    vote_ttl: 4800ms
    health_ttl: 9600ms
    poll_interval: 1s
    cooldowns: {safe_mode: 2, cache_purge: 1}
health:
  n1: [{at: 4s, failed_components: 2, failures_1h: 60}]
  n2: [{at: 4s, failed_components: 2, failures_1h: 60}]
  n3: [{at: 4s, failed_components: 2, failures_1h: 60}]
targets:
  modes: {runs: safe_mode, takes: 100ms}
timeline:
  - {at: 6s, pause_recovery: true}
  - {at: 10s, pause_recovery: false}
  - {at: 11s, pause_recovery: true}
  - {at: 15s, pause_recovery: false}
  - {at: 16s, switchover: followers}
  - {at: 18s, pause_recovery: true}
  - {at: 22s, pause_recovery: false}
fuzz:
  surroundings: true
  length: 500ms..20s
  count: 1..12
  often: [switchover, switchover, pause_recovery, pause_recovery, trigger, trigger, crash,
          crash_torn, stop, pause, slow, partition, link, reset, store_flushall, store_crash,
          store_slow, store_evict, disk_full, disk_error, disk_slow, step_down]
  without: [others]
eventually: [leader_returns, intents_end, faults_answered]
