# The leader dies right after it has acknowledged a pause. Its successor starts paused: a majority
# has promised it, and one of them has the pause on its disk.
include: ../lease.inc.yaml
name: pause-outlives-the-leader
description: R16, a pause that was acknowledged survives the leader
tags: [operator, pause, crash]
duration: 120s
cluster: {config: {poll_interval: 5s, cooldowns: {safe_mode: 10s}}}
health:
  n1: [{at: 25s, components: {radio: FAILED, power: FAILED}}]
  n2: [{at: 25s, components: {radio: FAILED, power: FAILED}}]
  n3: [{at: 25s, components: {radio: FAILED, power: FAILED}}]
targets: {modes: {runs: safe_mode, takes: 200ms}}
timeline:
  - {at: 24s, pause_recovery: true}
  - {when: pause_durable, crash: leader, as: old}
  - {at: 70s, restart: old}
expect:
  - {event: pause_durable, count: 1}
  - {by: 60s, after: 30s, leader: {not: old}}
  - {result: skipped_paused, action: safe_mode, at_least: 1}
  - {target: modes, accepted: 0}
always: [pause_kept]
eventually: [leader_returns, faults_answered]
