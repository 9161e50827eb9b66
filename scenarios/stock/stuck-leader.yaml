# A fault that lasts, and leaders that cannot answer it: their disks take no writes, or they do not reach a target.
# Only n1 reaches the radio, and its disk is read-only for part of the time.
version: 2
name: stock-stuck-leader
description: what muster fuzz starts from holds without faults
duration: 44s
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
    poll_interval: 1s
    cooldowns: {safe_mode: 2s}
    recovery_actions: {safe_mode: {timeout: 2s}, restart_radio: {}}
health:
  n1: [{at: 4s, failed_components: 2}]
targets:
  modes: {runs: safe_mode, takes: 200ms}
  radio: {runs: restart_radio}
timeline:
  - {at: 1s, for: 30s, partition: [[n2, n3], [radio]]}
  - {at: 17s, for: 14s, disk: read_only, of: n1}
fuzz:
  surroundings: true
  length: 4s..30s
  often: [partition, partition, switchover, switchover, disk_read_only, crash, stop, step_down]
  without: [others]
  config: {authority: [voters, store]}
eventually: [leader_returns, members_listed, intents_end]
