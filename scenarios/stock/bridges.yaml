# Two bridges stay beside a member of the legacy wire, while an operator switches over, pauses and stops members. The
# legacy member takes any free lock that it finds, and its health keeps calling for an action.
version: 2
name: stock-bridges
description: what muster fuzz starts from holds without faults
duration: 180s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config: {coordinator: {type: redis, wire: astra}, poll_interval: 5s, cooldowns: {safe_mode: 10}}
  configs:
    bridge: {coordinator: {wire: bridge}}
health:
  n1: [{at: 40s, failed_components: 2}]
targets:
  things: {runs: default, takes: 100ms}
timeline:
  - {at: 0s, crash: all}
  - {at: 1s, restart: [n2, n3], config: bridge, bootstrap: true}
  - {at: 35s, restart: all}
  - {at: 40s..42s, every: 16s, count: 4, switchover: n2, optional: true}
  - {at: 48s..50s, every: 16s, count: 4, switchover: n3, optional: true}
fuzz:
  surroundings: true
  from: 40s
  until: 110s
  often: [switchover, switchover, pause_recovery, pause_recovery, stop, stop, crash, pause,
          partition, step_down]
  without: [others]
  length: 100ms..60s
  count: 1..12
eventually: [leader_returns, intents_end]
