version: 2
name: unknown-result-is-final
description: The target is cut off during an action, so its result is unknown, and no retry follows.
tags: [recovery]
seeds: 1..5
duration: 70s
cluster:
  config:
    recovery_actions: {safe_mode: {timeout: 5s, max_retries: 2}}
targets:
  service: {runs: default, takes: 2s}
timeline:
  - {at: 30s, trigger: safe_mode}
  - {when: target_started, partition: [[leader], [service]], for: 8s}
expect:
  - {result: unknown, action: safe_mode}
  - {event: target_started, count: 1}
always: [unknown_not_retried]
