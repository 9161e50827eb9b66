# A process that is its own cluster: no Redis, and its disk alone keeps epochs, cooldowns and work items. It leads again
# at once after a restart or a pause, while its program may still be stopping.
version: 2
name: stock-lone-member
description: what muster fuzz starts from holds without faults
duration: 60s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: 1
  config:
    coordinator: {type: local}
    lease_ttl: 4s
    poll_interval: 1s
    seal_targets: true
    cooldowns: {safe_mode: 12, cache_purge: 12}
    work_items: 8
    work_timeout: 2s
    while_leading: [scheduler]
    restarts: {max: 2, pause: 200ms, reset_after: 500ms}
health:
  n1: [{at: 4s, failed_components: 2, failures_1h: 60}, {at: 25s, healthy: true}, {at: 33s, failed_components: 2}]
targets:
  modes: {runs: safe_mode, takes: 1s}
timeline:
  - {at: 3s, work: {id: once, action: cache_purge}, on: n1, every: 3s, count: 10}
fuzz:
  surroundings: true
  often: [program, crash, crash_torn, stop, pause, slow, clock_wall, health, target, trigger,
          disk_full, disk_error, disk_slow, step_down, pause_recovery]
  without: [others]
eventually: [leader_returns, intents_end, faults_answered, work_ends]
