# A few faults that last long and cost no lease: a disk that takes no writes, a target out of reach. Members need recovery
# all the time, so a leader that is hit must hand over.
version: 2
name: stock-lasting-faults
description: what muster fuzz starts from holds without faults
duration: 50s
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
    cooldowns: {safe_mode: 5}
    recovery_actions: {safe_mode: {timeout: 1s}}
health:
  n1: [{at: 4s, failed_components: 2}]
  n2: [{at: 4s, failed_components: 2}]
  n3: [{at: 4s, failed_components: 2}]
targets:
  modes: {runs: safe_mode, takes: 200ms}
fuzz:
  surroundings: true
  count: 1..2
  length: 20s..35s
  often: [partition, partition, disk_read_only, disk_read_only, switchover, switchover, disk_error,
          disk_full, target]
  without: [others]
eventually: [leader_returns, members_listed, leadership_stable, intents_end, faults_answered]
