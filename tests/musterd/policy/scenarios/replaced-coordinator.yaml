version: 2
description: The built-in orchestrator acts under the leadership of another coordinator.
seeds: 1..5
duration: 2m
cluster:
  config: {policy: {name: fixed_leader}, poll_interval: 2s, thresholds: {system_failed: true}}
timeline:
  - {at: 10s, crash: n1, for: 10s}
  - {at: 40s, health: {n2: {system: FAILED}}}
expect:
  - {event: leader_elected, of: n1, count: 2}
  - {event: leader_elected, count: 2}
  - {result: success, action: safe_mode, subject: n2, count: 1}
