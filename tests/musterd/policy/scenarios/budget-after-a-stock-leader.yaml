version: 2
description: A leader without the policy drops its state, which then counts as lost, not as empty.
seeds: 1..5
duration: 8m
cluster:
  config: {poll_interval: 5s}
  configs: {custom: {policy: {name: budget, reboots: 1}}, stock: {}}
timeline:
  - {at: 0s, crash: all}
  - {at: 0s, restart: all, config: custom}
  - {at: 1m, health: {n3: {system: FAILED, failed_components: 3}}}
  - {at: 2m, crash: all}
  - {at: 2m, restart: all, config: stock}
  - {at: 4m, crash: n1}
  - {at: 4m, restart: n1, config: custom}
  - {at: 6m, crash: all}
  - {at: 6m, restart: all, config: custom}
expect:
  - {event: target_started, action: safe_mode}
  - {event: target_started, action: reboot, count: 1}
  - {event: setting_differs, of: n1}
