# The only action of the hour fails, and its last retry ends about a minute after its start. A target must not receive
# the next one within an hour of that retry.
version: 2
name: limit-counts-from-the-last-attempt
description: A run counts against the hourly limit until an hour after its last attempt.
tags: [recovery]
seeds: 1..3
duration: 64m
cluster:
  config:
    advanced: {max_actions_per_hour: 1}
    action_breaker: false
    recovery_actions: {safe_mode: {timeout: 30s, max_retries: 2}}
targets: {modes: {runs: safe_mode, takes: 20s, result: fail}}
timeline:
  - {at: 20s, health: {n1: {failed_components: 2}}}
expect:
  - {by: 61m, event: target_started, count: 3}
  - {after: 61m, event: action_started, count: 1}
always: [limits_at_target]
