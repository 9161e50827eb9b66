version: 2
description: A rollout that nothing disturbs. Written by a language model.
duration: 3m
cluster:
  config:
    policy: {name: rollout}
    heartbeat_every: 2s
    poll_interval: 1s
    cooldowns: {upgrade: 2s, rollback: 2s}
  script: require 'rollout_rules'
targets:
  installer: {runs: upgrade, takes: 4s}
  uninstaller: {runs: rollback, takes: 3s}
health:
  n1: [{at: 0s, numbers: {errors: 1}}]
  n2: [{at: 0s, numbers: {errors: 2}}]
  n3: [{at: 0s, numbers: {errors: 0}}]
timeline:
  - {at: 25s, tell: start, member: n2}
  - {at: 55s, tell: approve}
expect:
  - {event: target_started, action: upgrade, count: 3}
