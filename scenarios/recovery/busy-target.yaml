# The leader dies while its action runs, and the action goes on at the target for a minute. The next leader's seal and
# first attempt wait for it in vain; the action starts again once the target is free, and never beside the old one.
version: 2
name: busy-target
description: R14, a new leader waits for a busy target, stays the leader, and acts when the target is free
tags: [recovery, targets]
seeds: 1..20
duration: 150s
cluster:
  nodes: 3
  config: {poll_interval: 1s, cooldowns: {safe_mode: 2s}, recovery_actions: {safe_mode: {timeout: 90s}}}
health:
  n1: [{at: 20s, failed_components: 3}]
  n2: [{at: 20s, failed_components: 3}]
  n3: [{at: 20s, failed_components: 3}]
targets: {modes: {runs: safe_mode, takes: 60s, on_crash: continues}}
timeline:
  - {when: target_started, then: 1s, crash: leader}
expect:
  - {by: 60s, event: target_busy}
  - {by: 75s, action: safe_mode, result: fenced}
  - {during: [30s, 80s], event: target_started, count: 0}
  - {after: 80s, by: 95s, event: target_started}
  - {counter: elections, count: 2}
