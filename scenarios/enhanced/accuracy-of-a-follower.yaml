version: 2
name: accuracy-of-a-follower
description: With forward_anomalies, the leader acts on a follower's low accuracy.
tags: [enhanced]
seeds: 1..10
duration: 3m
cluster:
  config: {orchestrator: enhanced, poll_interval: 5s, forward_anomalies: true}
targets: {safety: {runs: safe_mode, heals: subject}}
timeline:
  - {at: 30s, health: {all: {accuracy: 0.8}}}
  - {at: 60s, health: {follower: {accuracy: 0.5}}}
expect:
  - {at: 60s, target: safety, accepted: 0}
  - {by: 90s, event: target_started, subject: followers}
  - {target: safety, accepted: 1}
always: [cause_is_present]
