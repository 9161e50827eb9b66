# Actions that take longer than a failover, with a short cooldown: the next leader finds its target busy.
version: 2
name: stock-long-actions
description: what muster fuzz starts from holds without faults
duration: 52s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config:
    lease_ttl: 4s
    poll_interval: 1s
    cooldowns: {safe_mode: 1s}
    recovery_actions: {safe_mode: {timeout: 12s}}
health:
  n1: [{at: 4s, failed_components: 2}]
  n2: [{at: 4s, failed_components: 2}]
  n3: [{at: 4s, failed_components: 2}]
targets:
  modes: {runs: safe_mode, takes: 9s}
fuzz:
  surroundings: true
  count: 1..4
  length: 5s..25s
  often: [partition, partition, switchover, switchover, crash, stop, pause, link, reset_silent,
          store_crash, target, step_down]
  without: [others]
eventually: [leader_returns, members_listed, leadership_stable, intents_end, faults_answered]
