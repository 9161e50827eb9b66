version: 2
name: cooldown-per-member
description: Each member has its own cooldown, which outlasts a failover and a restart of all.
tags: [recovery]
seeds: 1..10
duration: 8m
cluster:
  config:
    poll_interval: 5s
    cooldowns: {safe_mode: 5m}
    recovery_actions: {safe_mode: {cooldown_per: member}}
timeline:
  - {at: 30s, health: {n1: {failed_components: 3}, n2: {failed_components: 3}}}
  - {at: 80s, crash: leader, for: 10s}
  - {at: 2m, crash: all, for: 5s}
  - {at: 3m, health: {n3: {failed_components: 3}}}
expect:
  - {at: 70s, result: success, action: safe_mode, count: 2}
  - {at: 5m, result: success, action: safe_mode, count: 3}
  - {result: success, action: safe_mode, subject: n1, count: 2}
always: [cooldown_kept]
