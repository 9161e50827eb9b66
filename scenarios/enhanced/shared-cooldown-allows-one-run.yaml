# Three members fail, and there is room for three actions. They share a cooldown, so their runs cannot overlap, not even
# while the first one waits for a retry for longer than that cooldown. The retries themselves need no cooldown.
version: 2
name: shared-cooldown-allows-one-run
description: Runs that share a cooldown follow each other, each with its retries.
tags: [recovery]
seeds: 1..20
duration: 90s
cluster:
  config:
    poll_interval: 2s
    advanced: {max_concurrent_actions: 3}
    action_breaker: false
    action_backoff: {base: 8s, jitter: equal}
    recovery_actions: {safe_mode: {cooldown: 2s, max_retries: 2}}
targets: {modes: {runs: safe_mode, takes: 1s, result: fail}}
timeline:
  - {at: 30s, health: {all: {failed_components: 2}}}
expect:
  - {by: 40s, action: safe_mode, result: skipped_concurrency}
  - {by: 40s, event: action_started, count: 1}
  - {action: safe_mode, result: failed, at_least: 2}
  - {target: modes, at_least: 6}
always: [limits_at_target]
