# The same fault comes again and again, a node restarts meanwhile, once with a torn disk: its history holds the
# ten newest records, and what was acknowledged goes only when there are ten newer ones.
version: 2
name: history-keeps-the-newest
description: max_history_entries is applied, also to what was written before a restart
tags: [recovery, disk, crash]
seeds: 1..10
duration: 8m
cluster:
  process: muster
  nodes: 3
  config:
    orchestrator: enhanced
    poll_interval: 5s
    cooldowns: {cache_purge: 10s}
    advanced: {max_history_entries: 10, max_actions_per_hour: 64, verify_recovery_success: false}
health: {n1: [{at: 20s, retry: 60}]}
targets: {cache: {runs: cache_purge, takes: 1s}}
timeline:
  - {after: 3m, when: action_ended, of: n1, then: 10ms, for: 2s, crash: n1, disk: torn}
  - {after: 5m, when: history_durable, of: n1, for: 2s, crash: n1}
expect:
  - {event: history_durable, of: n1, at_least: 25}
always: [history_kept]
