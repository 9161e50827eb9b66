# A program that runs where the leader is, and one that is told of each role.
version: 2
name: stock-program
description: what muster fuzz starts from holds without faults
duration: 32s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config:
    lease_ttl: 4s
    heartbeat_every: 800ms
    vote_ttl: 4800ms
    health_ttl: 9600ms
    while_leading: [scheduler]
    restarts: {max: 2, pause: 200ms, reset_after: 1500ms}
    on_change: [announce]
    on_change_timeout: 2s
fuzz:
  surroundings: true
  length: 100ms..20s
  often: [program, program, crash, crash_torn, stop, pause, slow, partition, link, clock_drift,
          store_flushall, store_crash, store_evict, store_lose_reply, disk_slow, step_down,
          switchover]
  without: [others]
  config: {restarts: {reset_after: 100ms..1500ms}}
eventually: [leader_returns, members_listed, leadership_stable]
