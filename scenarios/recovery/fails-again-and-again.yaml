# A circuit stays open, and its restart fails each time. A failure starts the cooldown as a
# success does, and the cooldown runs on the lease clock: that the wall clock jumps a day ahead
# shortens nothing.
version: 2
name: fails-again-and-again
description: the cooldown runs after a failure too, on the lease clock
tags: [recovery, clock]
seeds: 1..20
duration: 150s
cluster:
  nodes: 3
  config:
    poll_interval: 5s
    thresholds: {circuit_open_duration: 10s}
    cooldowns: {circuit_restart: 60s}
health: {n1: [{at: 20s, circuit_breaker: OPEN}]}
targets: {breaker: {runs: circuit_restart, result: fail, takes: 200ms}}
timeline:
  - {at: 45s, clock: all, which: wall, step: +24h}
expect:
  - {result: skipped_cooldown, action: circuit_restart, at_least: 1}
  - {target: breaker, at_least: 2}
always: [cooldown_kept, history_kept, one_terminal_record]
eventually: [faults_answered, intents_end]
