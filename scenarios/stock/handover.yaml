# Faults that last, and are answered once a cooldown: one by a member itself, one by whoever leads, and what was done about
# that is handed on from leader to leader.
version: 2
name: stock-handover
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
    vote_ttl: 4800ms
    health_ttl: 9600ms
    poll_interval: 1s
    seal_targets: true
    cooldowns: {safe_mode: 12, cache_purge: 12}
health:
  n1: [{at: 4s, failed_components: 2, failures_1h: 60}]
  n2: [{at: 4s, failed_components: 2, failures_1h: 60}]
  n3: [{at: 4s, failed_components: 2, failures_1h: 60}]
targets:
  modes: {runs: safe_mode, takes: 1s}
fuzz:
  surroundings: true
  length: 100ms..20s
  often: [crash, crash_torn, stop, pause, partition, link, clock_wall, store_flushall, store_crash,
          store_evict, disk_full, disk_error, disk_slow, target, step_down, switchover]
  without: [others]
eventually: [leader_returns, members_listed, leadership_stable, intents_end, faults_answered]
