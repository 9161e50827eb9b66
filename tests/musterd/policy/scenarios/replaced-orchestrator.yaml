version: 2
description: Another orchestrator acts under the leadership of the built-in coordinator.
seeds: 1..5
duration: 2m
cluster:
  config: {policy: {name: watcher}, poll_interval: 2s}
timeline:
  - {at: 30s, crash: leader, for: 10s}
  - {at: 70s, health: {n2: {system: FAILED}}}
expect:
  - {result: success, action: safe_mode, subject: n2, count: 1}
always: [lease_has_majority]
