version: 2
name: lasting-accuracy-of-a-follower
description: A follower's accuracy stays low, which justifies every further safe_mode for it.
tags: [enhanced]
seeds: 1..3
duration: 2m
cluster:
  config: {orchestrator: enhanced, forward_anomalies: true, poll_interval: 5s, cooldowns: {safe_mode: 20s}, advanced: {verify_recovery_success: false}}
timeline:
  - {at: 30s, health: {follower: {accuracy: 0.5}}}
expect:
  - {result: success, action: safe_mode}
always: [cause_is_present]
