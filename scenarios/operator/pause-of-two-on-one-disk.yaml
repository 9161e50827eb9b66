# As pause-of-two, but the follower's disk is read-only: the leader stops and does not acknowledge, since
# the other one may lead next and does not hold the pause. It does, when all records have ended.
version: 2
name: pause-of-two-on-one-disk
description: R16, where the store is the authority a pause on one disk of two is not acknowledged
tags: [operator, pause, crash, disk, authority]
seeds: 1..20
duration: 150s
cluster: {nodes: 2, config: {authority: store, poll_interval: 5s, cooldowns: {safe_mode: 10s}}}
health:
  n1: [{at: 25s, components: {radio: FAILED, power: FAILED}}]
  n2: [{at: 25s, components: {radio: FAILED, power: FAILED}}]
targets: {modes: {runs: safe_mode, takes: 200ms}}
timeline:
  - {at: 22s, for: 1ms, pause: leader, as: old}
  - {at: 22s, for: 1ms, pause: followers, as: heir}
  - {at: 23s, disk: read_only, on: heir}
  - {at: 24s, pause_recovery: true}
  - {at: 29s, crash: all}
  - {at: 30s, disk: good, on: heir}
  - {at: 70s, restart: heir}
expect:
  - {event: pause_asked, of: old, count: 1}
  - {event: pause_durable, count: 0}
  - {at: 28s, target: modes, accepted: 0}
  - {by: 110s, after: 71s, leader: heir}
  - {target: modes, at_least: 1}
