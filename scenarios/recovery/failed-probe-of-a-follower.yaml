version: 2
name: failed-probe-of-a-follower
description: With system_failed, the leader acts for a member that names no failed component.
tags: [recovery]
seeds: 1..10
duration: 3m
cluster:
  config: {poll_interval: 5s, thresholds: {system_failed: true}, cooldowns: {safe_mode: 1m}}
targets: {safety: {runs: safe_mode, heals: subject}}
timeline:
  - {at: 40s, health: {follower: {system: FAILED}}}
expect:
  - {at: 40s, target: safety, accepted: 0}
  - {by: 70s, event: target_started, subject: followers}
  - {target: safety, accepted: 1}
always: [cause_is_present]
