# A process that is its own cluster is paused, and dies: it comes back paused.
version: 2
name: pause-alone
description: R16, a process that is its own cluster keeps a pause over a restart
tags: [operator, pause, local]
seeds: 1..20
duration: 90s
cluster: {process: muster, nodes: 1, config: {coordinator: {type: local}}}
timeline:
  - {at: 10s, pause_recovery: true}
  - {at: 20s, for: 5s, crash: n1}
  - {at: 30s, trigger: safe_mode}
  - {at: 40s, pause_recovery: false}
  - {at: 50s, trigger: safe_mode}
expect:
  - {by: 11s, event: pause_durable, count: 1}
  - {result: skipped_paused, action: safe_mode, count: 1}
  - {result: success, action: safe_mode, count: 1}
always: [pause_kept]
eventually: [intents_end]
