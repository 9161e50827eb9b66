version: 2
description: A policy can act for a member whose daemon is down, but an outage of Redis makes no member silent.
seeds: 1..5
duration: 6m
cluster:
  config: {policy: {name: budget}, poll_interval: 2s}
timeline:
  - {at: 40s, store: crash, for: 90s}
  - {at: 4m, crash: n3}
expect:
  - {at: 4m, event: action_prepared, count: 0}
  - {result: success, action: reboot, subject: n3}
