# Two days of one process alone, with a recovery every seven hours: after a day a record goes. The wall clock is
# set a hundred days ahead, which makes nothing older.
version: 2
name: history-ages
description: history_retention_days is applied, by the clock that nobody sets
tags: [recovery, disk, clocks]
seeds: 1..2
duration: 50h
cluster:
  process: muster
  nodes: 1
  config:
    coordinator: {type: local}
    orchestrator: enhanced
    poll_interval: 10m
    heartbeat_every: 1m
    cooldowns: {cache_purge: 7h}
    advanced: {history_retention_days: 1, verify_recovery_success: false}
health: {n1: [{at: 20s, retry: 60}]}
targets: {cache: {runs: cache_purge, takes: 1s}}
timeline:
  - {at: 10h, clock: n1, which: wall, step: +100d}
expect:
  - {event: history_durable, of: n1, at_least: 6}
always: [history_kept]
