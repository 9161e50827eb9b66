version: 2
description: The budget stays spent through a failover, a full restart and a new version, until its window ends.
seeds: 1..5
duration: 12m
cluster:
  config:
    policy: {name: budget, version: 1, window: 8m}
    poll_interval: 5s
    cooldowns: {reboot: 10s, page: 10s}
  configs: {next: {policy: {version: 2}}}
timeline:
  - {at: 30s, health: {n3: {system: FAILED}}}
  - {when: action_ended, action: reboot, crash: leader, for: 5s}
  - {at: 3m, crash: all}
  - {at: 190s, restart: all, config: next}
expect:
  - {at: 8m, event: target_started, action: reboot, count: 2}
  - {at: 8m, event: target_started, action: page, count: 1}
  - {event: target_started, action: reboot, subject: n3, count: 4}
always: [policy_state_kept]
